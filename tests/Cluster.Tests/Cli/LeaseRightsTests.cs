using Daytwo.Bootstrap;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cluster.Tests.Kubernetes;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary>Commands ask for their rights before they change anything. Here a real apiserver's RBAC answers.</summary>
public sealed class LeaseRightsTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Missing_right_is_named_and_the_named_ones_are_enough()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        await using var api = await ApiServer.Start(Programs.Require("kube-apiserver"), etcd, folder.Path, TimeProvider.System, Ct);
        var kubectl = new Kubectl(api);
        await kubectl.Succeeds("create", "namespace", "daytwo-system");
        await kubectl.Succeeds("create", "serviceaccount", "limited", "-n", "daytwo-system");
        await Grant(kubectl, "get", "namespaces", "--resource-name=daytwo-system");
        await Grant(kubectl, "get", "leases", "--resource-name=daytwo-control-plane");
        await Grant(kubectl, "create", "leases");
        var token = Path.Combine(folder.Path, "limited-token");
        await File.WriteAllTextAsync(token, (await kubectl.Succeeds("create", "token", "limited", "-n", "daytwo-system")).Trim(), Ct);
        var connection = ConnectedApi.Connection(api.Kubeconfig) with { Credentials = new TokenFile(token, TimeProvider.System) };
        using var transport = new HttpApiTransport(connection, TimeProvider.System);
        var around = new Surroundings(TextWriter.Null, TextWriter.Null, TimeProvider.System, false, false, _ => null);

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => ControlPlaneTurn.Take(transport, "the test", around, Ct));
        await Grant(kubectl, "update", "leases", "--resource-name=daytwo-control-plane");
        await using var turn = await ControlPlaneTurn.Take(transport, "the test", around, Ct);

        Assert.Contains("may not update leases daytwo-control-plane in daytwo-system, which", refused.Message, StringComparison.Ordinal);
        Assert.True(turn.IsHeld);
    }

    /// <summary>Returns when the apiserver's authorizer knows the right.</summary>
    private static async Task Grant(Kubectl kubectl, string verb, string resource, params string[] names)
    {
        const string account = "daytwo-system:limited";
        var role = $"{verb}-{resource}";
        await kubectl.Succeeds(["create", "role", role, "-n", "daytwo-system", "--verb=" + verb, "--resource=" + resource, .. names]);
        await kubectl.Succeeds("create", "rolebinding", role, "-n", "daytwo-system", "--role=" + role, "--serviceaccount=" + account);
        var target = resource + string.Concat(names).Replace("--resource-name=", "/", StringComparison.Ordinal);
        await Eventually.True(async () =>
            (await kubectl.Run("auth", "can-i", verb, target, "-n", "daytwo-system", "--as=system:serviceaccount:" + account)).Code == 0);
    }
}
