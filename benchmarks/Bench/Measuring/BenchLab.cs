using Daytwo.Bench.Compare;

namespace Daytwo.Bench.Measuring;

/// <summary>A lab that lasts as long as one comparison.</summary>
internal sealed class BenchLab(Setting setting) : IAsyncDisposable
{
    public const string Name = "bench";
    public const string Place = "/var/lib/daytwo-lab/" + Name;
    public const string Kubeconfig = Place + "/kubeconfig";

    /// <summary>Says so when it is not.</summary>
    public static bool IsPossible(Setting setting, string comparison)
    {
        if (!Environment.IsPrivilegedProcess)
        {
            setting.Say($"{comparison}: skipped, a lab needs root");
        }

        return Environment.IsPrivilegedProcess;
    }

    public Task Up(string[] options, CancellationToken ct) => Output.Of(setting.Daytwo, ["lab", "up", "--name", Name, .. options], "", ct);

    /// <param name="input">A file that the command reads.</param>
    public static Task<string> Ssh(string machine, string command, CancellationToken ct, string input = "/dev/null") => Output.Of(
        "sh", ["-c", "exec ssh -F \"$0\" \"$1\" \"$2\" < \"$3\"", Place + "/ssh_config", machine, command, input], "", ct);

    public async ValueTask DisposeAsync() => await Output.Of(setting.Daytwo, ["lab", "down", "--name", Name], "", CancellationToken.None);
}
