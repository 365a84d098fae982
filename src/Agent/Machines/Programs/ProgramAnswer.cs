using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.AgentApi;
using Daytwo.Platforms;

namespace Daytwo.Agent.Machines.Programs;

/// <summary>What a program of the distribution answers. One that fails or hangs must not keep a machine from reporting.</summary>
/// <param name="Text">Its standard output and standard error.</param>
internal sealed record ProgramAnswer(int ExitCode, string Text)
{
    private const string WithExitCode = """env "$@" 2>&1; printf '\n%d' $?""";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    /// <param name="variable">For its environment, as <c>NAME=VALUE</c>.</param>
    /// <returns>Null when there is no answer in time.</returns>
    public static async Task<ProgramAnswer?> Of(string variable, string program, string[] arguments, CancellationToken ct)
    {
        using var deadline = new TimeLimit(Limit, ct);
        try
        {
            var output = await Command.Run("sh", ["-c", WithExitCode, "sh", variable, program, .. arguments], deadline.Token);
            var end = output.LastIndexOf('\n');
            return int.TryParse(output.AsSpan(end + 1), CultureInfo.InvariantCulture, out var code)
                ? new ProgramAnswer(code, output[..end].Trim())
                : null;
        }
        catch (Exception e) when (e is HostException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return null;
        }
    }
}
