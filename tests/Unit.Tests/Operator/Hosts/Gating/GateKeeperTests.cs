using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Operator.Sweeps;

namespace Daytwo.Unit.Tests.Operator.Hosts.Gating;

/// <summary>What the simulation only models: the real controllers and their effects, while the API refuses what the gate reads.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class GateKeeperTests
{
    [Fact]
    public Task Of_an_upgrade_and_a_renewal_that_are_due_in_the_same_moment_one_waits() => Sweep(swept =>
    {
        var (run, cluster) = (swept.Run, swept.Cluster);
        var (releases, ages) = (new Dictionary<string, string> { ["c0"] = "1.36.2" }, new Dictionary<string, int> { ["w1"] = 300 });
        swept.Install("NodeUpgrade,CertRotation");
        Array.ForEach(["c0", "c1", "w1"], Report);
        cluster.Apply("NodeUpgrade", "next", "spec: {version: v1.36.3, hosts: [c0, c1]}");
        cluster.Apply("CertRotation", "all", "spec: {}");
        run.Always("only one of them runs", () => cluster.All(Kinds.HostTasks).Count < 2
            && !(Operations.IsReconciling(Upgrade().Conditions) && Operations.IsReconciling(Rotation().Status.Conditions)));
        run.StartAgents(task =>
        {
            releases.Remove(task.Metadata.Name);
            ages.Remove(task.Metadata.Name);
            Report(task.Metadata.Name);
        });
        return swept.While(AddBoth, async () =>
        {
            await run.Until("both have ended", () => Upgrade().Phase == UpgradePhase.Complete && Rotation().Status.Due == 0);
            await swept.UntilIdle();
            return new SweepOutcome($"{releases.Count} outdated, {ages.Count} due");
        });

        NodeUpgradeStatus Upgrade() => cluster.Find(Kinds.NodeUpgrades, "next")!.Status;

        CertRotation Rotation() => cluster.Find(Kinds.CertRotations, "all")!;

        void Report(string host) => run.Report(
            host,
            $"programs: [{{name: kube-apiserver, unit: api.service, version: {releases.GetValueOrDefault(host, "1.36.3")}}}], "
                + MachineScenarios.Certificate(run, ages.GetValueOrDefault(host)));

        static void AddBoth(Wiring wiring)
        {
            NodeUpgradeController.AddTo(wiring);
            CertRotationController.AddTo(wiring);
        }
    });

    [Fact]
    public Task Lease_is_given_back_when_a_command_deletes_the_task_of_a_lost_machine() => Sweep(swept =>
    {
        var (run, cluster) = (swept.Run, swept.Cluster);
        swept.Install("CertRotation");
        run.Report("c0", MachineScenarios.Certificate(run, 300));
        run.Report("c1", MachineScenarios.Certificate(run, 1));
        cluster.Apply("CertRotation", "all", "spec: {}");
        return swept.While(CertRotationController.AddTo, async () =>
        {
            await run.Until("c0 has a task", () => cluster.Find(Kinds.HostTasks, "c0") is not null && cluster.LeaseHolder is not null);
            cluster.Delete(Kinds.Hosts.Type, "c0");
            await run.Wait(TimeSpan.FromSeconds(1));
            cluster.Delete(Kinds.HostTasks.Type, "c0");
            await swept.UntilIdle();
            var failure = cluster.Find(Kinds.CertRotations, "all")!.Status.LastFailure;
            run.Check("that is no failure", failure is null);
            return new SweepOutcome("the Lease is free");
        });
    });

    private static Task Sweep(Func<SweptOperator, Task<SweepOutcome>> scenario) => new RefusalSweep(run => scenario(new SweptOperator(run)))
    {
        HasRedundantRequests = true,
        SweptElsewhere = request => !IsList(request),
    }.Verify(SweepDepth.Quick);

    /// <summary>Informers watch, so only the gate lists rotations.</summary>
    private static bool IsList(string request) =>
        request.StartsWith("GET ", StringComparison.Ordinal) && request.Contains("/certrotations", StringComparison.Ordinal)
        && !request.Contains("watch=", StringComparison.Ordinal);
}
