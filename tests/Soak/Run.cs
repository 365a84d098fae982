using Daytwo.Soak.Checker;
using Daytwo.Soak.Driving;
using Daytwo.Soak.Sequences;
using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak;

/// <summary>The part of a run that takes place inside the lab's network: the steps, the checker beside them, and the verdicts.</summary>
internal static class Run
{
    private static readonly TimeSpan Settling = TimeSpan.FromMinutes(6);

    /// <param name="etcdPrograms">The folder with etcd and etcdutl.</param>
    public static async Task<IReadOnlyList<Outcome>> Inside(Lab lab, IReadOnlyList<Step> steps, string etcdPrograms, CancellationToken ct)
    {
        var space = $"soak-{Clock.Now.ToUnixTimeSeconds()}";
        await Preparation.Run(lab, space, ct);
        var storeSecret = await lab.Secret("s3-credentials", "AWS_SECRET_ACCESS_KEY", ct);
        // For 'daytwo restore', which takes them from nowhere else.
        Environment.SetEnvironmentVariable("AWS_ACCESS_KEY_ID", "lab");
        Environment.SetEnvironmentVariable("AWS_SECRET_ACCESS_KEY", storeSecret);
        Environment.SetEnvironmentVariable("AWS_REGION", "lab");

        using var api = new Api(lab);
        using var store = new Store(storeSecret);
        using var inspector = new Inspector(lab, api, store);
        var format = new BackupFormat(Convert.FromBase64String(await File.ReadAllTextAsync(lab.BackupKey, ct)));
        var trials = new SnapshotTrials(store, format, new ScratchEtcd(etcdPrograms), space);
        var (writer, watch) = (new Writer(api, space), new Watch(lab, inspector));
        var ledger = new Ledger(writer);
        var driver = new Driver(new Accidents(lab, watch), new Declarations(lab, api), new Commands(lab, watch, ledger));

        using var checking = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var checker = Task.WhenAll(writer.Run(checking.Token), watch.Run(checking.Token), trials.Run(checking.Token));
        var problems = new List<string>();
        try
        {
            await Begin(watch, store, ct);
            problems.AddRange(await driver.Run(steps, ct));
            Clock.Say("all steps have ended");
            problems = [.. await Settle(problems, watch, inspector, ct)];
            problems.AddRange(await Failure("at the end, 'cluster verify' fails", () => Verify(lab, ct), ct));
        }
        finally
        {
            await checking.CancelAsync();
            await checker.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        problems.AddRange(checker.Exception?.InnerExceptions.Select(e => $"the checker has failed: {e}") ?? []);
        Clock.Say("reading all writes and snapshots again");
        var unread = await Failure("the writes could not be read", () => ledger.Audit(ct), ct);
        var unopened =
            await Failure("the snapshots could not be read", async () => Errand.Require(await trials.TryAll(ct) > 0, "none is left"), ct);
        var (writes, restores) = (writer.Acknowledged, ledger.Restores);
        return
        [
            new(
                "no acknowledged write is lost",
                $"{writes.Count} acknowledged, {writes.Count - WriteVerdict.Owed(writes, restores).Count} given up by restores, {writer.Failed} failed",
                [.. ledger.Problems, .. unread]),
            new(
                "every kept snapshot restores",
                $"{trials.Tried.DistinctBy(snapshot => snapshot.Id).Count()} snapshots",
                [.. SnapshotVerdict.Of(trials.Tried, writes, restores).Distinct(), .. unopened]),
            new(
                "status never says \"well\" for more than 60 s while the checker sees otherwise",
                $"{watch.Answers.Count} answers, {watch.Answers.Count(answer => answer.SaysWell)} of them \"well\"; {watch.Looks.Count} looks",
                [.. StatusVerdict.Of(watch.Looks, watch.Answers)]),
            new("everything ends healthy", $"{steps.Count} steps", problems),
        ];
    }

    /// <summary>Waits until all is well, and a restore could not take away what the run has prepared.</summary>
    private static async Task Begin(Watch watch, Store store, CancellationToken ct)
    {
        var prepared = Clock.Now;
        await Clock.Retry(
            async () =>
            {
                Errand.Require((await store.Snapshots(ct)).Any(snapshot => snapshot.StoredAt > prepared), "no snapshot is stored yet");
                var problems = EndVerdict.Of([], (await watch.NextLook(ct)).Faults, await watch.Ask(ct));
                Errand.Require(!problems.Any(), "the lab is not well before the first step");
                return true;
            },
            Settling,
            Clock.Say,
            ct);
    }

    /// <summary>Gives the cluster some minutes to become healthy.</summary>
    private static async Task<IEnumerable<string>> Settle(List<string> failedSteps, Watch watch, Inspector inspector, CancellationToken ct)
    {
        var end = Clock.Now + Settling;
        while (true)
        {
            Fault[] faults = [.. (await watch.NextLook(ct)).Faults, .. await inspector.Unfinished(ct)];
            var status = await watch.Ask(ct);
            if (!EndVerdict.Of([], faults, status).Any() || Clock.Now >= end)
            {
                return EndVerdict.Of(failedSteps, faults, status);
            }
        }
    }

    /// <summary>Daytwo's own test of pods, Services and DNS comes on top of the checker's.</summary>
    private static Task<string> Verify(Lab lab, CancellationToken ct)
    {
        string[] verify = ["cluster", "verify", "-f", lab.Spec, "--kubeconfig", lab.Kubeconfig, "--outside-name", "lb.lab.internal"];
        return Clock.Retry(async () => (await lab.Daytwo(verify, ct)).Required(), Settling, Clock.Say, ct);
    }

    /// <summary>A cluster that is broken at the end must not cost the other verdicts.</summary>
    private static async Task<string[]> Failure(string what, Func<Task> work, CancellationToken ct)
    {
        try
        {
            await work();
            return [];
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            return [$"{what}: {e.Message}"];
        }
    }
}
