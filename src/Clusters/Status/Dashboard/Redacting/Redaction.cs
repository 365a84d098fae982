using Daytwo.AgentApi.Joining;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Status.Dashboard.Redacting;

/// <summary>
/// Makes objects that can be shown to anybody. It copies only fields that hold neither names nor addresses nor free text, so that a field
/// that is added later stays out by itself; whatever has a name gets a number instead.
/// </summary>
public static class Redaction
{
    private const string Hidden = "details are left out";

    public static PageInput Of(PageInput input)
    {
        var (objects, names) = (input.Objects, new Aliases(input.Objects));
        return new PageInput(
            "A cluster",
            new ClusterObjects
            {
                EtcdBackups = Each(objects.EtcdBackups, (backup, _) => RedactedBackups.Of(backup, names)),
                Hosts = Each(objects.Hosts, (host, _) => RedactedMachines.Of(host, names)),
                NodePools = Each(objects.NodePools, (pool, _) => RedactedMachines.Of(pool, names)),
                NodeUpgrades = Each(objects.NodeUpgrades, (upgrade, _) => RedactedChanges.Of(upgrade, names)),
                CertRotations = Each(objects.CertRotations, (rotation, _) => RedactedChanges.Of(rotation, names)),
                AdmissionRules = Each(objects.AdmissionRules, (rule, _) => RedactedRules.Of(rule, names)),
                Nodes = Each(objects.Nodes, (node, _) => RedactedSigns.Of(node, names)),
                NodeClaims = Each(objects.NodeClaims, (claim, _) => RedactedSigns.Of(claim, names)),
                HostTasks = Each(objects.HostTasks, (task, _) => RedactedSigns.Of(task, names)),
                Leases = Each(objects.Leases, (lease, _) => RedactedSigns.OfDaytwo(lease)),
                Heartbeats = Each(objects.Heartbeats, (lease, _) => RedactedSigns.OfAgent(lease, names)),
                Deployments = Each(objects.Deployments, (found, _) => found with { Metadata = Meta(found.Metadata, OperatorState.Name) }),
                DescribedEtcd = objects.DescribedEtcd?.Select(machine => new RecordedMachine(names.Of(machine.Name), "")).ToArray(),
                Expected = objects.Expected is { } all ? all with { Names = [.. all.Names.Select(name => names.Of(name))] } : null,
                IsAdopted = objects.IsAdopted,
                NotResumed = [.. objects.NotResumed.Select(name => names.Of(name))],
                UncheckedRoles = objects.UncheckedRoles is null ? null : $"Roles are shown as the machines report them; {Hidden}",
            },
            Each(input.Snapshots, (snapshot, number) => RedactedBackups.Of(snapshot, number, names)),
            input.Now)
        {
            Events = Each(input.Events, (seen, number) => RedactedEvents.Of(seen, number, names)),
        };
    }

    public static ObjectMeta Meta(ObjectMeta meta, string name) => new() { Name = name, CreationTimestamp = meta.CreationTimestamp };

    /// <summary>Keeps only whether there is a text.</summary>
    public static string? Text(string? text) => text is null ? null : Hidden;

    /// <summary>Reasons are words of this program; messages may quote anything.</summary>
    public static IReadOnlyList<Condition>? Conditions(IReadOnlyList<Condition>? conditions, bool isReasonShown = false) =>
        conditions?.Select(condition => new Condition
        {
            Type = condition.Type,
            Status = condition.Status,
            Reason = condition.Reason,
            LastTransitionTime = condition.LastTransitionTime,
            Message = isReasonShown ? Hidden : $"{condition.Reason}; {Hidden}",
        }).ToArray();

    private static Listed<T> Each<T>(Listed<T> objects, Func<T, int, T> redacted) where T : IObject => new(
        [.. objects.Items.OrderBy(item => item.Metadata.Name, StringComparer.Ordinal).Select((item, index) => redacted(item, index + 1))],
        objects.Refusal is { } refusal ? refusal with { Message = Hidden, Causes = [] } : null);
}
