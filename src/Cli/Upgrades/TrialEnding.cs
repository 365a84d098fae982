using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Waiting;

namespace Daytwo.Cli.Upgrades;

/// <summary>Asks the operator to undo or commit a trial, and waits until it has.</summary>
internal sealed class TrialEnding(KubernetesClient client, Surroundings around)
{
    public const string BySsh = "'daytwo upgrade undo --spec cluster.yaml' needs only ssh";

    private const string Requested = "The operator still carries it out when it can, and 'daytwo upgrade status' shows its progress";
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>While no machine is at work. An operator that has lost its apiserver is back by then.</summary>
    private static readonly TimeSpan IdleLimit = TimeSpan.FromSeconds(90);

    /// <summary>For one step, in which the only apiserver may be down.</summary>
    private static readonly TimeSpan StepLimit = TimeSpan.FromMinutes(6);

    public async Task Undo(CancellationToken ct)
    {
        var (upgrade, hosts) = await Find(ct);
        if (upgrade.Status.Trial is { Stage: TrialStage.Committing or TrialStage.Committed } late && !TrialCourse.CanBeUndone(late, hosts))
        {
            var remedy = late.Stage == TrialStage.Committing && TrialCourse.In(HostTrialState.Committed, late, hosts) is null
                ? "Unless a machine has ended its emulation by now, 'daytwo upgrade undo --spec cluster.yaml' still goes back"
                : "'daytwo restore apply --with-versions' goes back, and loses what was written since its backup";
            throw new CliException($"{TrialText.Of(late)}. {remedy}");
        }

        await Request(upgrade, TrialCourse.Undo, TrialStage.Undone, $"{Requested}; {BySsh}", ct);
    }

    public async Task Commit(CancellationToken ct)
    {
        var (upgrade, _) = await Find(ct);
        if (upgrade.Status.Trial is { Stage: TrialStage.Starting or TrialStage.Undoing or TrialStage.Undone } trial)
        {
            throw new CliException($"there is nothing to commit: {TrialText.Of(trial)}");
        }

        await Request(upgrade, TrialCourse.Commit, TrialStage.Committed, Requested, ct);
        around.Output.WriteLine($"'daytwo upgrade status {upgrade.Metadata.Name} --watch' follows the workers");
    }

    /// <summary>Whether a step has failed since the request.</summary>
    private static bool HasFailed(NodeUpgrade upgrade) =>
        upgrade.Status is { Failure: not null, Working: null } && !TrialCourse.IsAskedToRetry(upgrade);

    private async Task<(NodeUpgrade Upgrade, IReadOnlyList<Host> Hosts)> Find(CancellationToken ct)
    {
        var hosts = (await ReportedHosts.Read(client, ct)).All;
        var upgrades = await client.ListIfInstalled(Kinds.NodeUpgrades, ct);
        if (hosts.OpenTrial() is { } open)
        {
            var owner = upgrades.FirstOrDefault(upgrade => upgrade.Status.Trial?.Id == open.Id);
            return (owner ?? throw new CliException(TrialText.Abandoned(open)), hosts);
        }

        // The trial of an older upgrade says nothing about the release that runs.
        var latest = upgrades.Where(upgrade => upgrade.Spec.Repeat != true)
            .MaxBy(upgrade => (TrialCourse.IsOpen(upgrade.Status.Trial), upgrade.Status.StartedAt));
        return latest?.Status.Trial is not null
            ? (latest, hosts)
            : throw new CliException("no upgrade is on trial; a NodeUpgrade needs spec.trial for that", ExitCode.NotFound);
    }

    private async Task Request(NodeUpgrade upgrade, string wish, TrialStage goal, string advice, CancellationToken ct)
    {
        var (name, trial) = (upgrade.Metadata.Name, upgrade.Status.Trial!);
        if (TrialCourse.IsOpen(trial))
        {
            var annotations = new Dictionary<string, string> { [TrialCourse.Annotation] = TrialCourse.Request(wish, upgrade) };
            var write = new NodeUpgradeWrite { Metadata = new() { Name = name, Uid = upgrade.Metadata.Uid, Annotations = annotations } };
            var request = new ApplyRequest("daytwo-upgrade", Force: true);
            (await client.Apply(Kinds.NodeUpgrades, null, name, write, CrdsJson.Default.NodeUpgradeWrite, request, ct)).Required();
            var following = Follow(name, trial.Id, ct);
            await Interruption.Advise(following, advice, ct);
            upgrade = await following;
            trial = upgrade.Status.Trial ?? trial;
        }

        if (TrialCourse.IsOpen(trial))
        {
            var unfinished = $"the {wish} is not finished: {UpgradeStatusCommand.Now(upgrade)}";
            throw new CliException(HasFailed(upgrade) ? unfinished : $"{unfinished}\n{advice}");
        }

        around.Output.WriteLine(trial.Stage == goal ? TrialText.Of(trial) : throw new CliException(TrialText.Of(trial)));
    }

    /// <summary>Until the trial is over, or nothing happens any more.</summary>
    private Task<NodeUpgrade> Follow(string name, string id, CancellationToken ct)
    {
        var (shown, shownAt) = ("", around.Time.GetTimestamp());
        return new Poll(around.Time, PollInterval).Until(
            () => new Poll(around.Time, PollInterval, StepLimit).Retry(Read, e => e is ApiUnreachableException or ApiErrorException, ct),
            IsOver,
            ct);

        async Task<NodeUpgrade> Read() => (await client.List(Kinds.NodeUpgrades, new ListRequest(), ct)).Required().RequireAll()
            .FirstOrDefault(upgrade => upgrade.Metadata.Name == name)
            ?? throw new CliException($"NodeUpgrade {name} was deleted; 'daytwo status' shows what is left of its trial");

        bool IsOver(NodeUpgrade upgrade)
        {
            if (upgrade.Status.Trial?.Id != id || !TrialCourse.IsOpen(upgrade.Status.Trial) || HasFailed(upgrade))
            {
                return true;
            }

            var now = UpgradeStatusCommand.Now(upgrade);
            if (now != shown && now != TrialText.Of(upgrade.Status.Trial))
            {
                (shown, shownAt) = (now, around.Time.GetTimestamp());
                around.Error.WriteLine(now);
            }

            return around.Time.GetElapsedTime(shownAt) > (Operations.IsReconciling(upgrade.Status.Conditions) ? StepLimit : IdleLimit);
        }
    }
}
