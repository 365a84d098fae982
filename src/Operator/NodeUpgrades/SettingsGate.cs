using System.Security.Cryptography;
using System.Text;
using Daytwo.AgentApi.Description;
using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Lets no apiserver get a minor release before all releases on the way have judged each machine's settings.</summary>
internal static class SettingsGate
{
    private const int MostAtOnce = 10;

    /// <summary>Of all machines together. Further machines keep one each, so that the status stays within what etcd takes.</summary>
    private const int MostFindings = 200;

    /// <summary>Not every repair shows in a report: an edit of a configuration file, or a mirror that is back.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(5);

    public static StageStep Next(StageView view)
    {
        var (seen, wall) = (view.Seen, view.Wall);
        if (seen.Tasks.Any(task => task.Spec.TrySettings is not null))
        {
            return new StageStep.Wait();
        }

        var questions = Questions(seen, view.Plan).ToArray();
        var due = questions.Where(question => question.Answer is null || RetryAt(question, view.Spec) <= wall).ToArray();
        if (due.Length == 0)
        {
            var hasFindings = questions.Any(question => Open(question, view.Spec).Any());
            return hasFindings ? new StageStep.Wait() : new StageStep.Done();
        }

        var ready = due.Where(question => MachineVisit.Obstacle(question.Host, null, wall) is null).ToArray();
        if (ready.Length == 0)
        {
            var name = due[0].Host.Metadata.Name;
            return StageStep.WaitFor(
                $"{MachineVisit.Obstacle(due[0].Host, null, wall)}. To begin without trying the settings of {name}, add 'Untried/{name}' to spec.acknowledge");
        }

        MachineEffect[] orders = [.. Batch(ready, questions).Select(question => question.Order)];
        return new StageStep.Act(orders) { OnlyAsks = true }.Alone();
    }

    /// <returns>Those that the owner has not acknowledged. They stand while their machine is asked again.</returns>
    public static IEnumerable<Blocker> Blockers(UpgradeSeen seen, UpgradePlan plan) =>
        from question in Questions(seen, plan)
        from finding in Open(question, seen.Upgrade.Spec)
        group (question.Host.Metadata.Name, finding.Message) by finding.Name into same
        let hosts = same.Select(one => one.Name).Distinct().ToArray()
        let problem = same.First().Message
        select (hosts is [var only] ? Blocker.On(only, problem) : new Blocker($"{UpgradeBlockers.List(hosts)}: {problem}")).Named(same.Key);

    /// <summary>A task that nobody took, or that a restore has overtaken, is ordered again.</summary>
    public static NodeUpgradeStatus Record(UpgradeSeen seen, NodeUpgradeStatus status, HostTask task, TaskEnd end, DateTimeOffset wall)
    {
        var name = task.Metadata.Name;
        if (end.Kind is TaskEnding.Obsolete or TaskEnding.Unanswered
            || seen.Hosts.FirstOrDefault(one => one.Metadata.Name == name) is not { } host)
        {
            return status;
        }

        TriedSettings[] others = [.. (status.Settings ?? []).Where(tried => tried.Host != name)];
        var findings = Findings(task, end).Select(UpgradeBlockers.ToStatus)
            .Where(finding => seen.Upgrade.Spec.Acknowledge?.Contains(finding.Name) != true)
            .Take(Math.Max(1, MostFindings - others.Sum(tried => tried.Findings?.Count ?? 0)))
            .ToArray();
        var answer = new TriedSettings
        {
            Host = name,
            Fingerprint = Fingerprint(host, task.Spec.TrySettings!),
            TriedAt = ApiTime.Of(wall),
            Findings = findings.Length == 0 ? null : findings,
            Error = end.Kind == TaskEnding.Succeeded ? null : end.Message,
        };
        return status with
        {
            Settings = [.. others.Append(answer).OrderBy(tried => tried.Host, StringComparer.Ordinal)],
            Digests = SameReleases.Note(status.Digests, task),
        };
    }

    /// <summary>A question that has failed is no answer.</summary>
    private static IEnumerable<Blocker> Findings(HostTask task, TaskEnd end)
    {
        if (end.Kind == TaskEnding.Failed)
        {
            return [new Blocker($"its settings could not be tried: {end.Message.TrimEnd('.')}").Named($"Untried/{task.Metadata.Name}")];
        }

        return (task.Status.Settings?.Findings ?? []).Select(one => new Blocker(one.Message).Named(one.Name));
    }

    private static IEnumerable<Question> Questions(UpgradeSeen seen, UpgradePlan plan)
    {
        var (spec, status) = (seen.Upgrade.Spec, seen.Upgrade.Status);
        var isMinorStep = plan.ControlPlane.Any(
            part => part.Program == "kube-apiserver" && UpgradePlan.Minor(part.Running) < UpgradePlan.Minor(part.Target));
        if (status.StartedAt is not null || plan.Refusal is not null)
        {
            return [];
        }

        var answers = (status.Settings ?? []).ToLookup(tried => (tried.Host, tried.Fingerprint));
        return
            from part in plan.ControlPlane.Concat(plan.WorkerParts)
            where part.Program.StartsWith("kube", StringComparison.Ordinal) && part.Host.Program(part.Program)?.Flags is not null

            // kubeadm writes manifests anew for a patch release, too.
            where isMinorStep || part.Host.Program(FoundProgram.Kubeadm) is not null
            group part by part.Host.Metadata.Name into machine
            where spec.Acknowledge?.Contains($"Untried/{machine.Key}") != true
            let host = machine.First().Host
            let order = new SettingsOrder
            {
                Programs = [.. machine.Select(part => part.Program).Distinct()],
                Releases = [$"v{plan.Target}", .. seen.LaterReleases],
            }
            select new Question(host, order, answers[(machine.Key, Fingerprint(host, order))].FirstOrDefault());
    }

    /// <summary>Servers need the control plane's Lease. The first worker goes alone, too: the others must get the same files.</summary>
    private static IEnumerable<Question> Batch(Question[] ready, Question[] all)
    {
        if (ready.FirstOrDefault(question => HostOrders.NeedsTurn(question.Host)) is { } server)
        {
            return [server];
        }

        var hasWorkerAnswered = all.Any(question => question.Answer is not null && !HostOrders.NeedsTurn(question.Host));
        return ready.Take(hasWorkerAnswered ? MostAtOnce : 1);
    }

    private static IEnumerable<UpgradeBlocker> Open(Question question, NodeUpgradeSpec spec) =>
        (question.Answer?.Findings ?? []).Where(finding => spec.Acknowledge?.Contains(finding.Name) != true);

    /// <summary>Findings may have been left out, so a machine whose findings are all acknowledged is asked again at once.</summary>
    /// <returns>Null when the answer stands.</returns>
    private static DateTimeOffset? RetryAt(Question question, NodeUpgradeSpec spec)
    {
        if (question.Answer is not { Findings: not null, TriedAt: var at })
        {
            return null;
        }

        return Open(question, spec).Any() ? at + RetryDelay : at;
    }

    private static string Fingerprint(Host host, SettingsOrder order)
    {
        var flags =
            from program in order.Programs
            from flag in host.Program(program)?.Flags ?? new Dictionary<string, string>()
            select $"{program} {flag.Key}={flag.Value}";
        var text = string.Join('\n', [host.Status.BootID, .. order.Releases, .. flags.Order(StringComparer.Ordinal)]);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 8);
    }

    /// <param name="Answer">Null when the machine has not answered since its settings or the releases have changed.</param>
    private sealed record Question(Host Host, SettingsOrder Settings, TriedSettings? Answer)
    {
        public MachineEffect Order => new MachineEffect.Order(Host, new HostTaskSpec { TrySettings = Settings });
    }
}
