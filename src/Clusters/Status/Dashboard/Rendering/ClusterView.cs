using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Health;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>A cluster at one moment. What several pages need is worked out once.</summary>
public sealed class ClusterView(PageInput input)
{
    public PageInput Input => input;

    public ClusterObjects Objects => input.Objects;

    public DateTimeOffset Now => input.Now;

    public StatusReport Report { get; init; } = StatusReport.Of(input.Objects, input.Now);

    public IReadOnlyList<MachineHealth> Machines => field ??= Objects.Assess(Now).Machines;

    public IReadOnlyList<CertificateRow> Certificates => field ??= CertificateRow.Of(Objects.Hosts.Items);

    /// <summary>The newest first.</summary>
    public IReadOnlyList<ClusterEvent> Events => field ??=
    [
        .. input.Events.Items.Where(happened => happened.IsShown())
            .OrderByDescending(happened => happened.LastSeen())
            .ThenBy(happened => happened.Metadata.Name, StringComparer.Ordinal),
    ];

    /// <summary>Of all pages.</summary>
    public HashSet<string> Addresses => field ??= [.. Topic.All.SelectMany(topic => topic.Addresses(Objects))];

    private ILookup<string?, Concern> Concerns => field ??= Report.Concerns.ToLookup(found => Topic.AddressOf(found.Kind, found.Name));

    public IEnumerable<Concern> ConcernsOf(string kind, string name) => Concerns[Topic.AddressOf(kind, name)];

    public bool NeedsAttention(string kind, string name) => ConcernsOf(kind, name).Any();

    public Node? NodeOf(string machine) => Objects.Nodes.Items.FirstOrDefault(node => node.Metadata.Name == machine);

    /// <summary>From the cluster's description, or else from the Node.</summary>
    public string? IpAddressOf(string machine) => Objects.Description?.Machine(machine)?.Address
        ?? NodeOf(machine)?.Status?.Addresses?.FirstOrDefault(address => address.Type == "InternalIP")?.Address;

    /// <summary>A link to the page of an object; plain text when it has none.</summary>
    public Html Link(string? kind, string? name, string? text = null) =>
        Topic.AddressOf(kind, name) is { } address && Addresses.Contains(address)
            ? Html.From($"<a href=\"#/{address}\">{text ?? name}</a>")
            : Html.From($"{text ?? name}");

    public Html MachineLink(string? name) => Link(nameof(Host), name);
}
