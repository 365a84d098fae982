using System.Text.Json.Nodes;
using Daytwo.Cli;
using Daytwo.Cli.Hosts;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;

namespace Daytwo.Unit.Tests.Cli.Hosts;

public sealed class UnreadableHostTests
{
    private const string Cluster =
        """
        {"balancer": {"name": "c0", "address": "10.0.0.10"}, "controllers": [{"name": "c0", "address": "10.0.0.10"}],
         "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
        """;

    [Fact]
    public async Task Worker_stays_a_worker_and_stops_no_command()
    {
        var host = Assert.Single((await ReportedHosts.Read(Api("w1"), default)).All);

        Assert.Equal(HostRole.Worker, host.Status.Role);
    }

    [Fact]
    public async Task Control_plane_machine_is_shown_and_stops_commands_that_decide()
    {
        var refused = await Assert.ThrowsAsync<CliException>(() => ReportedHosts.Read(Api("c0"), default));

        Assert.StartsWith("the Host c0 cannot be read", refused.Message, StringComparison.Ordinal);
        Assert.Single((await ReportedHosts.ReadToShow(Api("c0"), default)).Faults);
    }

    private static KubernetesClient Api(string unreadable) => new(new CannedApi(request =>
        request.Path.Contains("/configmaps/", StringComparison.Ordinal)
            ? (200, new JsonObject { ["data"] = new JsonObject { ["cluster.yaml"] = Cluster } }.ToJsonString())
            : (200, $$"""{"items": [{"metadata": {"name": "{{unreadable}}"}, "status": {"role": "Toaster"} }]}""")));
}
