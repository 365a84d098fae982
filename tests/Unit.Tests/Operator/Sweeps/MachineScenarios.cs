using System.Security.Cryptography;
using System.Text;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.CertificateRequests;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.EtcdUpkeep;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Pki.Issuing;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>Scenarios for the controllers that work on machines. Each begins with something that must hold the controller back.</summary>
internal static class MachineScenarios
{
    private static readonly string[] Machines = ["c0", "c1", "w1", "w2"];

    /// <summary>Described machines get their Hosts, but not before the cluster is resumed after a restore.</summary>
    public static Task<SweepOutcome> Hosts(SweptOperator swept)
    {
        var (run, cluster) = (swept.Run, swept.Cluster);
        swept.Install("Host");
        run.Report("c0", "restoreEpoch: 5");
        run.Always(
            "no Host is created before 'daytwo resume'",
            () => cluster.All(Kinds.Hosts) is var hosts && (hosts.Count == 1 || hosts[0].Spec.RestoreEpoch == 5));
        return swept.While(async () =>
        {
            await run.Wait(SweptOperator.AWhile);
            cluster.Apply("Host", "c0", "spec: {restoreEpoch: 5}");
            await run.Until("all have Hosts", () => cluster.All(Kinds.Hosts).Count == Machines.Length);
            await run.Wait(SweptOperator.AWhile * 2);
            return new SweepOutcome(cluster.Describe(Kinds.Hosts.Type));
        });
    }

    /// <summary>A member defragments, but not while an upgrade is under way.</summary>
    public static Task<SweepOutcome> Defragmentation(SweptOperator swept)
    {
        var (run, cluster, done) = (swept.Run, swept.Cluster, new List<string>());
        swept.Install("NodeUpgrade");
        run.Report("c0", "etcd: {memberID: a0, databaseBytes: 2000000000, inUseBytes: 1000, quotaBytes: 8000000000}");
        run.Report("c1", "etcd: {memberID: a1, databaseBytes: 1000, inUseBytes: 1000, quotaBytes: 8000000000}");
        cluster.Apply("NodeUpgrade", "next", $$"""
            spec: {version: v1.36.3},
            status: {conditions: [{type: Reconciling, status: "True", reason: Working, message: "", lastTransitionTime: {{run.Now()}} }]}
            """);
        run.Always(
            "nothing defragments during an upgrade", () => cluster.All(Kinds.HostTasks).Count * cluster.All(Kinds.NodeUpgrades).Count == 0);
        run.StartAgents(task => done.Add($"{task.Metadata.Name} defragments"));
        return swept.While(EtcdUpkeepController.AddTo, async () =>
        {
            await run.Wait(SweptOperator.AWhile);
            cluster.Delete(Kinds.NodeUpgrades.Type, "next");
            run.Report("c0");
            await run.Until("it is noted", () => cluster.Find(Kinds.Hosts, "c0")!.Status.Defragmentation?.CompletedAt is not null);
            await swept.UntilIdle();
            return new SweepOutcome(string.Join('\n', [.. done, cluster.Describe(Kinds.Hosts.Type)]));
        });
    }

    /// <summary>A controller and a worker renew a certificate, after another program has given back the Lease.</summary>
    public static Task<SweepOutcome> Renewal(SweptOperator swept)
    {
        var (run, cluster, done) = (swept.Run, swept.Cluster, new List<string>());
        swept.Install("CertRotation");
        Array.ForEach(Machines, machine => run.Report(machine, Certificate(run, machine is "c0" or "w1" ? 300 : 1)));
        cluster.GiveLease("someone else");
        cluster.Apply("CertRotation", "all", "spec: {}");
        run.StartAgents(task =>
        {
            done.Add($"{task.Metadata.Name} renews");
            run.Report(task.Metadata.Name, Certificate(run, 0));
        });
        return swept.While(CertRotationController.AddTo, async () =>
        {
            await run.Wait(TimeSpan.FromSeconds(3));
            cluster.GiveLease("");
            await run.Until("none is due", () => cluster.Find(Kinds.CertRotations, "all")!.Status.Due == 0);
            await swept.UntilIdle();
            await run.Wait(SweptOperator.AWhile);
            return new SweepOutcome(string.Join('\n', [.. done, cluster.Describe(Kinds.CertRotations.Type)]));
        });
    }

    /// <summary>For scenarios in which c0 reports the restore 5.</summary>
    public static bool IsResumed(this SweepRun run) => run.Cluster.Find(Kinds.Hosts, "c0")!.Spec.RestoreEpoch == 5;

    /// <summary>The status of a Host with one certificate of that age.</summary>
    public static string Certificate(SweepRun run, int days) =>
        $"certificates: [{{path: /a.pem, renewable: true, validFrom: {run.Now(-days)}, expiresAt: {run.Now(365 - days)}}}]";

    /// <summary>A worker that renews gets the certificate of its kubelet; one that does not renew is denied.</summary>
    public static Task<SweepOutcome> CertificateRequest(SweptOperator swept)
    {
        var (run, cluster) = (swept.Run, swept.Cluster);
        swept.Install("Host");
        cluster.Apply("HostTask", "w1", "spec: {renew: {certificates: [/a.pem]}}, status: {state: Running}");
        foreach (var worker in (string[])["w1", "w2"])
        {
            run.Report(worker);
            run.AddNode(worker);
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var wanted = new CertificateProfile { CommonName = "system:node:" + worker, Organizations = ["system:nodes"], Client = true };
            cluster.Apply($$"""
                apiVersion: certificates.k8s.io/v1
                kind: CertificateSigningRequest
                metadata: {name: {{worker}} }
                spec:
                  request: {{Convert.ToBase64String(Encoding.ASCII.GetBytes(wanted.Request(key)))}}
                  signerName: {{Kinds.Signer}}
                  usages: [client auth]
                  username: "daytwo:host:{{worker}}"
                  groups: ["daytwo:hosts"]
                status: {}
                """);
        }

        return swept.While(CertificateRequestController.AddTo, async () =>
        {
            await run.Until(
                "w1 is approved and w2 is denied", () => Verdicts().SequenceEqual(["Approved", "Denied"]), TimeSpan.FromMinutes(1));
            await run.Wait(SweptOperator.AWhile);
            return new SweepOutcome(string.Join('\n', Verdicts()));
        });

        IEnumerable<string> Verdicts() =>
            cluster.All(CertificateSigningRequest.Resource).SelectMany(request => request.Status?.Conditions ?? []).Select(one => one.Type);
    }

    /// <summary>An apiserver and then a worker with a pod are upgraded, once the upgrade is no longer paused.</summary>
    public static Task<SweepOutcome> Upgrade(SweptOperator swept)
    {
        var (run, cluster, done) = (swept.Run, swept.Cluster, new List<string>());
        swept.Install("NodeUpgrade");
        Array.ForEach(Machines, machine => Runs(machine, machine is "c0" or "w1" ? "1.36.2" : "1.36.3"));
        run.AddPod("web-1", "w1");
        cluster.Apply("NodeUpgrade", "next", "spec: {version: v1.36.3, paused: true, acknowledge: [Backup]}");
        run.Always("nothing begins while it is paused", () => !Upgrade().Spec.Paused || cluster.All(Kinds.HostTasks).Count == 0);
        run.Always("a worker is cordoned and drained first", () => cluster.Find(Kinds.HostTasks, "w1") is not { Status.CompletedAt: null }
            || (cluster.Find(Node.Resource, "w1")!.Spec?.Unschedulable == true && !run.HasPods("w1")));
        run.StartKubelets();
        run.StartAgents(task =>
        {
            done.Add($"{task.Metadata.Name} upgrades {task.Spec.Upgrade!.Unit}");
            Runs(task.Metadata.Name, "1.36.3");
        });
        return swept.While(NodeUpgradeController.AddTo, async () =>
        {
            await run.Wait(TimeSpan.FromSeconds(3));
            cluster.Apply("NodeUpgrade", "next", "spec: {paused: false}");
            await run.Until("it is complete", () => Upgrade().Status.Phase == UpgradePhase.Complete);
            await swept.UntilIdle();
            await run.Wait(SweptOperator.AWhile);
            return new SweepOutcome(string.Join('\n', [.. done, cluster.Describe(Node.Resource.Type), $"{Upgrade().Status.Upgraded}"]));
        });

        NodeUpgrade Upgrade() => cluster.Find(Kinds.NodeUpgrades, "next")!;

        void Runs(string machine, string release)
        {
            var program = machine.StartsWith('c') ? "kube-apiserver" : "kubelet";
            run.Report(machine, $"programs: [{{name: {program}, unit: {program}.service, version: {release}}}]");
            if (program == "kubelet")
            {
                run.AddNode(machine, "v" + release);
            }
        }
    }
}
