using System.CommandLine;
using System.Globalization;
using Daytwo.Cli.Certificates;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Cli.Status;

/// <summary><c>daytwo status</c>.</summary>
internal static class StatusCommand
{
    public static Command Create(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var command = new Command("status", "Show backups, machines, upgrades, rotations, node pools and rules; exits 1 if any needs attention");
        cluster.AddTo(command);
        command.Options.Add(output);
        return command.WithExamples("daytwo status", "daytwo status -o json | jq .good")
            .Reads(async (parsed, ct) =>
            {
                var connection = cluster.Connection(parsed, around.Time);
                using var transport = around.Api(connection, around.Time);
                var now = around.Time.GetUtcNow();
                var seen = await StatusReader.Read(new KubernetesClient(transport), ct);
                if (seen.EtcdBackups is { IsInstalled: true, Refusal: { } refusal })
                {
                    // Without them nobody can say that all is well.
                    throw new ApiErrorException(refusal);
                }

                var report = StatusReport.Of(seen with { OwnCertificate = await LoginCertificates.OfUser(connection, ct) }, now);
                around
                    .Printer(parsed.GetValue(output))
                    .Print(report, StatusJson.Default.StatusReport, text => Table(text, around.Ink, report, now));
                return report.Good ? ExitCode.Success : ExitCode.Failed;
            });
    }

    private static void Table(TextWriter text, Ink ink, StatusReport report, DateTimeOffset now)
    {
        Backups(text, ink, report, now);
        if (report.Hosts.Count > 0)
        {
            var ready = report.Hosts.Count(host => host.Problem is null);
            text.WriteLine(ready == report.Hosts.Count
                ? $"{Human.Count(ready, "machine")}: {ink.Good("ready")}"
                : $"{ready} of {Human.Count(report.Hosts.Count, "machine")} ready");
        }

        foreach (var upgrade in report.NodeUpgrades.Where(upgrade => !upgrade.Complete))
        {
            text.WriteLine($"NodeUpgrade {upgrade.Name}: {upgrade.Upgraded} of {Human.Count(upgrade.Hosts, "machine")} run {upgrade.Version}");
        }

        foreach (var pool in report.NodePools.Where(pool => pool.Problem is null))
        {
            text.WriteLine($"NodePool {pool.Name}: {pool.Ready} of {pool.Workers} workers ready, ${pool.PricePerHour} per hour");
        }

        if (report.AdmissionRules.Count > 0)
        {
            text.WriteLine($"{report.AdmissionRules.Count(rule => rule.InForce)} of {Human.Count(report.AdmissionRules.Count, "rule")} in force");
        }

        foreach (var concern in report.Concerns.Concat(report.Notices ?? []))
        {
            var subject = concern.Kind == Concern.Cluster ? "" : ink.Bad($"{concern.Kind} {concern.Name}") + ": ";
            text.WriteLine($"\n{subject}{concern.Problem}\n    {concern.Command}");
        }

        if (report.UnknownNodes is { } unknown)
        {
            text.WriteLine(
                $"\nNodes with neither a Host nor a NodeClaim: {string.Join(", ", unknown)}. Add your own machines to cluster.yaml. "
                + "If a machine that was removed has come back, only a new CA locks it out");
        }

        if (report.UncheckedRoles is { } roles)
        {
            text.WriteLine($"\n{roles}");
        }

        foreach (var (plural, answer) in report.Missing ?? new Dictionary<string, string>())
        {
            text.WriteLine($"\nNot looked at: {plural}: {answer}");
        }
    }

    private static void Backups(TextWriter text, Ink ink, StatusReport report, DateTimeOffset now)
    {
        if (!report.KnowsBackups)
        {
            text.WriteLine("The kind EtcdBackup is not installed: Daytwo takes no backups of this cluster.");
            return;
        }

        if (report.EtcdBackups.Count == 0)
        {
            return;
        }

        var table = new TextTable("BACKUP", "SCHEDULE", "READY", "RPO MET", "LAST SUCCESS", "REVISION", "NEXT RUN", "SNAPSHOTS");
        foreach (var state in report.EtcdBackups)
        {
            table.Add(
                state.Name,
                state.Suspended ? "suspended" : state.Schedule ?? "once",
                Condition(ink, state.Ready),
                Condition(ink, state.PromiseMet),
                state.LastSuccess is { } last ? Human.Duration(now - last) + " ago" : "never",
                state.Revision?.ToString(CultureInfo.InvariantCulture) ?? "-",
                state.NextRun is { } next ? "in " + Human.Duration(next - now) : "-",
                state.Snapshots?.ToString(CultureInfo.InvariantCulture) ?? "-");
        }

        table.Write(text);
    }

    private static string Condition(Ink ink, string status) => status switch
    {
        "True" => ink.Good(status),
        "False" => ink.Bad(status),
        _ => status,
    };
}
