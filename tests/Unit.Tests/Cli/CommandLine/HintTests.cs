using System.CommandLine;
using System.Text.RegularExpressions;
using Daytwo.Cli;
using Daytwo.Cli.CommandLine;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

public sealed partial class HintTests
{
    private static RootCommand Root => DaytwoCommand.Create(DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null));

    private static (string Path, Command Command)[] Leaves => [.. HelpTests.All(Root, "").Where(one => one.Command.Subcommands.Count == 0)];

    [Theory]
    [InlineData("backup create nightly", "'daytwo backup now'")]
    [InlineData("backup ls", "'daytwo backup list'")]
    [InlineData("backup get", "'daytwo backup list'")]
    [InlineData("snapshot save backup.db", "'daytwo backup now'")]
    [InlineData("restore create --from-backup x", "'daytwo restore apply'")]
    [InlineData("certs renew all", "CertRotation")]
    [InlineData("certs renew", "CertRotation")]
    [InlineData("certs check-expiration", "'daytwo certs'")]
    [InlineData("certs certificate-key", "kubeadm does that")]
    [InlineData("alarm disarm", "'daytwo etcd defragment'")]
    [InlineData("etcd alarm list", "'daytwo etcd status'")]
    [InlineData("backup recover namespace shop --dry-run All", "--dry-run takes no value")]
    [InlineData("upgrade apply v1.36.3", "'daytwo upgrade plan VERSION'")]
    [InlineData("get nodes", "'kubectl get hosts'")]
    [InlineData("etcd snapshot restore snap.db --data-dir restored", "'daytwo restore apply'")]
    [InlineData("apply policy.yaml --resource pod.yaml", "'daytwo rules test'")]
    [InlineData("restore --from-backup nightly --include-namespaces shop", "'daytwo backup recover'")]
    [InlineData("undelete configmap settings", "'daytwo backup recover'")]
    [InlineData("upgrade --kubernetes-version v1.31.2", "'daytwo upgrade plan VERSION'")]
    [InlineData("snapshot status snap.db -w table", "'--output'?")]
    [InlineData("reboot --all", "NodeUpgrade")]
    [InlineData("autoscale workers --min=2", "NodePool")]
    [InlineData("node reboot w0", "did you mean 'daytwo reboot'?")]
    [InlineData("etcd frobnicate", "has the commands status, defragment")]
    [InlineData("version --short", "'daytwo version' takes --output")]
    [InlineData("restore latest --include-namespaces shop", "'daytwo backup recover'")]
    [InlineData("etcd-snapshot prune --snapshot-retention 5", "did you mean 'daytwo backup prune'?")]
    [InlineData("backup --ttl 720h", "spec.retention")]
    [InlineData("kubeconfig user --client-name x", "'daytwo certs rescue")]
    [InlineData("exec pod", "kubectl does that")]
    [InlineData("user list", "etcdctl does that")]
    [InlineData("repo get", "EtcdBackup")]
    [InlineData("rollout restart deployment/web", "kubectl does that")]
    [InlineData("certs generate-csr", "CertRotation")]
    [InlineData("restore plan --backup prod --spec cluster.yaml", "--kit")]
    [InlineData("backup prune --backup prod", "spec.retention")]
    [InlineData("etcd status --kit prod-kit", "'--spec'?")]
    [InlineData("backup recover namespace shop --dry-run client", "leave 'client' out")]
    [InlineData("drain w0 --dry-run server", "leave 'server' out")]
    [InlineData("backup verify --s3-path-style yes --store file:st", "leave 'yes' out")]
    [InlineData("restore plan --with-versions v1.36.3 --kit k", "leave 'v1.36.3' out")]
    [InlineData("etcd latest", "has the commands")]
    [InlineData("cluster status", "'daytwo status'?")]
    [InlineData("etcd defrag", "'defragment'?")]
    [InlineData("defrag", "'daytwo etcd defragment'?")]
    [InlineData("restore apply --kit k --force", "'--yes'?")]
    [InlineData("backup recover namespace/shop --dryrun", "'--dry-run'?")]
    public async Task Habit_of_another_tool_gets_what_does_that_here(string line, string hint)
    {
        var ran = await DaytwoProgram.Run(line.Split(' '));

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.Contains(hint, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Commands_in_hints_exist() => Assert.All(
        Habits.Hints.SelectMany(hint => NamedCommand().Matches(hint)).Select(named => named.Groups["words"].Value),
        words => Assert.Empty(Root.Parse(words).UnmatchedTokens));

    [Fact]
    public async Task Command_without_its_group_is_found()
    {
        var ofRoot = Root.Subcommands.Select(command => command.Name).ToArray();
        var grouped = Leaves.Where(one => one.Path.Split(' ')[0] is not ("lab" or "agent") && !ofRoot.Contains(one.Command.Name));
        foreach (var (path, command) in grouped.Where(one => Habits.HintFor([one.Command.Name]) is null))
        {
            Assert.Contains($"'daytwo {path}'", (await DaytwoProgram.Run(command.Name)).Error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Value_of_a_switch_or_of_an_unknown_option_never_runs_a_command()
    {
        foreach (var (path, command) in Leaves.Where(one => one.Command.Arguments is [{ Name: not "COMMAND" }]))
        {
            var mistakes = command.Options.OfType<Option<bool>>().Select(option => option.Name + "=client").Append("--no-such-option");
            foreach (var mistake in mistakes)
            {
                var ran = await DaytwoProgram.Run([.. path.Split(' '), mistake]);

                Assert.Equal((path, ExitCode.Usage), (path, ran.Code));
                Assert.Contains(mistake.Split('=')[0], ran.Error, StringComparison.Ordinal);
            }
        }
    }

    [Fact]
    public void Every_yes_has_its_short_form() => Assert.All(
        Leaves.SelectMany(one => one.Command.Options).Where(option => option.Name == "--yes"), yes => Assert.Contains("-y", yes.Aliases));

    [Theory]
    [InlineData("-y")]
    [InlineData("--yes")]
    public async Task Command_that_asks_nothing_ignores_the_answer(string yes)
    {
        var (plain, answered) = (await DaytwoProgram.Run("install", "--dry-run"), await DaytwoProgram.Run("install", yes, "--dry-run"));

        Assert.Equal((ExitCode.Success, plain.Output), (answered.Code, answered.Output));
    }

    [Fact]
    public async Task Machine_may_be_named_like_a_value_of_a_switch()
    {
        var ran = await DaytwoProgram.Run("drain", "--dry-run", "server", "--kubeconfig", "missing.kubeconfig");

        Assert.Contains("missing.kubeconfig", ran.Error, StringComparison.Ordinal);
    }

    [GeneratedRegex("'daytwo (?<words>[^']+)'")]
    private static partial Regex NamedCommand();
}
