using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Install.Manifests;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator;
using Daytwo.Operator.Receivers;
using Daytwo.Waiting;

namespace Daytwo.Install;

/// <summary>Puts Daytwo into a cluster: what <c>kubectl apply --server-side -k config/default</c> does.</summary>
public sealed class Installer(KubernetesClient client, TimeProvider time)
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly ResourceType[] Types =
        [Namespace.Resource.Type, Secret.Resource.Type, .. InstalledKind.All.Select(kind => kind.Type)];

    /// <summary>As kubectl calls itself, so that either can upgrade what the other installed.</summary>
    private const string Manager = "kubectl";

    private readonly ManifestWriter _writer = new(client, Types, Manager);
    private readonly NotificationSetup _notifications = new(client);

    public static ResourceType Deployments => OperatorDeployment.Resource.Type;

    /// <summary>The Secret with the URL for notifications, as <c>--notify-secret</c> takes it; null to leave them as they are.</summary>
    public string? NotifySecret { get; init; }

    /// <inheritdoc cref="InstalledManifests.Release"/>
    public string? Release { get; init; }

    /// <summary>Of the images that the nodes were just given; null when they keep theirs.</summary>
    public string? ImportedDigests { get; init; }

    /// <param name="kinds">What the operator looks after. It loses the rights that only other kinds need.</param>
    /// <param name="image">The image to run; null for the one that belongs to this program.</param>
    public async Task Install(KindSelection kinds, string? image, CancellationToken ct)
    {
        await Apply(kinds, image, ct);
        await Start(_ => { }, ct);
    }

    /// <returns>What the operator looked after until now; null where there is none.</returns>
    public async Task<KindSelection?> Installed(CancellationToken ct)
    {
        if (await OperatorDeployment.Find(client, ct) is not { } deployment)
        {
            return null;
        }

        return deployment.KindNames is { } names ? KindSelection.Parse(names) : KindSelection.All;
    }

    /// <summary>Writes everything, and does not wait for the operator to start.</summary>
    public async Task Apply(KindSelection kinds, string? image, CancellationToken ct)
    {
        var secret = NotificationSettings.ParseSecret(NotifySecret ?? await _notifications.Installed(ct));
        var present = (await OperatorDeployment.Find(client, ct))?.Spec?.Template;
        var nodes = (await client.List(Node.Resource, new ListRequest(), ct)).Required().All;
        var manifests = new InstalledManifests(kinds, image, secret)
        {
            Placement = OperatorPlacement.Decide(present?.Spec, nodes),
            Digests = ImportedDigests ?? present?.Metadata?.Annotations?.GetValueOrDefault(InstalledManifests.DigestsNote),
            Release = Release,
        };
        await RefuseTerminating(await _writer.Apply(manifests.Read(InstalledManifests.Namespaces), "the namespace", ct), ct);
        await new ManifestApplier(client, time, Manager).ApplyKinds(kinds, ct);
        foreach (var name in manifests.Wanted)
        {
            await _writer.Apply(manifests.Read(name), name, ct);
        }

        foreach (var name in manifests.Unwanted)
        {
            await Delete(manifests.Read(name), name, ct);
        }

        if (secret is not null)
        {
            await _notifications.TurnOn(secret, ct);
        }
        else if (NotifySecret is not null)
        {
            await _notifications.TurnOff(ct);
        }
    }

    /// <summary>Creates or replaces a Secret in Daytwo's namespace.</summary>
    public Task CreateSecret(string name, IReadOnlyDictionary<string, string> values, CancellationToken ct)
    {
        var data = string.Concat(values.Select(value =>
            $"  {value.Key}: {Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(value.Value))}\n"));
        return _writer.Apply(
            $"apiVersion: v1\nkind: Secret\nmetadata: {{name: {name}, namespace: {Kinds.SecretsNamespace}}}\ndata:\n{data}", "Secret " + name, ct);
    }

    /// <summary>A new key for backups, as they expect it.</summary>
    public static string NewBackupKey() => Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>Whether a pod as it was applied last is ready. Earlier ones are, too, until they are replaced.</summary>
    internal static bool HasStarted(JsonObject deployment)
    {
        var status = deployment["status"];
        long Count(string replicas) => (long?)status?[replicas] ?? 0;
        return (long?)status?["observedGeneration"] >= (long?)deployment["metadata"]!["generation"]
            && Count("readyReplicas") > Count("replicas") - Count("updatedReplicas");
    }

    /// <param name="applied">Each as <c>kind/name</c>.</param>
    private async Task RefuseTerminating(IReadOnlyList<string> applied, CancellationToken ct)
    {
        foreach (var name in applied.Select(one => one.Split('/')[1]))
        {
            if ((await client.Get(Namespace.Resource, null, name, ct)).OrNull()?.Metadata.DeletionTimestamp is not null)
            {
                throw new InstallException(
                    $"the namespace {name} is being deleted. Install again when it is gone; "
                    + $"'kubectl describe namespace {name}' says what it waits for");
            }
        }
    }

    /// <summary>Bindings come after their roles in a file, and go first: a role without them allows nothing.</summary>
    private async Task Delete(string manifest, string file, CancellationToken ct)
    {
        foreach (var document in YamlReader.ReadAll(manifest, file).Reverse())
        {
            var (type, meta) = (Types.Single(type => type.Kind == (string?)document["kind"]), document["metadata"]!);
            var deleted = await client.Delete(type, (string?)meta["namespace"], (string)meta["name"]!, null, ct);
            if (deleted.Error is { Kind: not ApiErrorKind.NotFound } error)
            {
                throw new ApiErrorException(error);
            }
        }
    }

    /// <summary>Waits until a pod of the operator is ready.</summary>
    /// <param name="progress">Is called again and again meanwhile.</param>
    public async Task Start(Action<string> progress, CancellationToken ct)
    {
        if (!await new Poll(time, PollInterval, StartLimit).Until(IsReady, ct))
        {
            var selected = new ListRequest { Namespace = Kinds.SecretsNamespace, LabelSelector = "app.kubernetes.io/component=operator" };
            var pods = (await client.List(DynamicObject.Resource(Pod.Resource.Type), selected, ct)).Required();
            throw new InstallException(string.Join(
                "\n  ",
                [$"no pod of this version is ready after {StartLimit.TotalSeconds:0} s; the earlier ones keep running", .. PodFaults.Of(pods.All)]));
        }

        async Task<bool> IsReady()
        {
            progress("waiting for a ready pod of the operator");
            var deployment = await client.Get(DynamicObject.Resource(Deployments), Kinds.SecretsNamespace, Kinds.OperatorName, ct);
            return HasStarted(deployment.Required().Json);
        }
    }
}
