using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.AgentApi;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.AddOns;

/// <summary>Gives the image of CoreDNS another tag, and rolls it back unless all pods become ready with it.</summary>
/// <remarks>A machine does this, because the right to change a Deployment in kube-system would give the operator root on workers.</remarks>
internal sealed partial class CoreDnsUpgrade(Machine machine)
{
    private const string Deployment = "/apis/apps/v1/namespaces/kube-system/deployments/coredns";

    /// <summary>Written together with the new image, so that an interrupted upgrade knows the way back.</summary>
    private const string FormerImage = "daytwo.dev/former-image";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    public async Task Run(string release, CancellationToken ct)
    {
        var setup = await ApiServerSetup.Read(machine, ct);
        await setup.AwaitServer(machine, ct);
        using var api = new LocalApi(machine, setup, LocalApi.UpgradeUser);
        var found = await Read(api, ct);
        if (found["metadata"]!["managedFields"]?.AsArray().Any(owner => (string?)owner!["manager"] == "daytwo-bootstrap") != true)
        {
            throw new HostException("Daytwo has not installed this CoreDNS: upgrade it as it was installed, and leave out spec.coreDNS");
        }

        // 'kubectl rollout undo' brings old annotations back, so an image that works comes first.
        var noted = IsRolledOut(found) ? null : (string?)found["metadata"]!["annotations"]?[FormerImage];
        var former = noted ?? Image(found);
        var wanted = WithTag(former, release);
        await SetImage(api, wanted, former, ct);
        var poll = new Poll(machine.Time, TimeSpan.FromSeconds(2), Limit);
        found = await poll.Until(() => Read(api, ct), now => IsRolledOut(now) || Image(now) != wanted, ct);
        if (Image(found) != wanted)
        {
            await SetImage(api, Image(found), former: null, ct);
            throw new HostException($"somebody else has changed the image of CoreDNS from {wanted} to {Image(found)}, and that stays");
        }

        var isReady = IsRolledOut(found);
        await SetImage(api, isReady ? wanted : former, former: null, ct);
        if (!isReady)
        {
            throw new HostException(
                $"the pods of CoreDNS were not ready with {wanted} within {Limit.TotalMinutes:0} minutes, so it is rolled back to {former}; "
                + "'kubectl -n kube-system get events' shows why");
        }
    }

    internal static string WithTag(string image, string release)
    {
        if (image.Contains('@', StringComparison.Ordinal))
        {
            throw new HostException($"the image of CoreDNS is pinned by a digest ({image}): change it with 'kubectl set image'");
        }

        // Docker Hub has these tags without the v.
        var tag = Tag().Match(image).Value;
        return $"{image[..^tag.Length]}:{(tag is [_, ..] && Version.TryParse(tag[1..], out _) ? release[1..] : release)}";
    }

    private static bool IsRolledOut(JsonNode deployment)
    {
        var (status, replicas) = (deployment["status"], (long?)deployment["spec"]!["replicas"]);
        string[] counts = ["replicas", "updatedReplicas", "availableReplicas"];
        return (long?)status?["observedGeneration"] == (long?)deployment["metadata"]!["generation"]
            && counts.All(count => (long?)status?[count] == replicas);
    }

    private static string Image(JsonNode deployment) => (string)Container(deployment)["image"]!;

    private static JsonNode Container(JsonNode deployment) =>
        deployment["spec"]!["template"]!["spec"]!["containers"]!.AsArray().FirstOrDefault(one => (string?)one!["name"] == "coredns")
        ?? throw new HostException("the Deployment kube-system/coredns has no container coredns: upgrade it yourself");

    private static async Task<JsonNode> Read(LocalApi api, CancellationToken ct) => JsonNode.Parse(await api.Get(Deployment, ct))!;

    private static async Task SetImage(LocalApi api, string image, string? former, CancellationToken ct)
    {
        var deployment = await Read(api, ct);
        Container(deployment)["image"] = image;
        var patch = new JsonObject
        {
            ["metadata"] = new JsonObject { ["annotations"] = new JsonObject { [FormerImage] = former } },
            ["spec"] = new JsonObject { ["template"] = deployment["spec"]!["template"]!.DeepClone() },
        };
        await api.Patch(Deployment, patch.ToJsonString(), ct);
    }

    [GeneratedRegex(@":[^/:]+\z")]
    private static partial Regex Tag();
}
