using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Daytwo.Embedded.Store;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>Keeps its Node and Lease, and runs the pods that are placed there. Pods outlive it, and end with their machine.</summary>
internal sealed partial class Kubelet(Launch launch) : ApiClientDaemon(launch, 10248, 10250)
{
    public const string RootAuthorities = "kube-root-ca.crt";

    private const string Leases = "leases.coordination.k8s.io", LeaseNamespace = "kube-node-lease";

    /// <summary>The time in which an application finishes its work.</summary>
    private static readonly TimeSpan Shutdown = TimeSpan.FromSeconds(15);

    private readonly Dictionary<string, TimeSpan> _startsAt = [];
    private X509Certificate2Collection _serving = [];
    private (ApiObjects? Cluster, long Changes, int Pods) _seen;
    private bool _isRegistered;
    private int _ticks;

    private bool HasRuntime => Computer.Systemd["containerd"].Daemon is { IsResponsive: true };

    public override Task Start()
    {
        var pem = Computer.Disk.Read(ServingFile().Match(Computer.Disk.Read(Flag("config")) ?? "").Value);
        _serving = Trust.Read(pem, pem);
        Every(1, Work);
        if (Computer.HasStaticPods)
        {
            Array.ForEach(Manifest.Programs, program => Process.Start(() => Keep(new StaticPod(Process, program))));
        }

        return base.Start();
    }

    public override X509Certificate2Collection Certificates(int port) => port == 10250 ? _serving : [];

    public override Task<HttpResponseMessage> Answer(Call call) => Task.FromResult(Call.Reply(call.Address.Port == 10250 ? 401 : 200));

    [GeneratedRegex(@"(?<=tlsCertFile: )\S+")]
    private static partial Regex ServingFile();

    private async Task Keep(StaticPod pod)
    {
        while (true)
        {
            await Process.Sleep(1);
            if (HasRuntime)
            {
                await pod.Sync();
            }
        }
    }

    private void Work()
    {
        if (Cluster is not { } cluster)
        {
            _ticks = 0;
            return;
        }

        if (_ticks++ % 10 == 0)
        {
            Report(cluster);
        }

        var state = (cluster, cluster.WorkloadChanges, Computer.Pods.Count);
        if (HasRuntime && (_seen != state || _startsAt.Count > 0))
        {
            _seen = state;
            RunPods(cluster);
        }
    }

    private void Report(ApiObjects cluster)
    {
        var (name, now) = (Computer.Name, Process.GetUtcNow());
        if (!_isRegistered && cluster.Find("nodes", null, name) is null)
        {
            var labels =
                new JsonObject { ["kubernetes.io/hostname"] = name, ["kubernetes.io/os"] = "linux", ["kubernetes.io/arch"] = "amd64" };
            var taints = (Flag("register-with-taints")?.Split(',') ?? []).Select(taint => taint.Split(':'))
                .Select(taint => new JsonObject { ["key"] = taint[0], ["effect"] = taint[1] });
            cluster.Create("nodes", new JsonObject
            {
                ["metadata"] = new JsonObject { ["name"] = name, ["labels"] = labels },
                ["spec"] = new JsonObject { ["taints"] = new JsonArray([.. taints]) },
            });
        }

        _isRegistered = true;
        if (cluster.Find("nodes", null, name) is not { } node)
        {
            return;
        }

        cluster.Change(node, Describe);
        if (cluster.Find(Leases, LeaseNamespace, name) is null)
        {
            cluster.Create(Leases, new JsonObject { ["metadata"] = Workloads.Named(LeaseNamespace, name) });
        }

        var spec =
            new JsonObject { ["holderIdentity"] = name, ["leaseDurationSeconds"] = 40, ["renewTime"] = now.Stamp()[..^1] + ".000000Z" };
        cluster.Change(cluster.Find(Leases, LeaseNamespace, name)!, lease => lease["spec"] = spec);
    }

    private void Describe(JsonObject node)
    {
        var now = Process.GetUtcNow();
        node.SetCondition("Ready", HasRuntime ? "True" : "False", now);
        node.SetCondition("MemoryPressure", "False", now);
        node.SetCondition("PIDPressure", "False", now);
        node.SetCondition("DiskPressure", Computer.Disk.IsFull ? "True" : "False", now);
        var status = node["status"]!;
        status["addresses"] = new JsonArray(new JsonObject { ["type"] = "InternalIP", ["address"] = Computer.Address });
        status["allocatable"] = new JsonObject { ["cpu"] = $"{Computer.Cores}", ["memory"] = "8Gi", ["pods"] = "110" };
        status["daemonEndpoints"] = new JsonObject { ["kubeletEndpoint"] = new JsonObject { ["Port"] = 10250 } };
        status["nodeInfo"] =
            new JsonObject { ["bootID"] = Computer.BootId, ["kubeletVersion"] = "v" + Version, ["architecture"] = "amd64" };
    }

    private void RunPods(ApiObjects cluster)
    {
        var published = cluster.Find("configmaps", "daytwo-system", RootAuthorities)?.Value["data"]?["ca.crt"]?.ToString();
        if (published is not null && published != Computer.Disk.Read(OperatorContainer.Authorities))
        {
            Computer.Disk.Write(OperatorContainer.Authorities, published);
        }

        var pods = cluster.All("pods").Where(pod => pod.Value.Text("spec.nodeName") == Computer.Name).ToArray();
        Array.ForEach([.. Computer.Pods.Where(running => pods.All(pod => pod.Uid != running.Uid))], orphan => orphan.Process.Kill());
        Array.ForEach([.. _startsAt.Keys.Except(pods.Select(pod => pod.Uid))], uid => _startsAt.Remove(uid));
        foreach (var pod in pods)
        {
            var running = Computer.Pods.Find(one => one.Uid == pod.Uid);
            if (pod.Value.IsDeleted())
            {
                End(cluster, pod, running);
                continue;
            }

            if (running is null && !_startsAt.TryAdd(pod.Uid, World.Scheduler.Now + TimeSpan.FromSeconds(World.Chance.Next(2, 10)))
                && _startsAt[pod.Uid] <= World.Scheduler.Now)
            {
                _startsAt.Remove(pod.Uid);
                running = Begin(pod);
            }

            cluster.Change(pod, changed =>
            {
                changed.SetCondition("Ready", running is null ? "False" : "True", Process.GetUtcNow());
                changed["status"]!["phase"] = running is null ? pod.Value.Text("status.phase") : "Running";
            });
        }
    }

    private static void End(ApiObjects cluster, StoredObject pod, RunningPod? running)
    {
        if (running is null)
        {
            cluster.Delete(pod, atOnce: true);
            return;
        }

        if (!running.IsEnding)
        {
            running.IsEnding = true;
            running.Process.Signal(PosixSignal.SIGTERM);
            running.Process.After(TimeSpan.FromSeconds(60), running.Process.Kill);
        }
    }

    private RunningPod Begin(StoredObject pod)
    {
        var labels = pod.Value.At("metadata.labels");
        var app = (labels?["app.kubernetes.io/component"] ?? labels?["k8s-app"] ?? labels?["app"])?.ToString();
        var process = Computer.Spawn(pod.Name, isDaytwo: app == OperatorContainer.App);
        var running = new RunningPod(pod.Namespace!, pod.Name, pod.Uid, app, process);
        Computer.Pods.Add(running);
        process.AtEnd(() => Computer.Pods.Remove(running));
        World.Safety.PodStarted(running);
        if (app == OperatorContainer.App)
        {
            process.Start(() => OperatorContainer.Run(process, pod.Name));
        }
        else if (Workloads.IsDaemon(pod))
        {
            ShowSandbox(running);
        }
        else if (pod.Namespace == "default")
        {
            process.Handlers[PosixSignal.SIGTERM] = _ => process.After(Shutdown, process.Kill);
        }

        return running;
    }

    /// <summary>The agent finds the pod of its network test in /proc.</summary>
    private void ShowSandbox(RunningPod pod)
    {
        var (disk, logs) = (Computer.Disk, $"/var/log/pods/{pod.Namespace}_{pod.Name}_{pod.Uid}");
        var id = Computer.Publish(pod.Process, $"/kubepods.slice/kubepods-pod{pod.Uid.Replace('-', '_')}.slice/pause.scope", ["/pause"]);
        disk.Write($"/proc/{id}/root/etc/resolv.conf", "nameserver 10.32.0.10\n");
        disk.Write($"/proc/{id}/ns/mnt", "");
        File.CreateSymbolicLink($"{disk.Root}/proc/{id}/ns/net", $"net:[{id}]");
        disk.Write(logs + "/0.log", "");
        pod.Process.AtEnd(() => disk.DeleteFolder(logs));
    }
}
