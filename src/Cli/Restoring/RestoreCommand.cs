using System.CommandLine;
using Daytwo.Cli.Backups;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Kits;

namespace Daytwo.Cli.Restoring;

/// <summary><c>daytwo restore</c>.</summary>
internal static class RestoreCommand
{
    private const string Unfinished = "the control plane may be stopped. Repeat the command to continue";

    private const string Next = "next: check the cluster, and run 'daytwo resume'. Until then Daytwo changes no machine and deletes no backup";

    public static Command Create(Surroundings around) =>
        new Command("restore", "Bring back the data of a cluster from a backup of its etcd: over ssh, also when its API is gone")
        {
            Plan(around),
            Apply(around),
            Undo(around),
        }
            .WithExamples(
                "daytwo restore plan --store s3://backups/prod --encryption-key backup.key --spec cluster.yaml",
                "daytwo restore apply --store s3://backups/prod --encryption-key backup.key --spec cluster.yaml",
                "daytwo restore apply --from-host c0 --without c1,c2 --spec cluster.yaml    # c1 and c2 are gone for good, c0 has its data",
                "daytwo restore undo --spec cluster.yaml")
            .ShowsHelpAlone();

    private static Command Plan(Surroundings around)
    {
        var (source, cluster, output) = (new RestoreOptions(), new RestoredCluster(around), CommonOptions.Output());
        var command = new Command("plan", "Check whether a restore would work, and show what it does and what is lost; changes nothing");
        cluster.AddTo(command);
        command.Options.Add(output);
        source.AddTo(command);
        return command
            .WithExamples(
                "daytwo restore plan --store s3://backups/prod --encryption-key backup.key --spec cluster.yaml",
                "daytwo restore plan 20261121t031500z-9f2c --store file:/var/backups/etcd --spec cluster.yaml",
                "daytwo restore plan --at 2026-12-22T14:04:59Z --store s3://backups/prod --encryption-key backup.key --spec cluster.yaml",
                "daytwo restore plan --from-host c0 --without c1,c2 --spec cluster.yaml")
            .Runs(async (parsed, ct) =>
        {
            using var programs = ClusterCommand.Programs(around);
            if (await cluster.Rebuild(parsed, programs, source, ct) is { } rebuild)
            {
                var snapshot = await source.Preview(parsed, cluster.Kit(parsed)!, rebuild, around.Time, ct);
                around.Printer(parsed.GetValue(output)).Print(
                    RebuildReport.Of(rebuild.Plans, snapshot), RestoreJson.Default.RebuildReport, text => Write(text, rebuild, snapshot));
                return ExitCode.Success;
            }

            await source.Plan(
                parsed,
                cluster.Kit(parsed),
                cluster.Restore(parsed, programs, source.Release(parsed)),
                around.Time,
                (plan, stored) =>
                {
                    var note = stored?.Note ?? new MomentNote(null);
                    around.Printer(parsed.GetValue(output)).Print(
                        RestoreReport.Of(plan, note),
                        RestoreJson.Default.RestoreReport,
                        text => RestoreReport.Write(text, plan, around.Time.LocalTimeZone, note));
                    return Task.CompletedTask;
                },
                ct);
            return ExitCode.Success;
        });
    }

    private static Command Apply(Surroundings around)
    {
        var (source, cluster, confirmation) = (new RestoreOptions(), new RestoredCluster(around), new Confirmation());
        var dryRun = CommonOptions.DryRun("what 'restore plan' shows");
        var command = new Command("apply", "Restore etcd on all control plane machines; if interrupted, the same command continues")
        {
            dryRun,
        };
        cluster.AddTo(command);
        source.AddTo(command);
        confirmation.AddTo(command);
        return command
            .WithExamples(
                "daytwo restore apply --kit prod-kit    # also rebuilds the machines that are new and empty",
                "daytwo restore apply --store s3://backups/prod --encryption-key backup.key --spec cluster.yaml",
                "daytwo restore apply 20261121t031500z-9f2c --with-versions --store s3://backups/prod --encryption-key backup.key --spec cluster.yaml",
                "daytwo restore apply --at latest --store s3://backups/prod --encryption-key backup.key --spec cluster.yaml",
                "daytwo restore apply --from-host c0 --without c1,c2 --spec cluster.yaml")
            .Runs(async (parsed, ct) =>
        {
            using var programs = ClusterCommand.Programs(around);
            var restore = cluster.Restore(parsed, programs, source.Release(parsed));
            var rebuild = await cluster.Rebuild(parsed, programs, source, ct);
            if (rebuild is not null && await rebuild.ForRestore.IsRestored(ct))
            {
                around.Output.WriteLine("etcd has its restored data, and keeps it. Only the last services of the rebuilt machines are started");
                if (!parsed.GetValue(dryRun))
                {
                    await rebuild.Finish(ct);
                    around.Output.WriteLine(Next);
                }

                return ExitCode.Success;
            }

            if (rebuild is not null)
            {
                Write(around.Output, rebuild, await source.Preview(parsed, cluster.Kit(parsed)!, rebuild, around.Time, ct));
                if (parsed.GetValue(dryRun))
                {
                    return ExitCode.Success;
                }

                await confirmation.Ask(parsed, "Rebuild the machines?", around, ct);
                await rebuild.Prepare(ct);
            }

            await source.Plan(
                parsed,
                cluster.Kit(parsed),
                restore,
                around.Time,
                async (plan, stored) =>
                {
                    RestoreReport.Write(around.Output, plan, around.Time.LocalTimeZone, stored?.Note ?? new MomentNote(null));
                    if (parsed.GetValue(dryRun))
                    {
                        return;
                    }

                    await confirmation.Ask(parsed, "Restore it?", around, ct);
                    if (stored is not null && await stored.Pin(around.Time.GetUtcNow(), ct) is { } unpinned)
                    {
                        ClusterCommand.Warn(around, unpinned);
                    }

                    var advice = plan.CanBeUndone ? $"{Unfinished}, or run 'daytwo restore undo' to go back" : Unfinished;
                    await Interruption.Advise(restore.Apply(plan, Read, ct), advice, ct);
                    await (rebuild?.Finish(ct) ?? Task.CompletedTask);
                    var kept = rebuild is not null && plan.Revisions.Count == 0 ? "" : $"; what etcd had before is in {plan.Kept} until you delete it";
                    around.Output.WriteLine($"the cluster has the data of {plan.Snapshot.Id}{kept}");
                    around.Output.WriteLine(Next);

                    Task<Stream> Read(CancellationToken token) => stored?.Open(plan.Snapshot, token) ?? Task.FromResult(Stream.Null);
                },
                ct);
            return ExitCode.Success;
        });
    }

    private static void Write(TextWriter text, KitRebuild rebuild, string snapshot)
    {
        rebuild.Write(text);
        text.WriteLine($"then      restore {snapshot}. The machines check that once they have their files");
    }

    private static Command Undo(Surroundings around)
    {
        var (cluster, confirmation) = (new RestoredCluster(around), new Confirmation());
        var command = new Command("undo", "Give etcd back the data that it had before the last restore");
        cluster.AddTo(command, rebuilds: false);
        confirmation.AddTo(command);
        return command.WithExamples("daytwo restore undo --spec cluster.yaml").Runs(async (parsed, ct) =>
        {
            using var programs = ClusterCommand.Programs(around);
            var restore = cluster.Restore(parsed, programs);
            var plan = await restore.PlanUndo(ct);
            var machines = string.Join(", ", plan.Machines);
            around.Output.WriteLine(plan.Exchanges
                ? $"{machines}: etcd gets back the data from before the restore of {plan.Snapshot}. What was written since leaves the "
                    + $"cluster; its data stays in restore-{plan.Restore}/undone in etcd's data directory"
                : $"{machines}: the restore of {plan.Snapshot} was prepared and has stopped nothing; it is forgotten");
            if (plan.Exchanges)
            {
                around.Output.WriteLine("revisions go back, so CoreDNS and all other pods that watch the API miss changes until they restart");
            }

            if (plan is { Exchanges: true, Kubernetes: { } release })
            {
                around.Output.WriteLine($"the machines of the spec get back the Kubernetes release that they had before {release}");
            }

            await confirmation.Ask(parsed, "Undo it?", around, ct);
            await Interruption.Advise(restore.Undo(plan, ct), Unfinished, ct);
            around.Output.WriteLine("the restore is undone");
            if (plan.Exchanges)
            {
                around.Output.WriteLine("now restart those pods, first: kubectl -n kube-system rollout restart deployment coredns");
                around.Output.WriteLine(Next);
            }

            return ExitCode.Success;
        });
    }
}
