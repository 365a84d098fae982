using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>Whether the operator runs, and what it is doing.</summary>
internal static class OperatorPage
{
    private const string Kubectl = $"kubectl -n {Kinds.SecretsNamespace}";

    public static Html Of(ClusterView view)
    {
        var (state, lease) = (view.Report.Operator, view.Objects.Lease(OperatorState.Name));
        var facts = Parts.Facts(
            ("State", State(state)),
            ("Leader", state.Leader),
            ("Elected", Show.Relative(lease?.AcquireTime)),
            ("Lease renewed", Show.Relative(lease?.RenewTime)),
            ("Leader changes", Show.Number(lease?.LeaseTransitions)),
            ("Deployment", Replicas(view)),
            ("Agents", Show.List(view.Machines.Select(machine => machine.Host!.Status.AgentVersion).Distinct())));
        var html = Html.From($"<article id=\"about\">{facts}</article>")
            .Append(Parts.Unread(view.Objects.Leases, "its Lease"))
            .Append(Parts.Unread(view.Objects.Deployments, "its Deployment"));
        if (lease is null && view.Objects.Leases is { Refusal: null, IsRead: true })
        {
            html.Append(Parts.Calm("No Lease of an operator was found. One that runs with --leader-elect=false has none."));
        }

        return html
            .Section("work", "Operations", Work(view) ?? Parts.Empty("No long operation is known to be under way."))
            .Section("tasks", "Tasks of agents", Parts.Unread(view.Objects.HostTasks, "tasks") ?? Tasks(view))
            .Commands(("List its pods", $"{Kubectl} get pods -o wide"), ("Read its log", $"{Kubectl} logs deployment/{OperatorState.Name} --all-pods"));
    }

    public static string State(OperatorState state) => state.State switch
    {
        OperatorPresence.Running => "Running",
        OperatorPresence.Absent => "Down",
        _ => "Unknown",
    };

    public static string? Replicas(ClusterView view) => view.Objects.Deployments.Items is [{ Spec.Replicas: { } wanted } deployment]
        ? $"{deployment.Status?.ReadyReplicas ?? 0} of {Human.Count(wanted, "replica")} ready"
        : null;

    private static Html? Work(ClusterView view)
    {
        var table = new Table("work", "Operation", "State", "Detail");
        foreach (var work in view.Report.UnderWay)
        {
            table.Row(false, work.Name, work.Running ? Show.Busy("Under way") : Show.Neutral("Waiting"), work.Detail);
        }

        return table.ToHtml();
    }

    private static Html? Tasks(ClusterView view)
    {
        var table = new Table("tasks", "Machine", "State", "Created", "Message");
        foreach (var task in view.Objects.HostTasks.Items.OrderBy(task => task.Metadata.Name, StringComparer.Ordinal))
        {
            var created = Show.Relative(task.Metadata.CreationTimestamp);
            table.Row(false, view.MachineLink(task.Metadata.Name), task.Status.State?.ToString() ?? "Waiting", created, task.Status.Message);
        }

        return table.ToHtml();
    }
}
