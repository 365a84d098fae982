using System.CommandLine;
using System.Text.Json.Serialization;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Cli.Output;
using Daytwo.Cli.Version;
using Daytwo.Crds;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Trials;
using UpdateTimer = Daytwo.Agent.Procedures.Packages.UpdateTimer;

namespace Daytwo.Cli.Install;

/// <summary><c>daytwo uninstall</c>.</summary>
internal static class UninstallCommand
{
    /// <summary>An agent that was cut off from the API still keeps the system's own updates off.</summary>
    private const string StopAgent = $"systemctl disable --now daytwo-agent; rm -f {UpdateTimer.Path}";

    public static Command Create(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var saveKeys = new ValueOption<string?>("--save-keys", "DIR", "Save the backup keys of the cluster in this folder first");
        var keepNamespace = new Option<bool>("--keep-namespace")
        {
            Description = $"Keep the namespace {Kinds.SecretsNamespace} with its Secrets and volume claims",
        };
        var spec = SpecOption.Optional("The spec of an adopted cluster: also removes the agents from its machines");
        var dryRun = CommonOptions.DryRun("what would be deleted");
        var (ignore, skip, confirmation) = (CommandGate.Option(), new SkipOption(), new Confirmation());
        var command = new Command("uninstall", "Delete Daytwo from a cluster; stored snapshots stay")
        {
            saveKeys, keepNamespace, spec, dryRun, ignore,
        };
        skip.AddTo(command);
        confirmation.AddTo(command);
        cluster.AddTo(command);
        command.Options.Add(output);
        return command.WithExamples("daytwo uninstall --dry-run", "daytwo uninstall --spec cluster.yaml --save-keys ~/daytwo-keys")
            .Runs(async (parsed, ct) =>
            {
                var adopted = parsed.GetValue(spec) is { } file ? ReadAdopted(file) : null;
                var connection = cluster.Connection(parsed, around.Time);
                using var transport = around.Api(connection, around.Time);
                var request = new UninstallRequest(parsed.GetValue(saveKeys), parsed.GetValue(keepNamespace), parsed.GetValue(dryRun))
                {
                    IgnoresOperations = parsed.GetValue(ignore),
                    Confirm = async found =>
                    {
                        if (UninstallPreview.Of(found, parsed.GetValue(keepNamespace), adopted) is [_, ..] lines)
                        {
                            await around.Error.WriteLineAsync(string.Join("\n  ", ["This deletes:", .. lines]));
                            await confirmation.Ask(parsed, "Uninstall Daytwo?", around, ct);
                        }
                    },
                };
                if (adopted is not null && !request.DryRun)
                {
                    await SameCluster.Require(adopted, around.Machines(adopted.Ssh), connection, transport, ct);
                }

                var report = await Run(new KubernetesClient(transport), request, around, ct);
                var skipped = new List<string>();
                if (adopted is not null)
                {
                    skipped.AddRange(await RemoveAgents(adopted, request.DryRun, around, ct));
                    var removed = adopted.Machines.Select(machine => machine.Name).Except(skipped);
                    report = report with { RemainingAgents = [.. report.RemainingAgents.Except(removed)] };
                }

                around
                    .Printer(parsed.GetValue(output))
                    .Print(report, UninstallJson.Default.UninstallReport, text => Describe(text, report));
                skip.RequireNamed(parsed, skipped);
                return ExitCode.Success;
            });
    }

    /// <exception cref="CliException">Something would be lost, or does not go.</exception>
    internal static async Task<UninstallReport> Run(
        KubernetesClient client, UninstallRequest request, Surroundings around, CancellationToken ct)
    {
        var reader = new InstallationReader(client, around.Time);
        var found = await reader.Read(ct);
        if (await DeployingTool.Find(client, ct) is { } tool)
        {
            ClusterCommand.Warn(around, $"the operator belongs to {tool.Name}. Remove that too, or it may install Daytwo again");
        }

        if (await reader.PoolWorkers(ct) is [_, ..] workers)
        {
            ClusterCommand.Warn(
                around,
                $"these workers of pools keep running without Daytwo, and cost money: {string.Join(", ", workers)}. "
                + "Delete the NodePools before you uninstall, or terminate the instances in EC2 afterwards. A pool may still start "
                + "more: look for the tag daytwo.dev/nodeclaim");
        }

        var expiry = await reader.FirstExpiry(ct);
        var agents = await reader.Agents(ct);
        var folder = request.SaveKeys is { } path ? new KeyFolder(Path.GetFullPath(path)) : null;
        if (request.DryRun)
        {
            folder?.Check(found.Keys);
        }
        else
        {
            if (found.Objects.Count > 0)
            {
                await RequireCalm(client, request, around, ct);
            }

            if (found.Loss(folder is not null, request.KeepNamespace) is { } loss)
            {
                throw new CliException(loss, ExitCode.Usage);
            }

            folder?.Check(found.Keys);
            await request.Confirm(found);
            if (found.Objects.Count > 0 && !request.IgnoresOperations)
            {
                // The answer may have taken long.
                await RequireCalm(client, request, around, ct);
            }

            await (folder?.Save(found.Keys, ct) ?? Task.CompletedTask);
            await Remove(client, found, request.KeepNamespace, around, ct);
        }

        return new UninstallReport(
            request.DryRun,
            [
                .. found
                    .Objects.Where(one => !request.KeepNamespace || one.Type != Kubernetes.Kinds.Namespace.Resource.Type)
                    .Select(one => one.ToString()),
            ],
            [.. found.Keys.Select(key => new SavedKey(key.Secret, key.Id, folder?.FileOf(key)))],
            found.Backups,
            expiry)
        {
            RemainingAgents = agents,
        };
    }

    /// <exception cref="CliException">A trial, a rotation or an upgrade would stay half done.</exception>
    private static async Task RequireCalm(KubernetesClient client, UninstallRequest request, Surroundings around, CancellationToken ct)
    {
        var hosts = (await ReportedHosts.ReadIfAny(client, ct)).All;
        if (hosts.OpenTrial() is { } open)
        {
            throw new CliException(TrialText.Blocking(open));
        }

        var unfinished = await new InstallationReader(client, around.Time).Unfinished(hosts, ct);
        if (unfinished.Count == 0)
        {
            return;
        }

        var what = string.Join("; ", unfinished.Select(operation => $"{operation.Name} is not finished ({operation.Detail})"));
        if (!request.IgnoresOperations)
        {
            throw new CliException(
                $"{what}. Without Daytwo the cluster would stay half changed, so nothing was deleted. Let it finish: 'daytwo status' shows "
                + $"what it waits for. To uninstall all the same, add {CommandGate.OptionName}");
        }

        ClusterCommand.Warn(around, $"{what}: continuing, because {CommandGate.OptionName} was given");
    }

    private static ClusterSpec ReadAdopted(string file)
    {
        var spec = SpecOption.Read(file);
        return spec.Adopted
            ? spec
            : throw new CliException(
                $"--spec: Daytwo built '{spec.Name}', and removes its agents only with the whole cluster. Leave --spec out; afterwards "
                + $"'{StopAgent}' stops the agent of a machine",
                ExitCode.Usage);
    }

    /// <returns>The workers that were skipped, and keep their agent.</returns>
    private static async Task<IEnumerable<string>> RemoveAgents(ClusterSpec spec, bool isDryRun, Surroundings around, CancellationToken ct)
    {
        var names = spec.Machines.Select(machine => machine.Name);
        if (isDryRun)
        {
            around.Error.WriteLine($"would remove the agents and Daytwo's image from {string.Join(", ", names)}");
            return [];
        }

        var agents = new AgentInstaller(spec, around.Machines(spec.Ssh).Open, around.Time, ClusterCommand.Progress(around));
        var (machines, off) = await agents.Remove(DaytwoImage.Reference, ct);
        foreach (var worker in off)
        {
            ClusterCommand.Warn(around, worker.Warning(spec, "daytwo uninstall --spec"));
        }

        around.Error.WriteLine($"removed the agents from {machines} machines{PlanText.Skipped(off)}");
        return off.Select(worker => worker.Name);
    }

    private static async Task Remove(
        KubernetesClient client, Installation found, bool keepNamespace, Surroundings around, CancellationToken ct)
    {
        try
        {
            using var progress = around.Progress();
            await new Removal(client, around.Time, what => progress.Report(what, 0, null)).Run(keepNamespace, ct);
        }
        catch
        {
            // The next run may no longer find the EtcdBackups, and cannot say this.
            foreach (var backup in found.Backups.Where(backup => backup.Store is not null))
            {
                around.Error.WriteLine($"the snapshots of EtcdBackup {backup.EtcdBackup} stay in {backup.Store}");
            }

            throw;
        }
    }

    internal static void Describe(TextWriter text, UninstallReport report)
    {
        if (report.Objects.Count == 0)
        {
            text.WriteLine("Daytwo is not installed in this cluster");
            return;
        }

        foreach (var one in report.Objects.Where(_ => report.DryRun))
        {
            text.WriteLine($"would delete {one}");
        }

        foreach (var key in report.Keys)
        {
            text.WriteLine(
                $"{(report.DryRun ? "backup key" : key.File is null ? "kept backup key" : "saved backup key")} {key.Id ?? "(not usable)"} of Secret {key.Secret}{(key.File is null ? "" : $": {key.File}")}");
        }

        if (!report.DryRun)
        {
            text.WriteLine($"deleted {report.Objects.Count} objects; {(report.RemainingAgents.Count == 0 ? "Daytwo" : "the operator")} is uninstalled");
        }

        if (report.RemainingAgents.Count > 0)
        {
            text.WriteLine(
                $"The agents keep running as root on {string.Join(", ", report.RemainingAgents)}. 'daytwo uninstall --spec cluster.yaml' removes "
                + $"them from an adopted cluster. On other machines, '{StopAgent}' stops them");
        }

        if (report.FirstExpiry is { } first)
        {
            text.WriteLine(
                $"Without Daytwo, renew the cluster's certificates yourself. The first expires on {first.ExpiresAt.UtcDateTime:yyyy-MM-dd}: "
                + $"{first.Path} of {first.Host}");
        }

        if (report.Backups.Count > 0)
        {
            text.WriteLine("Stored snapshots stay; 'daytwo backup list --store STORE --encryption-key FILE' shows them:");
            var table = new TextTable("BACKUP", "STORE", "KEY");
            foreach (var backup in report.Backups)
            {
                table.Add(
                    backup.EtcdBackup,
                    backup.Store ?? "no backup yet",
                    backup.KeySecret is { } secret
                        ? report.Keys.FirstOrDefault(key => key.Secret == secret)?.File ?? $"Secret {secret}"
                        : "not encrypted");
            }

            table.Write(text);
        }
    }
}

/// <summary>What the user asked for.</summary>
internal sealed record UninstallRequest(string? SaveKeys = null, bool KeepNamespace = false, bool DryRun = false)
{
    /// <summary>Whether an unfinished rotation or upgrade may be deleted.</summary>
    public bool IgnoresOperations { get; init; }

    /// <summary>Comes before the first change, and throws unless the user agrees.</summary>
    public Func<Installation, Task> Confirm { get; init; } = _ => Task.CompletedTask;
}

/// <summary>What was deleted, or would be, and what stays.</summary>
internal sealed record UninstallReport(
    bool DryRun,
    IReadOnlyList<string> Objects,
    IReadOnlyList<SavedKey> Keys,
    IReadOnlyList<StoredBackups> Backups,
    UnrenewedCertificate? FirstExpiry)
{
    /// <summary>The machines whose agent keeps running.</summary>
    public IReadOnlyList<string> RemainingAgents { get; init; } = [];
}

/// <summary>A backup key, and the file that it was saved in.</summary>
internal sealed record SavedKey(string Secret, string? Id, string? File);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(UninstallReport))]
internal sealed partial class UninstallJson : JsonSerializerContext;
