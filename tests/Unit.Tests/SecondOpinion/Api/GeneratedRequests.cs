using System.Text.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using k8s;
using k8s.Models;
using static Daytwo.Unit.Tests.SecondOpinion.Api.Answers;
using OurJson = Daytwo.Kubernetes.Json.KubernetesJson;

namespace Daytwo.Unit.Tests.SecondOpinion.Api;

/// <summary>One request as each client sends it to a namespace.</summary>
internal sealed record ApiCall(string Name, Func<string, Task<string>> Ours, Func<string, Task<string>> Theirs);

/// <summary>Requests about a few ConfigMaps, so that they often meet. Some are invalid.</summary>
internal sealed class GeneratedRequests(ApiClients api, Random random, CancellationToken ct)
{
    private ICoreV1Operations Core => api.Theirs.CoreV1;

    public ApiCall Next()
    {
        var name = random.OneIn(15) ? "Not valid" : $"map.{random.Next(12)}";
        return random.OneOf<Func<string, ApiCall>>(Get, Create, Create, CreateDryRun, Replace, Apply, Apply, Patch, Delete)(name);
    }

    public string? LabelSelector() =>
        random.OneOf(null, null, "app", "!app", "app=a", "app!=b", "app in (a, b)", "app notin (a),example.com/tier", "example.com/tier=");

    public string? FieldSelector() => random.OneOf(null, null, $"metadata.name!=map.{random.Next(12)}");

    private ApiCall Get(string name) => new(
        "get",
        ns => Outcome(api.Ours.Get(ConfigMap.Resource, ns, name, ct), Content),
        ns => Outcome(Core.ReadNamespacedConfigMapAsync(name, ns, cancellationToken: ct), Content));

    private ApiCall Create(string name)
    {
        var (ours, theirs) = Body(name);
        return new(
            "create",
            ns => Outcome(api.Ours.Create(ConfigMap.Resource, ns, ours, OurJson.Default.ConfigMapWrite, ct), Content),
            ns => Outcome(Core.CreateNamespacedConfigMapAsync(theirs, ns, cancellationToken: ct), Content));
    }

    private ApiCall CreateDryRun(string name)
    {
        var (ours, theirs) = Body(name);
        return new(
            "dry run",
            ns => Outcome(api.Ours.CreateDryRun(ConfigMap.Resource, ns, ours, OurJson.Default.ConfigMapWrite, ct), Content),
            ns => Outcome(Core.CreateNamespacedConfigMapAsync(theirs, ns, dryRun: "All", cancellationToken: ct), Content));
    }

    private ApiCall Replace(string name)
    {
        var (ours, theirs) = Body(name, version: random.OneOf(null, null, "1"));
        return new(
            "replace",
            ns => Outcome(api.Ours.Replace(ConfigMap.Resource, ns, name, ours, OurJson.Default.ConfigMapWrite, ct), Content),
            ns => Outcome(Core.ReplaceNamespacedConfigMapAsync(theirs, name, ns, cancellationToken: ct), Content));
    }

    private ApiCall Apply(string name)
    {
        var (ours, theirs) = Body(name);
        var request = new ApplyRequest(random.OneOf("one", "two & ü=+"), Force: random.OneIn(2)) { DryRun = random.OneIn(5) };
        var patch = new V1Patch(theirs, V1Patch.PatchType.ApplyPatch);
        var dryRun = request.DryRun ? "All" : null;
        return new(
            "apply",
            ns => Outcome(api.Ours.Apply(ConfigMap.Resource, ns, name, ours, OurJson.Default.ConfigMapWrite, request, ct), Content),
            ns => Outcome(
                Core.PatchNamespacedConfigMapAsync(
                    patch, name, ns, dryRun, request.FieldManager, force: request.Force, cancellationToken: ct),
                Content));
    }

    private ApiCall Patch(string name)
    {
        var (path, value) = (random.OneOf("/data/a", "/metadata/annotations/example.com~1note"), Text());
        var (op, ours) = random.OneOf(
            ("add", JsonPatchOperation.Add(path, value)),
            ("replace", JsonPatchOperation.Replace(path, value)),
            ("test", JsonPatchOperation.Test(path, value)),
            ("remove", JsonPatchOperation.Remove(path)));
        var theirs = new V1Patch(JsonSerializer.Serialize(new[] { new { op, path, value } }), V1Patch.PatchType.JsonPatch);
        return new(
            "patch",
            ns => Outcome(api.Ours.JsonPatch(ConfigMap.Resource, ns, name, [ours], null, ct), Content),
            ns => Outcome(Core.PatchNamespacedConfigMapAsync(theirs, name, ns, cancellationToken: ct), Content));
    }

    private ApiCall Delete(string name)
    {
        var policy = random.OneOf(Enum.GetValues<PropagationPolicy>());
        var precondition = random.OneIn(5) ? new Precondition("another") : null;
        var options = new V1DeleteOptions
        {
            PropagationPolicy = policy == PropagationPolicy.Unset ? null : $"{policy}",
            Preconditions = precondition is null ? null : new V1Preconditions { Uid = precondition.Uid },
        };
        return new(
            "delete",
            ns => Outcome(api.Ours.Delete(ConfigMap.Resource.Type, ns, name, precondition, policy, ct), outcome => $"{outcome}"),
            ns => Outcome(
                Core.DeleteNamespacedConfigMapAsync(name, ns, options, cancellationToken: ct),
                status => status.Status == "Success" ? "Deleted" : "Terminating"));
    }

    private (ConfigMapWrite Ours, V1ConfigMap Theirs) Body(string name, string? version = null)
    {
        var labels = Map(["app", "example.com/tier"], () => random.OneOf("", "a", "b"));
        var annotations = Map(["note", "example.com/note"], Text);
        var data = Map(["a", "B.txt", "_c"], Text);
        var ours = new ObjectMetaWrite { Name = name, ResourceVersion = version, Labels = labels, Annotations = annotations };
        var theirs = new V1ObjectMeta { Name = name, ResourceVersion = version, Labels = labels, Annotations = annotations };
        return (new(ours, data), new() { ApiVersion = "v1", Kind = "ConfigMap", Metadata = theirs, Data = data });
    }

    private Dictionary<string, string> Map(string[] keys, Func<string> value) =>
        keys.Where(_ => !random.OneIn(3)).ToDictionary(key => key, _ => value());

    private string Text()
    {
        if (random.OneIn(30))
        {
            return new string('é', 20_000);
        }

        // No emoji: the official client escapes it as a surrogate pair, which the API refuses in an apply.
        return random.OneIn(30)
            ? "\uFFFD"
            : string.Concat(random.UpTo(4, () => random.OneOf("a", "\"", "\\", "\n", "}{", "<&>", "日本", "\0", "\u2028", "null", " ")));
    }
}
