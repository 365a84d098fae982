using System.Collections.Concurrent;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.HandBuilt.Labs;
using Daytwo.HandBuilt.Layout;
using Daytwo.HandBuilt.Traits;
using Daytwo.Operator.NodeUpgrades;
using static Daytwo.HandBuilt.Traits.Trait;

namespace Daytwo.Cluster.Tests.Generated;

/// <summary>The commands that change nothing, on clusters that together have all pairs of the traits in <c>tests/HandBuilt</c>.</summary>
public sealed class TraitPairTests
{
    internal static IReadOnlyList<Trait[]> Clusters { get; } = AllPairs.Clusters(seed: 1);

    [Fact, Trait("tier", "long")]
    public Task Adoption_check_and_plans_agree_with_the_builder()
    {
        Programs.Require("etcdctl");
        Programs.Require("etcd");
        Programs.Require("etcd", "etcd-v3.5");
        return OwnNetwork.Run(async () =>
        {
            var faults = new ConcurrentQueue<string>();
            await Parallel.ForEachAsync(Clusters, new ParallelOptions { MaxDegreeOfParallelism = 2 }, async (traits, _) =>
            {
                if (await Record.ExceptionAsync(() => Try(traits)) is { } fault)
                {
                    faults.Enqueue($"with {string.Join(' ', traits)}:\n{fault}");
                }
            });
            AssertNone([.. faults]);
        });
    }

    private static async Task Try(Trait[] traits)
    {
        await using var cluster = new FolderCluster(traits);
        await cluster.Start();
        var (built, spec, store) = (cluster.Blueprint, cluster.PathOf("cluster.yaml"), "file:" + cluster.PathOf("backups"));
        var files = cluster.Machines.SelectMany(machine => machine.Tree).ToHashSet();

        var adopted = await cluster.Run("cluster", "adopt", "--ssh", string.Join(',', built.Servers.Select(server => server.SshAddress)));
        await File.WriteAllTextAsync(spec, adopted.Required());
        var check = await cluster.Run("cluster", "check", "-f", spec, "-o", "json");
        files.SymmetricExceptWith(cluster.Machines.SelectMany(machine => machine.Tree));
        var agents = await cluster.Run("cluster", "plan", "-f", spec);
        (await cluster.Run(["backup", "now", "--to", store, .. cluster.EtcdOptions])).Required();
        var restore = await cluster.Run("restore", "plan", "--from", store, "--spec", spec);
        var upgrade = await PlanUpgrade(cluster, SpecReader.Read(adopted.Output, spec));
        var certificates = await Task.WhenAll(cluster.Machines.Select(RenewableCertificates));

        Action[] assertions =
        [
            () => AssertSpec(cluster, SpecReader.Read(adopted.Output, spec)),
            () => AssertGaps(built, adopted.Error.Split('\n')),
            () => AssertVerdicts(built, check),
            () => AssertNames(new Expected(built).Machines, agents.Required()),
            () => AssertNames(built.Members, restore.Required()),
            () => AssertUpgrade(built, upgrade),
            () => Assert.Equal(built.Servers.Select(server => Listed(server.Leaves.Select(leaf => (leaf.Path, leaf.Key)))), certificates),
            () => AssertNone([.. files.Select(file => "changed: " + file)]),
        ];
        AssertNone([.. assertions.Select(assertion => Record.Exception(assertion)?.Message).OfType<string>()]);
    }

    private static void AssertSpec(FolderCluster cluster, ClusterSpec spec)
    {
        var built = cluster.Blueprint;
        AssertMachines(built.Controllers, spec.Controllers);
        AssertMachines(built.Nodes, spec.Workers);
        AssertMachines(built.Members.Except(built.Controllers), spec.Etcd ?? []);
        Assert.Equal(new Expected(built).Machines.Select(one => one.Name).Order(), spec.Machines.Select(one => one.Name).Order());
        Assert.Equal((Blueprint.Release, "v" + cluster.EtcdRelease), (spec.Versions.Kubernetes, spec.Versions.Etcd));
        Assert.Equal((Blueprint.ServiceRange, Blueprint.PodRange), (spec.Network.Services, spec.Network.Pods));
        Assert.Equal(built.Has(LocalProxies), spec.NodeProxy);
        var first = $"https://{built.Controllers[0].Address}:{built.ApiPort(built.Controllers[0])}";
        Assert.Equal(built.Has(LocalProxies) ? first : built.ApiUrl(built.Worker), spec.Server);

        static void AssertMachines(IEnumerable<Server> servers, IEnumerable<MachineSpec> machines) =>
            Assert.Equal(servers.Select(one => (one.Name, one.Address)), machines.Select(one => (one.Name, one.Address)));
    }

    private static void AssertGaps(Blueprint built, string[] lines)
    {
        var gaps = new Expected(built).Gaps;
        var wrong = gaps.Where(gap => gap.IsThere != lines.Any(line => line.Contains(gap.Words, StringComparison.Ordinal)));
        var unknown = lines.Where(line => line.StartsWith("critical", StringComparison.Ordinal))
            .Where(line => !gaps.Any(gap => line.Contains(gap.Words, StringComparison.Ordinal)));
        AssertNone([.. wrong.Select(gap => $"{(gap.IsThere ? "missing" : "untrue")}: {gap.Words}"), .. unknown]);
    }

    private static void AssertVerdicts(Blueprint built, Outcome check)
    {
        var verdicts = new Verdicts(check);
        var (expected, found) = (new Expected(built).Refusals.ToArray(), verdicts.Obstacles);
        AssertNone(
        [
            .. found.Where(one => !expected.Any(refusal => Fits(one, refusal))).Select(one => $"untrue: {one}"),
            .. expected.Where(refusal => !found.Any(one => one.Job == refusal.Job)).Select(refusal => $"missing: {refusal}"),
        ]);
        string[] needless = built.Has(FrontProxy) ? [] : ["front-proxy-ca"];
        Assert.Equal(Daytwo.AgentApi.Checking.Jobs.All.Except(needless).Except(expected.Select(refusal => refusal.Job)), verdicts.Working);
        Assert.Equal(expected.Length == 0 ? 0 : 1, check.Code);

        static bool Fits(Obstacle obstacle, (string Job, string Words) refusal) =>
            obstacle.Job == refusal.Job && obstacle.Says(refusal.Words);
    }

    /// <summary>What <c>upgrade plan</c> prints, from the reports that agents would write.</summary>
    private static async Task<UpgradeForecast> PlanUpgrade(FolderCluster cluster, ClusterSpec spec)
    {
        await using var connections = await ClusterMachines.ConnectCluster(spec, cluster.Open, TimeProvider.System, CancellationToken.None);
        var machines = (await Bootstrap.Checking.ClusterSurvey.Read(spec, connections, CancellationToken.None)).Machines;
        var upgrade = new NodeUpgradeSpec { Version = "v1.36.3" };
        return UpgradeForecast.Of(upgrade, ExpectedHosts.Of(spec, machines).All, new ClusterLoad([], [], []), machines[0].Facts.Time);
    }

    /// <summary>Each program of Kubernetes once, and all apiservers before the first kubelet.</summary>
    private static void AssertUpgrade(Blueprint built, UpgradeForecast plan)
    {
        string[] ofControlPlane = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];
        string[] ofNodes = ["kubelet", "kube-proxy"];
        var expected = built.Controllers.SelectMany(_ => ofControlPlane, (server, program) => (server.Name, program))
            .Concat(built.Nodes.SelectMany(_ => ofNodes, (server, program) => (server.Name, program)));
        AssertNone([.. plan.Blockers.Select(blocker => $"{blocker.Reason}: {blocker}")]);
        Assert.Equal(expected.Order(), plan.Steps.Select(step => (step.Host, step.Program)).Order());
        Assert.DoesNotContain("kube-apiserver", plan.Steps.Select(step => step.Program).SkipWhile(program => program != "kubelet"));
    }

    private static void AssertNames(Server[] servers, string plan) =>
        Assert.All(servers.Select(server => server.Name), name => Assert.Contains(name, plan, StringComparison.Ordinal));

    /// <summary>Assert.Empty would cut the sentences short.</summary>
    private static void AssertNone(string[] faults) => Assert.True(faults.Length == 0, string.Join('\n', faults));

    /// <summary>What a CertRotation plans with.</summary>
    private static async Task<string> RenewableCertificates(FolderMachine machine)
    {
        await using var session = await machine.Connect(machine.Server.Name, CancellationToken.None);
        var found = (await session.Ask(Verbs.Describe, Nothing.Value, CancellationToken.None)).Certificates;
        return Listed(found.Where(one => one is { Key: not null, Served: not false }).Select(one => (one.Path, one.Key!)));
    }

    private static string Listed(IEnumerable<(string Certificate, string Key)> files) => string.Join(' ', files.Order());
}
