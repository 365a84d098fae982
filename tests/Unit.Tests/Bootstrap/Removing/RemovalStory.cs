using System.Text;
using System.Text.Json.Nodes;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Removing;
using Daytwo.Bootstrap.Spec;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Removing;

/// <summary>A cluster that can do without any one machine, until a test changes something.</summary>
public abstract class RemovalStory
{
    private protected const string FromApi = "PATCH configmaps, DELETE nodes, DELETE hosts, PATCH hosttasks, DELETE hosttasks";

    private protected static readonly HostRemovalOptions Gone = new() { Gone = true };

    private readonly List<string> _changes = [];

    protected RemovalStory()
    {
        Api = new CannedApi(request => Intercept(Describe(request)) ?? Answer(request));
        Machines = new ScriptedMachines(Clock);
        Machines.On(Verbs.Remove, (name, _) => Note($"wipe {name}"));
        Machines.On(Verbs.RemoveMember, (name, member) => Note($"{name} removes {member}"));
        Machines.On(Verbs.ReadMember, (name, _) => new MemberFacts(name, "Follower", 1, null));
        Machines.On(Verbs.ListMembers, (_, _) => [.. Spec.Controllers.Select(machine => $"https://{machine.Address}:2380")]);
    }

    private protected HurriedClock Clock { get; } = new();

    private protected ScriptedMachines Machines { get; }

    private protected CannedApi Api { get; }

    private protected ClusterSpec Spec { get; set; } = SpecReader.Read(SpecSample.Text, "the sample");

    /// <summary>The kinds that have an object under any name, each with further fields of its metadata.</summary>
    private protected Dictionary<string, string> Objects { get; } =
        new() { ["namespaces"] = "", ["nodes"] = "", ["hosts"] = "", ["hosttasks"] = "" };

    /// <summary>The pod on the machine; empty for none.</summary>
    private protected string Pod { get; set; } = "";

    /// <summary>A right that the login lacks, such as <c>delete nodes</c>.</summary>
    private protected string? Denied { get; set; }

    /// <summary>Gets a request such as <c>DELETE nodes</c>, and may answer it in place of the API.</summary>
    private protected Func<string, (int, string)?> Intercept { get; set; } = _ => null;

    private protected List<string> Progress { get; } = [];

    private protected string Changes => string.Join(", ", _changes);

    private protected static async Task Refused(string value, Func<Task> command) =>
        Assert.Contains(value, (await Assert.ThrowsAsync<BootstrapException>(command)).Message, StringComparison.Ordinal);

    private protected Task Remove(
        string name,
        HostRemovalOptions? options = null,
        bool apiMayBeDown = false,
        bool hasSuccessor = false,
        bool destroysDisk = false,
        ApiRight[]? later = null,
        Action? beforeStep = null) =>
        new HostRemoval(Spec, Machines.Open, new KubernetesClient(Api), Clock, (_, what) => Progress.Add(what))
        {
            ApiMayBeDown = apiMayBeDown,
            HasSuccessor = hasSuccessor,
            DestroysDisk = destroysDisk,
            LaterRights = later ?? [],
            BeforeStep = beforeStep ?? (() => { }),
        }.Run(name, options ?? new(), default);

    private protected bool Note(string change)
    {
        _changes.Add(change);
        return true;
    }

    private static string Describe(ApiRequest request)
    {
        var path = request.Path.Split('?')[0].Split('/');
        var isNamed = path[^2] is "namespaces" or "nodes" or "hosts" or "hosttasks" or "configmaps";
        return $"{request.Method} {path[isNamed ? ^2 : ^1]}";
    }

    private (int, string) Answer(ApiRequest request)
    {
        var asked = Describe(request);
        var kind = asked.Split(' ')[1];
        var more = Objects.GetValueOrDefault(kind);
        var found = $$"""{"metadata":{"name":"it","uid":"uid-of-{{kind}}"{{more}} },"spec":{"unschedulable":true} }""";
        switch (asked.Split(' '))
        {
            case ["POST", "selfsubjectaccessreviews"]:
                var right = JsonNode.Parse(Encoding.UTF8.GetString(request.Body.Span))!["spec"]!["resourceAttributes"]!;
                var isAllowed = Denied is null || ($"{right["verb"]}" != "*" && $"{right["verb"]} {right["resource"]}" != Denied);
                return (201, new JsonObject { ["status"] = new JsonObject { ["allowed"] = isAllowed } }.ToJsonString());
            case ["GET", "pods" or "persistentvolumes" or "readyz"]:
                return (200, $$"""{"metadata":{},"items":[{{(kind == "pods" ? Pod : "")}}]}""");
            case ["GET", _]:
                return Objects.ContainsKey(kind) ? (200, found) : CannedApi.Refusal(404, "NotFound");
            case ["POST", "eviction"]:
                Pod = "";
                break;
            case ["DELETE", _] when Objects[kind].Length == 0:
                Objects.Remove(kind);
                break;
        }

        Note(asked);
        return (200, found);
    }
}
