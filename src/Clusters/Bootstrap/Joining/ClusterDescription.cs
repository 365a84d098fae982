using System.Text.Json;
using Daytwo.AgentApi.Joining;
using Daytwo.Bootstrap.Spec;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Joining;

/// <summary>
/// The cluster as its administrator describes it, for those inside: machines that join by themselves learn from it what the cluster is
/// like, and everybody else which machines belong to it.
/// </summary>
public static class ClusterDescription
{
    private const string Place = $"{JoinOrder.Namespace}/{JoinOrder.Cluster}";

    /// <summary>Writes it where they can read it. Daytwo must be installed in the cluster.</summary>
    public static async Task Write(KubernetesClient client, ClusterSpec spec, CancellationToken ct) =>
        await Write(client, spec, await Find(client, ct), ct);

    /// <summary>Writes it anew if the spec has changed. Where Daytwo is not installed nobody needs it, and nothing happens.</summary>
    /// <param name="progress">Called before anything is written.</param>
    public static Task Update(KubernetesClient client, ClusterSpec spec, Action<string> progress, CancellationToken ct) =>
        Change(client, _ => spec, progress, ct);

    /// <summary>Takes one machine out of it. Others that were taken out before stay out, also while the spec has them.</summary>
    /// <inheritdoc cref="Update"/>
    public static Task Remove(KubernetesClient client, ClusterSpec spec, string machine, Action<string> progress, CancellationToken ct) =>
        Change(client, present => Without(present ?? spec, machine), progress, ct);

    /// <summary>What was written. It is not checked again: a cluster whose controller is being replaced has two of them.</summary>
    /// <exception cref="BootstrapException">Nobody has described the cluster, or the description was changed by hand.</exception>
    public static ClusterSpec Read(ConfigMap source)
    {
        const string remedy = "'daytwo install --spec cluster.yaml' writes it";
        try
        {
            return source.Data?.GetValueOrDefault(JoinOrder.Spec) is { } text
                ? JsonSerializer.Deserialize(text, SpecJson.Default.ClusterSpec)!
                : throw new BootstrapException($"the ConfigMap {Place} has no {JoinOrder.Spec}; {remedy}");
        }
        catch (JsonException e)
        {
            throw new BootstrapException($"the ConfigMap {Place} cannot be read: {e.Message} {remedy} again", e);
        }
    }

    /// <summary>The same for a machine that joins, which needs the login of the mirror.</summary>
    /// <inheritdoc cref="Read"/>
    internal static async Task<ClusterSpec> ReadWithLogin(KubernetesClient client, ConfigMap source, CancellationToken ct)
    {
        var spec = Read(source);
        if (spec.Mirror is null)
        {
            return spec;
        }

        var mirror = await MirrorLogin.Add(client, source, spec.Mirror, ct) ?? throw new BootstrapException(
            $"the Secret {JoinOrder.Namespace}/{MirrorLogin.SecretName} has no login for {spec.Mirror}; "
            + "'daytwo install --spec cluster.yaml' writes it");
        return spec with { Mirror = mirror };
    }

    private static async Task<ConfigMap?> Find(KubernetesClient client, CancellationToken ct) =>
        (await client.Get(ConfigMap.Resource, JoinOrder.Namespace, JoinOrder.Cluster, ct)).OrNull();

    private static async Task Change(
        KubernetesClient client, Func<ClusterSpec?, ClusterSpec> change, Action<string> progress, CancellationToken ct)
    {
        var home = await client.Get(Namespace.Resource, null, JoinOrder.Namespace, ct);
        if (home.Error is { Kind: ApiErrorKind.NotFound } || home.Required().Metadata.DeletionTimestamp is not null)
        {
            return;
        }

        var present = await Find(client, ct);
        var described = await Readable(client, present, ct);
        var wanted = change(described);
        if (!IsSame(present?.Data, Data(wanted)) || described?.Mirror != wanted.Mirror)
        {
            progress($"write the machines of the cluster into the ConfigMap {Place}");
            await Write(client, wanted, present, ct);
        }
    }

    /// <returns>Null when there is none, or when it must be written again anyway.</returns>
    private static async Task<ClusterSpec?> Readable(KubernetesClient client, ConfigMap? source, CancellationToken ct)
    {
        try
        {
            return source is null ? null : await ReadWithLogin(client, source, ct);
        }
        catch (BootstrapException)
        {
            return null;
        }
    }

    private static ClusterSpec Without(ClusterSpec spec, string machine) => spec with
    {
        Controllers = [.. spec.Controllers.Where(other => other.Name != machine)],
        Workers = [.. spec.Workers.Where(other => other.Name != machine)],
    };

    private static Dictionary<string, string> Data(ClusterSpec spec)
    {
        var mirror = spec.Mirror is null ? null : Mirrors.WithoutLogin(spec.Mirror);
        var data = new Dictionary<string, string>
        {
            // Nobody logs in to them, and they exist.
            [JoinOrder.Spec] = JsonSerializer.Serialize(
                spec with { Ssh = new SshSpec(), Adopted = false, Ec2 = null, Mirror = mirror }, SpecJson.Default.ClusterSpec),
        };
        if (spec.Network.Plugin == PodNetwork.Bridge)
        {
            data[JoinOrder.Pods] = spec.Network.Pods;
        }

        if (MirrorLogin.IsIn(spec.Mirror))
        {
            data[MirrorLogin.Marker] = MirrorLogin.SecretName;
        }

        if (spec.Adopted)
        {
            data[RecordedCluster.AdoptedKey] = "true";
        }

        return data;
    }

    private static bool IsSame(IReadOnlyDictionary<string, string>? present, Dictionary<string, string> data) =>
        present?.Count == data.Count && data.All(entry => present.GetValueOrDefault(entry.Key) == entry.Value);

    /// <summary>The Secret is there for as long as the ConfigMap names it.</summary>
    private static async Task Write(KubernetesClient client, ClusterSpec spec, ConfigMap? present, CancellationToken ct)
    {
        var request = new ApplyRequest("daytwo-install", Force: true);
        if (MirrorLogin.IsIn(spec.Mirror))
        {
            await MirrorLogin.Write(client, spec.Mirror, request, ct);
        }

        var write = new ConfigMapWrite(new ObjectMetaWrite { Name = JoinOrder.Cluster, Namespace = JoinOrder.Namespace }, Data(spec));
        var format = KubernetesJson.Default.ConfigMapWrite;
        (await client.Apply(ConfigMap.Resource, JoinOrder.Namespace, JoinOrder.Cluster, write, format, request, ct)).Required();
        if (!MirrorLogin.IsIn(spec.Mirror) && present?.Data?.ContainsKey(MirrorLogin.Marker) == true)
        {
            await MirrorLogin.Delete(client, ct);
        }
    }
}
