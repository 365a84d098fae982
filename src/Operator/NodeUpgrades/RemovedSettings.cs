using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Flags and feature gates that a release of Kubernetes does not know any more, as its programs say themselves.</summary>
/// <remarks>For the plan, for etcd and for older agents. Otherwise <see cref="SettingsGate"/> asks the programs, of any release.</remarks>
internal static class RemovedSettings
{
    private const string AnyProgram = "*";

    private static readonly Removal[] Known =
    [
        Gates(1, 36,
            "CSIMigrationPortworx HonorPVReclaimPolicy InPlacePodVerticalScalingAllocatedStatus InTreePluginPortworxUnregister MemoryManager",
            "ServiceTrafficDistribution StructuredAuthorizationConfiguration TopologyAwareHints WatchFromStorageWithoutResourceVersion"),
        Gates(1, 37,
            "APIServerTracing AnonymousAuthConfigurableEndpoints AnyVolumeDataSource AuthorizeNodeWithSelectors AuthorizeWithSelectors",
            "BtreeWatchCache ConsistentListFromCache GangScheduling JobBackoffLimitPerIndex JobPodReplacementPolicy JobSuccessPolicy",
            "LogarithmicScaleDown OrderedNamespaceDeletion PodLifecycleSleepAction PodLifecycleSleepActionAllowZero",
            "PreventStaticPodAPIReferences RelaxedDNSSearchValidation ResilientWatchCacheInitialization RetryGenerateName",
            "SchedulerQueueingHints SidecarContainers StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf",
            "StructuredAuthenticationConfiguration WorkloadAwarePreemption"),
        new(new Version(3, 6), "etcd", false,
        [
            "enable-v2", "experimental-enable-v2v3", "proxy", "proxy-dial-timeout", "proxy-failure-wait", "proxy-read-timeout",
            "proxy-refresh-interval", "proxy-write-timeout",
        ]),
        new(new Version(3, 7), "etcd", false, []) { Prefix = "experimental-" },
        new(new Version(1, 37), "kube-controller-manager", false, ["concurrent-service-syncs"]),
        new(new Version(1, 37), "kubelet", false,
        [
            "application-metrics-count-limit", "boot-id-file", "container-hints", "containerd", "containerd-namespace", "enable-load-reader",
            "event-storage-age-limit", "event-storage-event-limit", "global-housekeeping-interval", "log-cadvisor-usage", "machine-id-file",
            "storage-driver-buffer-duration", "storage-driver-db", "storage-driver-host", "storage-driver-password", "storage-driver-secure",
            "storage-driver-table", "storage-driver-user",
        ]),
    ];

    /// <returns>The settings of a program that are gone on the way to a release, with their kind and since when they are.</returns>
    public static IEnumerable<(string Kind, string Name, Version Since)> Of(HostProgram program, Version running, Version target)
    {
        var flags = program.Flags ?? new Dictionary<string, string>();
        var gates = $"{flags.GetValueOrDefault("feature-gates")},{flags.GetValueOrDefault("config.featureGates")}"
            .Split(',').Select(gate => gate.Split('=')[0].Trim()).ToHashSet(StringComparer.Ordinal);
        return
            from removal in Known
            where removal.Since > new Version(running.Major, running.Minor) && removal.Since <= new Version(target.Major, target.Minor)
            where removal.Program == AnyProgram || removal.Program == program.Name
            from name in (removal.IsGate ? gates : flags.Keys).Order(StringComparer.Ordinal)
            where removal.Covers(name)
            select (removal.IsGate ? "FeatureGate" : "Flag", name, removal.Since);
    }

    private static Removal Gates(int major, int minor, params string[] lines) =>
        new(new Version(major, minor), AnyProgram, true, [.. lines.SelectMany(line => line.Split(' '))]);

    private sealed record Removal(Version Since, string Program, bool IsGate, string[] Names)
    {
        /// <summary>All names that begin with it are removed, too.</summary>
        public string? Prefix { get; init; }

        public bool Covers(string name) =>
            Names.Contains(name) || (Prefix is not null && name.StartsWith(Prefix, StringComparison.Ordinal));
    }
}
