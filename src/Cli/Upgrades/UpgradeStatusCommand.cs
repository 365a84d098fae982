using System.CommandLine;
using Daytwo.AgentApi.Upgrades;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Cli.Output;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Runtime.Conditions;
using Daytwo.Status;
using Daytwo.Waiting;

namespace Daytwo.Cli.Upgrades;

/// <summary><c>daytwo upgrade status</c>.</summary>
internal static class UpgradeStatusCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>The upgrade that is followed may restart the only apiserver.</summary>
    private static readonly TimeSpan ApiLimit = TimeSpan.FromMinutes(5);

    public static Command Create(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var name = new Argument<string?>("NAME")
        {
            Description = "A NodeUpgrade; without a name the newest one",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var watch = new Option<bool>("--watch", "-w") { Description = "Follow it until it is complete or has failed" };
        var command = new Command("status", "Show an upgrade's progress, its blockers and failed API requests; exits 1 if it has failed") { name, watch, output };
        cluster.AddTo(command);
        return command.WithExamples("daytwo upgrade status", "daytwo upgrade status v1.37.1 --watch").Reads(async (parsed, ct) =>
        {
            using var transport = new HttpApiTransport(cluster.Connection(parsed, around.Time), around.Time);
            var client = new KubernetesClient(transport);
            var (followed, shown) = (parsed.GetValue(name), "");
            var upgrade = await new Poll(around.Time, PollInterval).Until(Read, IsFinal, ct);
            around.Printer(parsed.GetValue(output)).Print(
                upgrade, CrdsJson.Default.NodeUpgrade, text => Table(text, around.Ink, upgrade, around.Time.GetUtcNow()));
            return HasFailed(upgrade) || WaitsAfterFailure(upgrade) ? ExitCode.Failed : ExitCode.Success;

            // An apiserver that is starting also refuses those who have the rights.
            Task<NodeUpgrade> Read() => new Poll(around.Time, PollInterval, ApiLimit)
                .Retry(() => Find(client, followed, ct), e => shown.Length > 0 && e is ApiUnreachableException or ApiErrorException, ct);

            bool IsFinal(NodeUpgrade found)
            {
                followed = found.Metadata.Name;
                var isFinal = !parsed.GetValue(watch) || HasEnded(found);
                if (!isFinal && Now(found) != shown)
                {
                    new LineWriter(around.Error).WriteLine(shown = Now(found));
                }

                return isFinal;
            }
        });
    }

    /// <summary>A line for what happens at the moment.</summary>
    internal static string Now(NodeUpgrade upgrade) =>
        Message(upgrade, ConditionTypes.Reconciling) ?? Message(upgrade, ConditionTypes.Ready) ?? "waits for the operator";

    internal static void Table(TextWriter output, Ink ink, NodeUpgrade upgrade, DateTimeOffset now)
    {
        var text = new LineWriter(output);
        var status = upgrade.Status;
        var begun = status.StartedAt is { } start ? $", begun {Human.Duration(now - start)} ago" : "";
        var progress = status.Trial is { } trial && TrialCourse.ShowsProgress(trial)
            ? $"{status.Phase}"
            : $"{status.Upgraded ?? 0} of {status.Hosts ?? 0} machines {RunScope.Goal(upgrade)}";
        text.WriteLine($"{upgrade.Metadata.Name}: {progress}{begun}");
        foreach (var line in OfRun(upgrade).Concat(PatchNotices.Notes(upgrade)))
        {
            text.WriteLine($"  {line}");
        }

        foreach (var host in status.Working ?? [])
        {
            text.WriteLine($"  {host.Name}: {host.Message}");
        }

        foreach (var part in status.Parts ?? [])
        {
            text.WriteLine($"  {part.Name}: {Human.Duration(part.Seconds is { } seconds ? TimeSpan.FromSeconds(seconds) : now - part.StartedAt)}");
        }

        if (status.Probe?.Message is { } uncounted)
        {
            text.WriteLine($"  {uncounted}");
        }

        if (status.Probe is { Requests: > 0 } probe)
        {
            var none = probe.Restarts > 0 ? "none failed while the operator ran" : "none failed";
            var failed = probe.Failed == 0 ? none : ink.Bad($"{Human.Count(probe.Failed)} failed, the last one: {probe.LastFault}");
            text.WriteLine($"  requests through the load balancer: {Human.Count(probe.Requests)}, {failed}; longest gap {probe.LongestGap?.TotalSeconds ?? 0:0.0} s");
            if (probe.Restarts is { } restarts)
            {
                text.WriteLine($"  restarts of the operator: {restarts}; an outage of the API at such a time is not counted");
            }

            if (Servers.AcceptedDowntimes(upgrade.Spec).ToArray() is [_, ..] accepted)
            {
                text.WriteLine($"  none are sent during the acknowledged downtime of {UpgradeBlockers.List(accepted)}");
            }
        }

        foreach (var blocker in status.Blockers ?? [])
        {
            text.WriteLine($"{ink.Bad("blocked")} by {blocker.Name}: {blocker.Message}");
        }

        foreach (var leftOut in (status.Held ?? []).Select(HeldMachines.Describe).Append(status.Postponed).OfType<string>())
        {
            text.WriteLine(ink.Heed(leftOut));
        }

        if (status.Blockers is [_, ..] && status.Settings?.Any(tried => tried.Findings is not null) == true)
        {
            text.WriteLine("  after a repair, wait up to five minutes: the machines' settings are then tried again");
        }

        foreach (var earlier in status.Retrying ?? [])
        {
            text.WriteLine($"{ink.Bad(earlier.Host)} has failed, and is not done yet: {earlier.Message}");
        }

        var ready = status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Ready);
        var isSaid = ready?.Message == HeldMachines.Describe(status.Held, status.Postponed);
        if (ready?.Status == ConditionStatus.False && !isSaid && status is { Blockers: null } or { Failure: not null })
        {
            text.WriteLine(status.Failure is null ? ready.Message : ink.Bad(ready.Message));
        }
    }

    private static IEnumerable<string> OfRun(NodeUpgrade upgrade)
    {
        if (upgrade.Status.Run?.Version is { } patch)
        {
            yield return $"patch release: {(patch.Length > 0 ? patch : "no newer one is there, or old enough")}";
        }

        if (upgrade.Status.Run?.Packages is { } packages)
        {
            yield return $"packages: {UpgradeBlockers.List(packages.Select(package => $"{package.Key.Split('/')[^1]} {package.Value}"))}";
        }

        if (upgrade.Status.Rehearsal is { Result: { } result } rehearsal)
        {
            yield return $"rehearsal: {RehearsalGate.Describe(rehearsal)}";
            foreach (var remark in RehearsalGate.Remarks(result))
            {
                yield return remark;
            }
        }

        if (upgrade.Status.Trial is { } trial && TrialText.Of(trial) != Message(upgrade, ConditionTypes.Ready))
        {
            yield return TrialText.Of(trial);
        }

        if (upgrade.Status.StandIn is { } standIn)
        {
            yield return $"canary: {standIn}, in place of {UpgradeBlockers.List(upgrade.Spec.Canary?.Hosts ?? [])}";
        }

        if (RunSchedule.RunAfter(upgrade.Spec, upgrade.Status.CompletedAt ?? upgrade.Status.OthersDoneAt) is { } next)
        {
            yield return $"next run: {next:u}";
        }
    }

    private static bool HasFailed(NodeUpgrade upgrade) => upgrade.Status is { Failure: not null } or { Run.Obstacle: not null }
        || upgrade.Status.Phase == UpgradePhase.Undone
        || HeldMachines.AreAllThatIsLeft(upgrade.Status)
        || (RehearsalGate.HasFailed(upgrade.Spec, upgrade.Status) && !Operations.IsReconciling(upgrade.Status.Conditions));

    /// <summary>It may go on by itself, so <c>--watch</c> does not end for it.</summary>
    private static bool WaitsAfterFailure(NodeUpgrade upgrade) => upgrade.Status is { Retrying: not null, Working: null } status
        && status.Conditions?.Any(condition => condition is { Type: ConditionTypes.Ready, Status: ConditionStatus.False }) == true;

    /// <summary>Just after a change of the spec, the status is still that of the old one.</summary>
    private static bool HasEnded(NodeUpgrade upgrade) =>
        upgrade.IsComplete() || (HasFailed(upgrade) && !(upgrade.Status.ObservedGeneration < upgrade.Metadata.Generation));

    private static string? Message(NodeUpgrade upgrade, string type) =>
        upgrade.Status.Conditions?.FirstOrDefault(condition => condition.Type == type)?.Message;

    private static async Task<NodeUpgrade> Find(KubernetesClient client, string? name, CancellationToken ct)
    {
        var all = (await client.List(Kinds.NodeUpgrades, new ListRequest(), ct)).Required().RequireAll();
        var found = name is null
            ? all.MaxBy(upgrade => upgrade.Metadata.CreationTimestamp)
            : all.FirstOrDefault(upgrade => upgrade.Metadata.Name == name);
        if (all.Count == 0 && (await ReportedHosts.ReadToShow(client, ct)).All.OpenTrial() is { } open)
        {
            throw new CliException(TrialText.Abandoned(open), ExitCode.NotFound);
        }

        return found ?? throw new CliException(
                name is null ? "there is no NodeUpgrade; 'daytwo upgrade plan VERSION' shows what one would do"
                    : $"there is no NodeUpgrade '{name}'; 'kubectl get nodeupgrades' shows them",
                ExitCode.NotFound);
    }
}
