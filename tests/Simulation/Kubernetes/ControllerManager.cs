using Daytwo.Embedded.Store;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>
/// kube-controller-manager, which also does the scheduler's work while one of those runs. The first that works is the leader.
/// </summary>
internal sealed class ControllerManager(Launch launch) : ApiClientDaemon(launch, 10257)
{
    private const string Unreachable = "node.kubernetes.io/unreachable", NotReady = "node.kubernetes.io/not-ready";

    private static readonly TimeSpan NodeGrace = TimeSpan.FromSeconds(50);
    private static readonly TimeSpan Toleration = TimeSpan.FromMinutes(5);

    /// <summary>By this process's own clock, as Kubernetes does, so that wrong clocks of workers do no harm.</summary>
    private readonly Dictionary<string, (long Revision, TimeSpan At)> _heard = [];
    private readonly Dictionary<string, TimeSpan> _notReadySince = [];

    private (long Changes, bool Schedules) _seen;
    private string _authorities = "";
    private int _ticks;

    public override Task Start()
    {
        _authorities = Computer.Disk.Read(Flag("root-ca-file")) ?? "";
        Every(1, Work);
        return base.Start();
    }

    private void Work()
    {
        if (World.Running<ControllerManager>().FirstOrDefault(one => one.Cluster is not null) != this || Cluster is not { } cluster)
        {
            _heard.Clear();
            return;
        }

        if (_ticks++ % 5 == 0)
        {
            Array.ForEach(cluster.All("nodes"), node => Monitor(cluster, node));
        }

        var schedules = World.Running<ApiClientDaemon>().Any(one => one.Program == "kube-scheduler" && one.Cluster is not null);
        if (_seen != (cluster.WorkloadChanges, schedules))
        {
            _seen = (cluster.WorkloadChanges, schedules);
            Array.ForEach(cluster.All("namespaces"), ns => PublishAuthorities(cluster, ns.Name));
            new Workloads(World, cluster).Reconcile(schedules);
            Budgets.Report(cluster);
        }
    }

    private void Monitor(ApiObjects cluster, StoredObject node)
    {
        var (now, renewed) = (World.Scheduler.Now, cluster.Find("leases.coordination.k8s.io", "kube-node-lease", node.Name)?.Revision ?? 0);
        if (!_heard.TryGetValue(node.Name, out var heard) || heard.Revision != renewed)
        {
            _heard[node.Name] = heard = (renewed, now);
        }

        if (now - heard.At > NodeGrace && node.Value.Condition("Ready").Text("status") != "Unknown")
        {
            cluster.Change(node, changed => changed.SetCondition("Ready", "Unknown", Process.GetUtcNow()));
            return;
        }

        Taint(cluster, node);
        if (node.Value.Has("Ready"))
        {
            _notReadySince.Remove(node.Name);
            return;
        }

        _notReadySince.TryAdd(node.Name, now);
        var isOutOfService = node.Value.Items("spec.taints").Any(taint => taint.Text("key") == "node.kubernetes.io/out-of-service");
        foreach (var pod in cluster.All("pods").Where(pod => pod.Value.Text("spec.nodeName") == node.Name))
        {
            cluster.Change(pod, changed => changed.SetCondition("Ready", "False", Process.GetUtcNow()));
            if (!Workloads.IsDaemon(pod) && (isOutOfService || (now - _notReadySince[node.Name] > Toleration && !pod.Value.IsDeleted())))
            {
                cluster.Delete(pod, atOnce: isOutOfService);
            }
        }
    }

    private static void Taint(ApiObjects cluster, StoredObject node)
    {
        var wanted = node.Value.Condition("Ready").Text("status") switch { "True" => null, "Unknown" => Unreachable, _ => NotReady };
        var present = node.Value.Items("spec.taints").Select(taint => taint.Text("key"))
            .FirstOrDefault(key => key is Unreachable or NotReady);
        if (wanted == present)
        {
            return;
        }

        var taints = node.Value.Items("spec.taints").Where(taint => taint.Text("key") != present).Select(taint => taint.DeepClone())
            .ToList();
        if (wanted is not null)
        {
            taints.Add(new JsonObject { ["key"] = wanted, ["effect"] = "NoExecute" });
        }

        cluster.Change(node, changed => (changed["spec"] ??= new JsonObject())["taints"] = new JsonArray([.. taints]));
    }

    private void PublishAuthorities(ApiObjects cluster, string ns)
    {
        var data = new JsonObject { ["ca.crt"] = _authorities };
        if (cluster.Find("configmaps", ns, Kubelet.RootAuthorities) is { } published)
        {
            cluster.Change(published, changed => changed["data"] = data);
            return;
        }

        cluster.Create("configmaps", new JsonObject { ["metadata"] = Workloads.Named(ns, Kubelet.RootAuthorities), ["data"] = data });
    }
}
