using Daytwo.AgentApi.Tasks;
using Daytwo.Crds;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Microsoft.Extensions.Logging;

namespace Daytwo.Operator.Hosts;

/// <summary>
/// Gives up the operator's tasks that a worker or the load balancer does not finish. Such a task would keep a rotation from all other
/// machines, and that of the load balancer would keep the control plane's Lease.
/// </summary>
/// <remarks>A machine of the control plane has no limit: the next one must not stop while it may still be down.</remarks>
internal sealed partial class OverdueTasks(KubernetesClient client, Informer<HostTask> tasks, HostReader hosts, RuntimeServices services)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMinutes(1);
    private static readonly ApplyRequest Apply = new("daytwo-operator", Force: true);

    /// <summary>Only these kinds order tasks outside the control plane. A person's own task holds up no other machine.</summary>
    private static readonly string[] OwnerLabels = [Operations.RotationLabel, Operations.UpgradeLabel, Operations.RepairLabel];

    private readonly ILogger _logger = services.Loggers.CreateLogger("Daytwo.Hosts");

    /// <summary>By the UID of a task: when its machine was last seen paused. Its time limit begins after that.</summary>
    private Dictionary<string, DateTimeOffset> _pausedAt = [];

    /// <summary>The UIDs of tasks whose machine had no Host at the last look. One that was only deleted is back within seconds.</summary>
    private HashSet<string> _orphans = [];

    /// <summary>The UIDs of restarts that had finished at the last look. A command that still runs has read its result since.</summary>
    private HashSet<string> _finished = [];

    /// <summary>Looks again and again until cancelled.</summary>
    public async Task Run(CancellationToken ct)
    {
        await tasks.WaitForSync(ct);
        while (true)
        {
            try
            {
                await Look(ct);
            }
            catch (Exception e) when (e is ApiErrorException or ApiUnreachableException or ApiProtocolException)
            {
                NotAbandoned(_logger, e.Message);
            }

            await Task.Delay(PollInterval, services.Time, ct);
        }
    }

    /// <summary>Abandons the tasks that are overdue now.</summary>
    public async Task Look(CancellationToken ct)
    {
        await DeleteLeftovers(ct);
        var open = tasks.Store.List().Where(IsOpen).ToArray();
        if (open.Length == 0)
        {
            return;
        }

        var now = services.Time.GetUtcNow();
        var all = (await hosts.Read(ct)).All;
        await AbandonOrphans(open, all, ct);
        var outside = all.Where(HostFilter.IsOutsideControlPlane).ToDictionary(host => host.Metadata.Name);
        _pausedAt = _pausedAt.IntersectBy(open.Select(task => task.Metadata.Uid), paused => paused.Key).ToDictionary();
        foreach (var task in open.Where(task => IsOrdered(task) && outside.ContainsKey(task.Metadata.Name)))
        {
            if (outside[task.Metadata.Name].Spec.Paused)
            {
                _pausedAt[task.Metadata.Uid] = now;
            }

            var since = _pausedAt.TryGetValue(task.Metadata.Uid, out var paused) ? paused : task.Metadata.CreationTimestamp;
            if (since + TaskKind.OfAny(task.Spec).TimeLimit <= now)
            {
                await Abandon(task.Metadata, "true", ct);
            }
        }
    }

    private static bool IsOrdered(HostTask task) => OwnerLabels.Any(label => task.Metadata.Labels?.ContainsKey(label) == true);

    /// <summary>The finished task of a command is a leftover, and may just have been deleted.</summary>
    private static bool IsOpen(HostTask task) =>
        IsOrdered(task) ? !TaskFollower.IsAbandoned(task) : TaskFollower.IsOfCommand(task) && !TaskFollower.HasResult(task);

    /// <summary>A machine has one task at a time, so one that an interrupted command has left would keep all renewals from it.</summary>
    private async Task DeleteLeftovers(CancellationToken ct)
    {
        var finished = tasks.Store.List().Where(TaskFollower.IsLeftByCommand).Select(task => task.Metadata).ToArray();
        foreach (var task in finished.Where(task => _finished.Contains(task.Uid)))
        {
            (await client.Delete(Kinds.HostTasks.Type, null, task.Name, new Precondition(task.Uid, null), ct)).Required();
        }

        _finished = [.. finished.Select(task => task.Uid)];
    }

    /// <summary>The machine of a node pool may be terminated in the middle of its task.</summary>
    private async Task AbandonOrphans(HostTask[] open, IReadOnlyList<Host> all, CancellationToken ct)
    {
        var orphans = open.Select(task => task.Metadata).ExceptBy(all.Select(host => host.Metadata.Name), task => task.Name).ToArray();
        foreach (var task in orphans.Where(task => _orphans.Contains(task.Uid)))
        {
            await Abandon(task, TaskFollower.Removed, ct);
        }

        _orphans = [.. orphans.Select(task => task.Uid)];
    }

    private async Task Abandon(ObjectMeta task, string why, CancellationToken ct)
    {
        var marks = new Dictionary<string, string> { [TaskFollower.AbandonedAnnotation] = why };
        var write = new HostTaskWrite { Metadata = new ObjectMetaWrite { Name = task.Name, Uid = task.Uid, Annotations = marks } };
        (await client.Apply(Kinds.HostTasks, null, task.Name, write, CrdsJson.Default.HostTaskWrite, Apply, ct)).Required();
    }

    [LoggerMessage(LogLevel.Warning, "Tasks that do not end may hold up other machines: {Fault}")]
    private static partial void NotAbandoned(ILogger logger, string fault);
}
