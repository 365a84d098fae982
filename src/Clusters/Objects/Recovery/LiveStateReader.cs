using System.Net;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>Asks a cluster what a recovery must know of it.</summary>
public sealed class LiveStateReader(KubernetesClient client)
{
    private static readonly ResourceType Services = new("", "v1", "services", "Service", Namespaced: true);
    private static readonly ResourceType Ranges = new("networking.k8s.io", "v1", "servicecidrs", "ServiceCIDR", Namespaced: false);

    /// <exception cref="ApiErrorException">The API refuses to say.</exception>
    public async Task<LiveState> Read(RecoveryRequest request, CancellationToken ct)
    {
        var lookup = new LiveLookup(client);
        var catalog = WithRecoveredKinds(await lookup.Catalog(ct), request);
        var state = new LiveState(catalog, new Dictionary<ObjectKey, ObjectMeta>(), await Volumes(lookup, request, ct));
        var found = await lookup.FindNeeded(Wanted(state, request), ct);
        await AddRecordsOfHelm(lookup, request, found, ct);
        state = state with
        {
            Objects = found.ToDictionary(one => one.Key, one => one.Value.Metadata),
            Contents = found.ToDictionary(one => one.Key, one => one.Value.Json),
            Unread = lookup.Unread.ToDictionary(one => one.Key, one => one.Value.Message),
            AbsentReferences = await AbsentReferences(request, ct),
        };
        if (request.Objects.Any(saved => saved.Key is { Group: "", Plural: "services" }))
        {
            state = await WithServices(lookup, state, ct);
        }

        var hasClaimWithoutClass = OfKind(request, "", "PersistentVolumeClaim").Any(claim => ClaimedVolume.ClassOf(claim) is null);
        return request.Into is not null || hasClaimWithoutClass ? await WithStorage(lookup, state, ct) : state;
    }

    /// <summary>A release may have other revisions now than the backup has.</summary>
    private static async Task AddRecordsOfHelm(
        LiveLookup lookup, RecoveryRequest request, Dictionary<ObjectKey, DynamicObject> found, CancellationToken ct)
    {
        var records = request.Objects.Select(saved => saved.Key).Where(key => HelmRelease.OfRecord(key) is not null);
        foreach (var (plural, ns) in records.Select(key => (key.Plural, key.Namespace)).Distinct())
        {
            var type = new ResourceType("", "v1", plural, plural == "secrets" ? "Secret" : "ConfigMap", Namespaced: true);
            foreach (var record in await lookup.List(type, ns, ct, labels: "owner=helm") ?? [])
            {
                found.TryAdd(ObjectKey.Of(type, ns, record.Metadata.Name), record);
            }
        }
    }

    /// <summary>What the user may not read is not known to be absent.</summary>
    private async Task<HashSet<ObjectKey>> AbsentReferences(RecoveryRequest request, CancellationToken ct)
    {
        var named = request.Objects.Select(saved => saved.Json).OfType<JsonObject>().SelectMany(ClusterReference.In);
        var absent = new HashSet<ObjectKey>();
        foreach (var reference in named.ExceptBy(request.Objects.Select(saved => saved.Key), reference => reference.Key))
        {
            var answer = await client.Get(DynamicObject.Resource(reference.Type), null, reference.Name, ct);
            if (answer.Error is { Kind: ApiErrorKind.NotFound })
            {
                absent.Add(reference.Key);
            }
        }

        return absent;
    }

    private static IEnumerable<JsonObject> OfKind(RecoveryRequest request, string group, string kind) =>
        request.Objects.Select(saved => saved.Json).OfType<JsonObject>().Where(json => json.Kind() == (group, kind));

    /// <summary>Definitions are created before their objects.</summary>
    private static ResourceCatalog WithRecoveredKinds(ResourceCatalog served, RecoveryRequest request)
    {
        JsonObject[] definitions = [.. OfKind(request, "apiextensions.k8s.io", "CustomResourceDefinition")];
        if (definitions.Length == 0)
        {
            return served;
        }

        var coming = new OfflineApi(definitions).Catalog.Resources
            .Where(resource => !SavedCluster.IsBuiltIn(ObjectKey.Of(resource.Type, null, "")))
            .Where(resource => !served.Resources.Any(other => ObjectKey.Of(other.Type, null, "").IsOf(resource.Type)));
        return served with { Resources = [.. served.Resources, .. coming] };
    }

    /// <summary>The places of the objects and of their owners. What is never recovered needs no right to read it.</summary>
    private static IEnumerable<(ObjectKey Key, string ApiVersion)> Wanted(LiveState state, RecoveryRequest request)
    {
        var leftOut = LeftOut.Among(request.Objects);
        foreach (var saved in request.Objects.Where(saved => leftOut.Keeps(saved) || MayMatter(saved.Json!)))
        {
            var key = RecoveryPlanner.Target(saved.Key, request.Into);
            yield return (key, saved.Json.Text("apiVersion"));
            foreach (var owner in saved.Json.Map("metadata").Items("ownerReferences"))
            {
                // An owner that is recovered itself is read in its own turn, in the version that it was saved in.
                if (state.KeyOf(owner, key.Namespace) is { } place && !leftOut.Keeps(owner.Text("uid")))
                {
                    yield return (place, owner.Text("apiVersion"));
                }
            }
        }

        // A rollout may need it, or it may have outlived its Job.
        bool MayMatter(JsonObject json) => leftOut.Keeps(json.Controller().Text("uid"))
            && (json.Kind().Group == "apps" || json.Controller().Text("kind") is "StatefulSet" or "Job");
    }

    /// <summary>Those that the claims had, as they are now or as the recovery creates them.</summary>
    private static async Task<Dictionary<string, JsonObject>> Volumes(LiveLookup lookup, RecoveryRequest request, CancellationToken ct)
    {
        var names = OfKind(request, "", "PersistentVolumeClaim").Select(claim => claim.Map("spec").Text("volumeName")).Except([""]);
        var keys = names.Select(name => (ObjectKey.Of(PersistentVolume.Resource.Type, null, name), "v1"));
        var volumes = (await lookup.FindNeeded(keys, ct)).ToDictionary(found => found.Key.Name, found => found.Value.Json);
        foreach (var draft in OfKind(request, "", "PersistentVolume").Select(volume => new ObjectDraft(volume)))
        {
            FormerLife.End(draft);
            volumes.TryAdd(draft.Metadata.Text("name"), draft.Body);
        }

        return volumes;
    }

    /// <summary>A user who may not read these learns of a taken address when the API refuses it.</summary>
    private static async Task<LiveState> WithServices(LiveLookup lookup, LiveState state, CancellationToken ct)
    {
        var (services, ranges) = (await lookup.List(Services, null, ct) ?? [], await lookup.List(Ranges, null, ct) ?? []);
        return state with
        {
            ClusterIps = services.SelectMany(service => ServiceAddresses.Addresses(service.Json)).ToHashSet(),
            BalancerIps = services.SelectMany(service => SavedStatus.BalancerIps(service.Json)).ToHashSet(),
            NodePorts = services.SelectMany(service => ServiceAddresses.NodePorts(service.Json)).ToHashSet(),
            ServiceRanges = [.. ranges.SelectMany(range => range.Json.Map("spec").Texts("cidrs")).Select(IPNetwork.Parse)],
        };
    }

    /// <summary>Where the user may not read these, no class is known to make only new volumes.</summary>
    private static async Task<LiveState> WithStorage(LiveLookup lookup, LiveState state, CancellationToken ct)
    {
        if (await lookup.List(ClusterReference.StorageClasses, null, ct) is not { } classes
            || await lookup.List(PersistentVolume.Resource.Type, null, ct) is not { } all)
        {
            return state;
        }

        var withFreeVolumes = all.Select(volume => volume.Json.Map("spec"))
            .Where(spec => spec.Map("claimRef") is null)
            .Select(spec => spec.Text("storageClassName"));
        var provisioning = classes.Where(one => one.Json.Text("provisioner") != "kubernetes.io/no-provisioner");
        return state with
        {
            ClassesOfNewVolumes = provisioning.Select(one => one.Metadata.Name).Except(withFreeVolumes).ToHashSet(),
            DefaultClass = classes
                .Where(one => one.Metadata.Annotations?.GetValueOrDefault("storageclass.kubernetes.io/is-default-class") == "true")
                .MaxBy(one => one.Metadata.CreationTimestamp)?.Metadata.Name,
        };
    }
}
