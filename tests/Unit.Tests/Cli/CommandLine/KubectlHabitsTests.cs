using Daytwo.Cli;
using Daytwo.Cli.Hosts;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

[Collection(RefusalSweep.Alone)]
public sealed class KubectlHabitsTests
{
    [Theory]
    [InlineData("help", "--help")]
    [InlineData("help backup now", "backup now --help")]
    [InlineData("--context prod restore apply --help", "restore apply --help")]
    [InlineData("--context prod version", "version")]
    public async Task Both_lines_do_the_same(string one, string other) =>
        Assert.Equal(await DaytwoProgram.Run(other.Split(' ')), await DaytwoProgram.Run(one.Split(' ')));

    [Theory]
    [InlineData("cluster apply SPEC --dry-run", ExitCode.Success)]
    [InlineData("cluster destroy SPEC --yes --dry-run", ExitCode.Success)]
    [InlineData("--context other cluster destroy SPEC --yes", ExitCode.Usage)]
    [InlineData("LOGIN cluster apply SPEC", ExitCode.Usage)]
    [InlineData("LOGIN certs rescue SPEC", ExitCode.Usage)]
    [InlineData("LOGIN drain w0 --dry-run --ignore-daemonsets --timeout 5m", ExitCode.Success)]
    public Task Nothing_is_changed_by(string line, int code) => Scene.Play(async cluster =>
    {
        cluster.Lose("w1");
        var before = (cluster.State, File.ReadAllText(cluster.Kubeconfig));

        var ran = await cluster.Run(line);

        Assert.True(ran.Code == code, ran.Error);
        Assert.Equal(before, (cluster.State, File.ReadAllText(cluster.Kubeconfig)));
    });

    [Fact]
    public Task Watch_outlasts_an_outage_and_a_pipe_gets_each_state_once() => Scene.Play(async (cluster, run) =>
    {
        var begun = run.Clock.GetUtcNow();
        cluster.Intercept = _ => (run.Clock.GetUtcNow() - begun).TotalSeconds switch
        {
            < 12 => throw new ApiUnreachableException("no route"),
            < 27 => null,
            _ => Scene.Refusal(401),
        };

        var ran = await cluster.Run("LOGIN status -w -o wide");

        Assert.Single(ran.Error.Split('\n'), line => line.Contains("no route", StringComparison.Ordinal));
        Assert.Single(ran.Output.Split('\n'), line => line.StartsWith("MACHINE ", StringComparison.Ordinal));
        Assert.Matches("(?m)^w0 +Worker ", ran.Output);
    });

    [Fact]
    public Task Report_goes_to_a_file() => Scene.Play(async cluster =>
    {
        var ran = await cluster.Run("report LOGIN --out " + cluster.PathOf("page.html"));

        Assert.True(ran.Code == ExitCode.Success, ran.Error);
        Assert.Equal("", ran.Output);
        Assert.Contains("</html>", File.ReadAllText(cluster.PathOf("page.html")), StringComparison.Ordinal);
    });

    [Theory]
    [InlineData("LOGIN restart w")]
    [InlineData("drain LOGIN w")]
    [InlineData("cluster remove SPEC w")]
    public Task Machines_are_completed(string line) =>
        Scene.Play(async cluster => Assert.StartsWith("w0\nw1\n", (await cluster.Run("__complete " + line)).Output, StringComparison.Ordinal));

    [Fact]
    public Task Contexts_are_completed() => Scene.Play(async cluster =>
    {
        File.WriteAllText(cluster.Kubeconfig, "contexts: [{name: prod, context: {}}, {name: lab, context: {}}]");

        Assert.Equal("lab\nprod\n", (await cluster.Run("__complete LOGIN --context ")).Output);
    });

    [Theory]
    [InlineData("etcd", "w0 runs no etcd; it runs kubelet")]
    [InlineData("kublet", "w0 runs no kublet; it runs kubelet. Did you mean kubelet?")]
    [InlineData("kubelet", null)]
    public void Failed_restart_names_what_the_machine_runs(string program, string? hint)
    {
        var status = new HostStatus { Programs = [new HostProgram { Name = "kubelet" }] };

        Assert.Equal(hint, RestartCommand.Unreported(program, new Host { Metadata = new ObjectMeta { Name = "w0" }, Status = status }));
    }
}
