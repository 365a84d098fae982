using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The step of each machine that is at work, as the stages give it in one decision. A machine without a step is done.</summary>
public sealed class MachineWork(UpgradeSeen seen, UpgradeFailure? failure, DateTimeOffset wall)
{
    private const int MostAttempts = 2;

    private readonly OrderedDictionary<string, (UpgradingHost Entry, WorkerStep Step)> _steps = new(StringComparer.Ordinal);
    private readonly List<UpgradingHost> _betweenTasks = [.. BetweenTasks(seen)];

    /// <summary>What stops the upgrade; null when nothing does.</summary>
    public UpgradeFailure? Failure { get; private set; } = failure;

    public IReadOnlyCollection<string> Names => _steps.Keys;

    public IEnumerable<UpgradingHost> Entries => _steps.Values.Select(machine => machine.Entry);

    public IEnumerable<MachineEffect> Effects => _steps.Values.Select(machine => machine.Step.Effect).OfType<MachineEffect>();

    public DateTimeOffset? WakeAt => _steps.Values.Min(machine => machine.Step.WakeAt);

    /// <summary>The machines that were at work at the last decision, and have neither a task nor a step yet.</summary>
    public IEnumerable<UpgradingHost> Idle => _betweenTasks.Where(host => !Has(host.Name));

    /// <summary>What is known of a machine; a new entry when it begins.</summary>
    public static UpgradingHost Entry(NodeUpgradeStatus status, string name, DateTimeOffset wall) =>
        status.Working?.FirstOrDefault(host => host.Name == name) ?? new UpgradingHost { Name = name, StartedAt = ApiTime.Of(wall) };

    public bool Has(string name) => _steps.ContainsKey(name);

    public void Take(string name, WorkerStep step) => Take(Entry(seen.Upgrade.Status, name, wall), step);

    /// <summary>Replaces a step that the machine has already.</summary>
    public void Take(UpgradingHost entry, WorkerStep step)
    {
        var boot = entry.BootID ?? seen.HostNamed(entry.Name)?.Status.BootID;
        _steps[entry.Name] = (entry with { Message = step.Message, BootID = boot }, step);
    }

    /// <summary>Keeps idle machines at work for a time after their last task, so that the next one does not begin yet.</summary>
    public void Pause(Func<UpgradingHost, TimeSpan> length)
    {
        foreach (var host in Idle)
        {
            var end = host.UpdatedAt + length(host);
            if (end > wall)
            {
                Take(host, new WorkerStep(null, host.Message ?? "", end));
            }
        }
    }

    /// <summary>Waits no longer for a machine.</summary>
    public void Release(string name)
    {
        _steps.Remove(name);
        _betweenTasks.RemoveAll(host => host.Name == name);
    }

    /// <summary>The first failure stands.</summary>
    public void Fail(string name, string message) => Failure ??= seen.Failure(name, message);

    /// <summary>A report may have been under way; but a program that never reports the release would be upgraded forever.</summary>
    public void LimitAttempts(UpgradingHost host, Outdated part)
    {
        if (host.Done!.Count(unit => unit == Outdated.UnitOf(part.Order)) >= MostAttempts)
        {
            Fail(host.Name, $"{part.Program} was upgraded to v{part.Target}, and still reports v{part.Running}");
        }
    }

    private static IEnumerable<UpgradingHost> BetweenTasks(UpgradeSeen seen) => (seen.Upgrade.Status.Working ?? [])
        .ExceptBy(seen.Tasks.Select(task => task.Metadata.Name), host => host.Name)
        .Where(host => !TaskFollower.IsReplaced(host.Name, host.StartedAt, seen.Hosts));
}
