using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup.Manifests;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Compares the releases that wrote a snapshot with those of the machines, which must not be older minor releases.</summary>
/// <param name="survey">Null when the snapshot was not read.</param>
internal sealed class RestoreReleases(ClusterSpec spec, SnapshotManifest snapshot, SnapshotSurvey? survey)
{
    private readonly IReadOnlyList<Version> _reported = survey?.ControlPlaneReleases ?? [];

    /// <summary>
    /// Null when unknown. The Hosts in the data know it where the manifest does not, and better for a moment, whose manifest is that of the
    /// snapshot before it.
    /// </summary>
    private Version? Kubernetes => _reported.Append(OfManifest).Max();

    /// <summary>During a trial it is only the minor release that the apiservers emulate.</summary>
    private Version? OfManifest => Version.TryParse(snapshot.KubernetesVersion?.TrimStart('v'), out var plain)
        ? plain
        : SnapshotSurvey.Release(snapshot.KubernetesVersion);

    /// <summary>Whether an etcd of this release refuses the snapshot.</summary>
    public static bool IsTooOld(string etcd, SnapshotManifest snapshot) =>
        SnapshotSurvey.Release(etcd) is { } release && Minor(SnapshotSurvey.Release(snapshot.StorageVersion)) > Minor(release);

    /// <param name="apiServers">The release of each machine's kube-apiserver; empty when it does not say.</param>
    /// <param name="members">By machine.</param>
    /// <param name="wanted">Null when the machines keep their release.</param>
    public RestoreFindings Compare(
        IReadOnlyDictionary<string, string> apiServers, IReadOnlyDictionary<string, RestorableMember> members, WantedRelease? wanted = null)
    {
        var findings = new RestoreFindings();
        // While an upgrade is under way, one machine with the new release is enough.
        var installed = apiServers.Values.Select(SnapshotSurvey.Release).Max();
        if (wanted is not null)
        {
            installed = Choose(wanted);
            findings.Kubernetes = $"v{installed}";
        }

        if (installed is null)
        {
            findings.Warnings.Add("kube-apiserver does not name its release on any machine, so it was not compared with the snapshot's");
        }
        else if (Kubernetes is null)
        {
            findings.Warnings.Add(UnknownRelease(installed));
        }
        else if (Minor(Kubernetes) > Minor(installed) && WasUpgradingFrom(installed))
        {
            findings.Warnings.Add(
                $"the cluster was being upgraded to Kubernetes v{Kubernetes}, and the machines have v{installed}: finish that afterwards");
        }
        else if (Minor(Kubernetes) > Minor(installed))
        {
            findings.Problems.Add(
                $"the data was written by Kubernetes v{Kubernetes}, and the control plane machines have v{installed}: "
                + "Kubernetes cannot go back a minor release. --with-versions installs the release of the data");
        }
        else if (installed.Minor > Kubernetes.Minor + 1)
        {
            findings.Warnings.Add(
                $"the data was written by Kubernetes v{Kubernetes}, and the machines have v{installed}: Kubernetes does not support "
                + "skipping a minor release, so objects in API versions that were removed since may not be readable. "
                + "--with-versions brings back the release, too");
        }

        if (findings.Problems.Count > 0 || members.Values.Any(member => IsTooOld(member.Version, snapshot)))
        {
            findings.Problems.Add(Remedy());
        }

        return findings;
    }

    /// <summary>Whoever can write an unsigned snapshot could otherwise put a release with known holes on all machines.</summary>
    /// <exception cref="BootstrapException">Nobody who is believed names a release that can read the data.</exception>
    private Version Choose(WantedRelease wanted)
    {
        if (wanted.Named is { } named)
        {
            if (named.Minor > Kubernetes?.Minor + 1)
            {
                throw new BootstrapException($"--kubernetes: v{Kubernetes} wrote the data, and v{named} would skip a minor release. Name v{Kubernetes}");
            }

            return Minor(named) < Minor(Kubernetes) && !WasUpgradingFrom(named)
                ? throw new BootstrapException($"--kubernetes: v{named} cannot read what v{Kubernetes} wrote. Name that, or an older snapshot")
                : named;
        }

        if (Kubernetes is null)
        {
            throw new BootstrapException($"{snapshot.Id} does not say which release wrote it: name that, as in '--kubernetes v1.36.3'");
        }

        if (Kubernetes.Build < 0)
        {
            throw new BootstrapException($"{snapshot.Id} is from a trial, and names no patch release: add one, as in '--kubernetes v{Kubernetes}.0'");
        }

        return snapshot.KeyId is null
            ? throw new BootstrapException($"{snapshot.Id} is not signed, so its release is not believed: if it is right, add '--kubernetes v{Kubernetes}'")
            : Kubernetes;
    }

    private static Version? Minor(Version? release) => release is null ? null : new Version(release.Major, release.Minor);

    private static string Newer(string specified, Version? other) =>
        other > SnapshotSurvey.Release(specified) ? $"v{other!.ToString(2)}.{Math.Max(0, other.Build)}" : specified;

    /// <summary>As long as some apiservers have the old release, the new ones write what that can read.</summary>
    private bool WasUpgradingFrom(Version installed) =>
        _reported.DistinctBy(Minor).Count() > 1 && Minor(_reported.Min()) <= Minor(installed);

    /// <summary>No kubelet may be newer than the apiservers. But a worker can claim any release, so that refuses nothing.</summary>
    private string UnknownRelease(Version installed)
    {
        var text = $"the snapshot does not say which Kubernetes release wrote it; the machines have v{installed}, "
            + "which must not be an older minor release";
        return survey?.KubeletReleases.Max() is { } kubelet && Minor(kubelet) > Minor(installed)
            ? $"{text}. A Node in it has kubelet v{kubelet}: if the cluster had that release, first set up the machines with\n"
                + VersionsLine(kubelet)
            : text;
    }

    private string VersionsLine(Version? kubernetes) =>
        $"versions: {{kubernetes: {Newer(spec.Versions.Kubernetes, kubernetes)}, "
        + $"etcd: {Newer(spec.Versions.Etcd, SnapshotSurvey.Release(snapshot.Origin.EtcdVersion))}, "
        + $"containerd: {spec.Versions.Containerd}}}";

    private string Remedy() => spec.Adopted
        ? "Choose an older snapshot, or install these releases on the control plane machines and write them into the spec:\n"
            + VersionsLine(Kubernetes)
        : $"""
            The spec needs this line:
            {VersionsLine(Kubernetes)}
            It applies only when a machine is set up.
            If these are new machines, with no data or keys that you still need, write it into the spec and run
              daytwo cluster destroy -f cluster.yaml --yes
              daytwo cluster apply -f cluster.yaml    # with the same --keys, --recovery-key and --identity as before
            Then repeat this command. Otherwise upgrade the cluster first, or choose an older snapshot
            """;
}

/// <summary>What the checks before a restore have found.</summary>
internal sealed class RestoreFindings
{
    /// <summary>Each would make it fail: machine, cause and remedy.</summary>
    public List<string> Problems { get; } = [];

    /// <summary>What could not be checked, and what will not work although the API does.</summary>
    public List<string> Warnings { get; } = [];

    /// <inheritdoc cref="RestoreOrder.EtcdPrefix"/>
    public string? EtcdPrefix { get; set; }

    /// <inheritdoc cref="RestoreOrder.Kubernetes"/>
    public string? Kubernetes { get; set; }
}
