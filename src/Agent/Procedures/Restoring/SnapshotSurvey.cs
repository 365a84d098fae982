using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.Trials;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Records;
using Daytwo.Protobuf;
using Mvccpb;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>What a snapshot has that decides whether a cluster can work with it.</summary>
/// <param name="ControlPlaneReleases">The Kubernetes releases that the agents of the control plane machines had reported.</param>
/// <param name="KubeletReleases">The releases that Nodes had reported. Any worker can claim any.</param>
public sealed record SnapshotSurvey(
    long Revision, long Keys, SnapshotDemands Demands, IReadOnlyList<Version> ControlPlaneReleases, IReadOnlyList<Version> KubeletReleases)
{
    private const string HostGroup = "Host ";
    private const string NodeGroup = "Node ";

    /// <param name="prefix">Below it, kube-apiserver keeps its objects.</param>
    /// <param name="controllers">The names of the control plane machines. What other Hosts say does not count.</param>
    /// <exception cref="Daytwo.Etcd.Snapshots.SnapshotDamagedException">It is no intact database of etcd.</exception>
    public static SnapshotSurvey Read(IPageSource database, string prefix, IReadOnlyCollection<string> controllers, CancellationToken ct)
    {
        var root = Encoding.UTF8.GetBytes(prefix + "/");
        var living = LivingRecords.Read(
            database, (key, value) => key.StartsWith(root) ? GroupOf(key[root.Length..], value, controllers) : null, ct);
        var samples = living.Samples.Values.Select(record => SampleOf(record, root.Length))
            .OfType<StoredSample>()
            .DistinctBy(sample => $"{sample.Kind} {sample.Resource} {StoredSecrets.EncryptionOf(sample.Value)}")
            .OrderBy(sample => sample.Kind);
        return new SnapshotSurvey(
            living.Revision,
            living.Keys,
            new SnapshotDemands(living.DefragmentedBytes, [.. samples]),
            Releases(Samples(HostGroup).Select(host => HostRelease(host.Value.Span))),
            Releases(Samples(NodeGroup).Select(node => KubeletRelease(node.Value.Span))));

        IEnumerable<KeyValue> Samples(string group) =>
            living.Samples.Where(sample => sample.Key.StartsWith(group, StringComparison.Ordinal)).Select(sample => sample.Value);
    }

    /// <summary>The numbers in a text such as <c>v1.36.3+build</c>; null when it has none.</summary>
    public static Version? Release(string? text) => Version.TryParse(ProgramVersion.Parse(text ?? ""), out var release) ? release : null;

    /// <param name="path">The key without the prefix.</param>
    private static string? GroupOf(ReadOnlySpan<byte> path, ReadOnlySpan<byte> value, IReadOnlyCollection<string> controllers)
    {
        var resource = StableResources.Of(path)?.Plural;
        if (StoredSecrets.EncryptionOf(value) is { } encryption)
        {
            return $"{KindOf(path)} {resource} {encryption}";
        }

        if (path.StartsWith("minions/"u8))
        {
            return NodeGroup + KubeletRelease(value);
        }

        var hosts = "daytwo.dev/hosts/"u8;
        return path.StartsWith(hosts) && Encoding.UTF8.GetString(path[hosts.Length..]) is var name && controllers.Contains(name)
            ? HostGroup + name
            : resource;
    }

    /// <returns>Null for plain text that needs no check.</returns>
    private static StoredSample? SampleOf(KeyValue record, int prefixLength)
    {
        var path = record.Key.Span[prefixLength..];
        var resource = StableResources.Of(path);
        var isPlain = StoredSecrets.EncryptionOf(record.Value.Span) is null;
        if (isPlain && resource is null)
        {
            return null;
        }

        return new StoredSample(KindOf(path), record.Key.ToStringUtf8(), isPlain ? [] : record.Value.ToByteArray(), resource);
    }

    private static StoredKind KindOf(ReadOnlySpan<byte> path)
    {
        var folder = path[..Math.Max(0, path.IndexOf((byte)'/'))];
        if (folder.SequenceEqual("secrets"u8))
        {
            return StoredKind.Secret;
        }

        // kube-apiserver is not ready until it has listed CustomResourceDefinitions and APIServices.
        if (folder.SequenceEqual("apiextensions.k8s.io"u8) || folder.SequenceEqual("apiregistration.k8s.io"u8))
        {
            return StoredKind.BuiltIn;
        }

        // Custom resources are stored below the name of their group, which has a dot.
        return folder.Contains((byte)'.') || folder.SequenceEqual("events"u8) ? StoredKind.Optional : StoredKind.BuiltIn;
    }

    private static Version[] Releases(IEnumerable<string?> texts) => [.. texts.Select(Release).OfType<Version>()];

    /// <returns>Null when it does not say.</returns>
    private static string? HostRelease(ReadOnlySpan<byte> host)
    {
        try
        {
            var status = JsonNode.Parse(host)?["status"];
            var isOnTrial = status?["trial"]?["programs"] is not null && (string?)status["trial"]!["state"] != nameof(TrialState.Committed);
            return (isOnTrial ? status!["trial"]!["from"] : status?["kubernetesVersion"])?.ToString();
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <returns>Null when it does not say.</returns>
    private static string? KubeletRelease(ReadOnlySpan<byte> node)
    {
        try
        {
            // The object in its envelope, then status.nodeInfo.kubeletVersion.
            return node.StartsWith("k8s\0"u8) ? Encoding.UTF8.GetString(ProtoField.Bytes(node[4..], 2, 3, 7, 7)) : null;
        }
        catch (MalformedMessageException)
        {
            return null;
        }
    }
}
