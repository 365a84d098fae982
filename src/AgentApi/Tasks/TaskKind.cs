using Daytwo.Crds.Hosts;

namespace Daytwo.AgentApi.Tasks;

/// <summary>What the agent and the operator must know of a task, apart from how it is done.</summary>
/// <param name="Description">What the agent reports while the task runs.</param>
/// <param name="TimeLimit">After it, the operator gives up the task of a worker or a load balancer.</param>
public sealed record TaskKind(string Description, TaskLock Lock, TaskEvents Events, TimeSpan TimeLimit)
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    /// <summary>Whether an agent takes the task up again after a crash. It does not if the task may have caused the crash.</summary>
    public bool IsResumed { get; private init; } = true;

    /// <summary>The table of all kinds. A new one also needs its procedure in the agent's TaskEffects.</summary>
    /// <returns>Null for a task of a later release.</returns>
    public static TaskKind? Of(HostTaskSpec spec) => spec switch
    {
        { Restart.Unit: var unit } =>
            new($"restart {unit}", new TaskLock(unit), new("Restart" + Word(unit), "ServiceRestarted", "RestartFailed"), Hour),
        { Swap.Unit: var unit } => new($"start {unit} with other binaries", new TaskLock(unit), Upgraded(Word(unit)), Hour),
        { Upgrade: { Unit: var unit } to } => new($"upgrade {unit} to {to.Version}", new TaskLock(unit), Upgraded(Word(unit)), Hour),
        { Plugins.Version: var to } => new($"upgrade CNI plugins to {to}", TaskLock.Machine, Upgraded("Plugins"), Hour),
        { CoreDNS: { } to } => new($"upgrade CoreDNS to {to}", TaskLock.Machine, Upgraded("CoreDNS"), Hour),
        { Renew.Certificates: var paths } =>
            new("renew " + string.Join(", ", paths), TaskLock.Machine, new("Renew", "CertificatesRenewed", "RenewalFailed"), Hour),
        { Authority: { Name: var name, Step: var step } } =>
            new($"replace a CA ({name}): {step}", TaskLock.Machine, new($"{name}{step}", "AuthorityChanged", "AuthorityFailed"), Hour),
        { Key: { Name: var name, Step: var step } } =>
            new($"replace the {name} key: {step}", TaskLock.Machine, new($"{name}{step}", "KeyChanged", "KeyChangeFailed"), Hour),
        { Drill.Snapshot: var snapshot } =>
            new($"restore {snapshot} next to the cluster", TaskLock.Machine, new("Drill", "DrillSucceeded", "DrillFailed"), Hour)
            {
                IsResumed = false,
            },
        { Rehearse: { Version: var to, Source.Snapshot: var snapshot } } =>
            new($"rehearse {to} on {snapshot}", TaskLock.Machine, new("Rehearse", "UpgradeRehearsed", "RehearsalFailed"), Hour)
            {
                IsResumed = false,
            },
        { Trial: { } trial } when Describe(trial) is { } step =>
            new(step, TaskLock.Machine, new($"{trial.Step}{Word(trial.Program ?? "trial")}", "TrialStepDone", "TrialStepFailed"), Hour),
        { TrySettings: not null } =>
            new("try settings with later releases", TaskLock.Machine, new("TrySettings", "SettingsTried", "SettingsNotTried"), Hour),
        { MigrateFor: not null } =>
            new("write stored objects in their current version", TaskLock.Machine, new("Migrate", "StorageMigrated", "MigrationFailed"), Hour),
        { Defragment: not null } =>
            new("defragment etcd's database", TaskLock.Machine, new("Defragment", "EtcdDefragmented", "DefragmentationFailed"), Hour),
        { Reboot: not null } => new("restart the machine", TaskLock.Machine, new("Reboot", "MachineRestarted", "RestartFailed"), Hour),
        { System.Step: SystemStep.Check } => new("check the machine", TaskLock.Machine, new("Check", "MachineChecked", "CheckFailed"), Hour),
        { System.Step: SystemStep.Update } => new("update packages", TaskLock.Machine, new("Update", "SystemUpdated", "UpdateFailed"), Hour),
        { System.Step: SystemStep.Test } => new("test the machine", TaskLock.Machine, new("Test", "MachineTested", "TestFailed"), Hour),
        { FindPatch: not null } =>
            new("look up the newest patch release", TaskLock.Machine, new("FindPatch", "PatchLookedUp", "LookupFailed"), Hour),
        _ => null,
    };

    /// <summary>The same for one who only follows the task, and need not understand it.</summary>
    public static TaskKind OfAny(HostTaskSpec spec) =>
        Of(spec) ?? new("a task of a later release", TaskLock.Machine, new("Task", "TaskDone", "TaskFailed"), Hour);

    private static TaskEvents Upgraded(string what) => new("Upgrade" + what, "ProgramUpgraded", "UpgradeFailed");

    private static string? Describe(TrialOrder trial) => trial.Step switch
    {
        TrialStep.Begin => $"try {trial.Program} {trial.Version}",
        TrialStep.Prepare => $"prepare to commit {trial.Version}",
        TrialStep.Commit => $"end the emulation of {trial.Program}",
        TrialStep.Undo => $"give {trial.Program} its old binary back",
        _ => null,
    };

    /// <summary>Such as KubeProxy for kube-proxy.service.</summary>
    private static string Word(string unit) => string.Concat(
        Path.GetFileNameWithoutExtension(unit).Split('-', '_', '.', '@')
            .Where(part => part.Length > 0)
            .Select(part => char.ToUpperInvariant(part[0]) + part[1..]));
}

/// <summary>What a task may stop. If that includes a part of the control plane, the task needs the control plane's Lease.</summary>
/// <param name="Unit">The one service that it stops; null when it may stop any.</param>
public sealed record TaskLock(string? Unit)
{
    public static TaskLock Machine { get; } = new(Unit: null);
}

/// <summary>The event that tells how a task has ended.</summary>
/// <param name="Action">Events with the same reason and action become one, so each program of a machine has its own action.</param>
/// <param name="Succeeded">The reason of the Event when the task has succeeded.</param>
/// <param name="Failed">The reason of the Event when the task has failed.</param>
public sealed record TaskEvents(string Action, string Succeeded, string Failed);
