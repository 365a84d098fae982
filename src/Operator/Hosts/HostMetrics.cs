using System.Collections.Concurrent;
using Daytwo.Crds;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Operator.Hosts;

/// <summary>What machines report about themselves, and whether they report.</summary>
internal sealed class HostMetrics(MetricsRegistry registry, TimeProvider time)
{
    private const string Prefix = "daytwo_host_";

    private readonly ObjectGauge _ready = new(registry, Prefix + "ready", "Whether the cluster's programs on the machine run: 1 or 0.");
    private readonly ObjectGauge _reporting = new(registry, Prefix + "reporting", "Whether the agent has reported within minutes: 1 or 0.");
    private readonly ObjectGauge _network = new(
        registry, Prefix + "pod_network_ready", "Whether the machine has its routes to pods: 1 or 0; absent where Daytwo sets none.");

    private readonly ObjectGauge _etcd = new(
        registry, Prefix + "etcd_healthy", "Whether the machine's etcd member has space and a fast disk: 1 or 0; absent without a member.");

    private readonly ObjectGauge _expiry = new(
        registry, Prefix + "certificate_expiration_timestamp_seconds", "When the first certificate of the machine expires.");

    private readonly ObjectGauge _disk = new(registry, Prefix + "free_disk_bytes", "Free bytes of the root file system, in steps of 256 MiB.");
    private readonly ObjectGauge _restored = new(
        registry, Prefix + "restore_unchecked", "Whether the cluster was restored from a backup and has not been resumed: 1 or 0.");

    private readonly GaugeFamily _info = registry.Gauge(
        Prefix + "info", "What the machine is and runs; always 1.", "name", "role", "kubernetes_version", "agent_version");

    private readonly ConcurrentDictionary<string, string[]> _labels = new(StringComparer.Ordinal);
    private readonly CertificateMetrics _certificates = new(registry, time);

    public void Show(Host host)
    {
        var (name, status) = (host.Metadata.Name, host.Status);
        _ready.Set(name, status.Conditions, ConditionTypes.Ready);
        _reporting.Set(name, status.Conditions, ConditionTypes.Reporting);
        _network.Set(name, status.Conditions, ConditionTypes.PodNetwork);
        _etcd.Set(name, status.Conditions, ConditionTypes.EtcdHealthy);
        _expiry.Set(name, status.CertificatesExpireAt);
        _disk.Set(name, status.FreeDiskBytes);
        _restored.Set(name, RestoreHold.Waits(host));
        _certificates.Show(name, status.Certificates ?? []);
        string[] labels = [name, status.Role?.ToString() ?? "", status.KubernetesVersion ?? "", status.AgentVersion ?? ""];
        if (_labels.TryGetValue(name, out var before) && !before.SequenceEqual(labels))
        {
            _info.Remove(before);
        }

        _labels[name] = labels;
        _info.With(labels).Set(1);
    }

    /// <summary>The machine is gone.</summary>
    public void Forget(string name)
    {
        foreach (var gauge in (ObjectGauge[])[_ready, _reporting, _network, _etcd, _expiry, _disk, _restored])
        {
            gauge.Remove(name);
        }

        if (_labels.TryRemove(name, out var labels))
        {
            _info.Remove(labels);
        }

        _certificates.Forget(name);
    }
}
