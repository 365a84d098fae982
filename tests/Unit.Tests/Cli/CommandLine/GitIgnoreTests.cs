using Daytwo.Agent.Machines.Commands;
using Daytwo.Cli;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.Install;
using Daytwo.Install;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

/// <summary>Git itself says what <c>git add .</c> takes.</summary>
public sealed class GitIgnoreTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("recovery")]
    [InlineData("#a [b]*")]
    public async Task Recovery_key_stays_out_of_a_repository_that_is_made_later(string name)
    {
        await File.WriteAllTextAsync(In("cluster.yaml"), "", Ct);
        await File.WriteAllTextAsync(In("notes"), "", Ct);
        await File.WriteAllTextAsync(In(".gitignore"), "notes", Ct);

        Assert.Equal(ExitCode.Success, (await DaytwoProgram.Run("cluster", "keys", "new-recovery-key", In(name + ".pem"))).Code);

        await Git("init");
        Assert.Equal(new[] { ".gitignore", "cluster.yaml", name + ".pub" }.Order(), (await Added()).Order());
    }

    [Fact]
    public async Task Logins_and_saved_keys_stay_out_and_are_listed_once()
    {
        await Git("init");
        var login = new KubeconfigTarget(In("prod.kubeconfig"));

        await login.Write(login.Read(), Ct);
        await login.Write(login.Read(), Ct);
        await new KeyFolder(In("keys")).Save([new BackupKey(Secret: "prod", Id: null, Data: [1])], Ct);

        Assert.Equal([".gitignore", "keys/.gitignore"], await Added());
        Assert.Equal("/prod.kubeconfig\n", await File.ReadAllTextAsync(In(".gitignore"), Ct));
    }

    [Fact]
    public async Task Other_folders_get_no_further_file()
    {
        var login = new KubeconfigTarget(In("config"));

        await login.Write(login.Read(), Ct);

        Assert.Single(Directory.GetFiles(_folder.Path));
    }

    private string In(string name) => Path.Combine(_folder.Path, name);

    private Task<string> Git(params string[] words) => Command.Run("git", ["-C", _folder.Path, .. words], Ct);

    private async Task<string[]> Added()
    {
        await Git("add", ".");
        return (await Git("ls-files")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
