using System.CommandLine;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Cli.Output;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Operator.RestoreDrills;
using Daytwo.Operator.Secrets;

namespace Daytwo.Cli.Upgrades;

/// <summary><c>daytwo upgrade rehearse</c>.</summary>
internal static class RehearseCommand
{
    private static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    public static Command Create(Surroundings around)
    {
        var (cluster, output, ignore) = (new ClusterOptions(), CommonOptions.Output(), CommandGate.Option());
        var release = new Argument<string>("VERSION") { Description = "The release, such as v1.37.1" };
        var backup = new ValueOption<string?>("--backup", "NAME", "The EtcdBackup (default: the one with the newest snapshot in S3)");
        var host = new ValueOption<string?>("--host", "HOST", "The control plane machine whose flags are used (default: one that is well)");
        var command = new Command("rehearse", "Try a release on a copy of the newest snapshot; the cluster is not changed; exits 1 on findings")
        {
            release, backup, host, ignore, output,
        };
        release.Validators.Add(ReleaseArgument.Check);
        cluster.AddTo(command);
        return command.WithExamples("daytwo upgrade rehearse v1.37.1").Runs(async (parsed, ct) =>
        {
            using var transport = around.Api(cluster.Connection(parsed, around.Time), around.Time);
            var (client, version) = (new KubernetesClient(transport), $"v{ReleaseArgument.Parse(parsed.GetValue(release))}");
            var hosts = (await ReportedHosts.Read(client, ct)).All;
            var machine = ChooseMachine(hosts, parsed.GetValue(host), version, around.Time.GetUtcNow());
            var source = await ChooseBackup(client, hosts, parsed.GetValue(backup), ct);
            await new CommandGate(around, OperationKind.Drill, parsed.GetValue(ignore)).Pass(transport, ct);

            var done = await Rehearse(client, machine, source, version, around, ct);
            var result = done.Result ?? throw new CliException(RehearsalGate.Describe(done));
            around.Printer(parsed.GetValue(output)).Print(done, CrdsJson.Default.UpgradeRehearsal, text => Write(text, around.Ink, done));
            return result.Findings is null ? ExitCode.Success : ExitCode.Failed;
        });
    }

    private static Host ChooseMachine(IReadOnlyList<Host> hosts, string? name, string version, DateTimeOffset now)
    {
        if (hosts.OpenTrial() is { } open)
        {
            throw new CliException(TrialText.Blocking(open));
        }

        if ((RestoreHold.Of(hosts) ?? UpgradePlan.Of(new NodeUpgradeSpec { Version = version }, hosts).Refusal?.ToString()) is { } refusal)
        {
            throw new CliException(refusal);
        }

        Host[] servers = [.. hosts.Where(host => host.Status.Role == HostRole.Controller && (name is null || host.Metadata.Name == name))];
        if (servers.Length == 0)
        {
            throw new CliException($"--host: '{name}' is not a control plane machine; 'kubectl get hosts' lists them", ExitCode.NotFound);
        }

        // In the middle of an upgrade, only a machine with the old release has something to compare.
        var oldest = servers.Where(host => "v" + host.Program("kube-apiserver")?.Version != version).ToArray();
        return DrillDecisions.Fittest(oldest.Length > 0 ? oldest : servers, now)
            ?? throw new CliException($"{name ?? "each machine that could rehearse"} is paused or not Ready; 'daytwo status' shows why");
    }

    private static async Task<EtcdBackup> ChooseBackup(
        KubernetesClient client, IReadOnlyList<Host> hosts, string? name, CancellationToken ct)
    {
        var all = await client.ListIfInstalled(Kinds.EtcdBackups, ct);
        EtcdBackup[] candidates = [.. all.Where(backup => name is null || backup.Metadata.Name == name)];
        if (RehearsalGate.Newest(candidates, hosts) is { } found)
        {
            return found;
        }

        if (candidates.Min(backup => backup.Metadata.Unreadable) is { } fault)
        {
            throw new CliException($"{fault}; 'daytwo status' says what to do");
        }

        throw new CliException(
            name is null ? RehearsalGate.NoSnapshot : $"--backup: no EtcdBackup '{name}' has a snapshot in S3; 'kubectl get etcdbackups' lists them",
            ExitCode.NotFound);
    }

    private static async Task<UpgradeRehearsal> Rehearse(
        KubernetesClient client, Host machine, EtcdBackup backup, string version, Surroundings around, CancellationToken ct)
    {
        HostTaskSpec order;
        try
        {
            var secrets = new NamedSecrets(client, Kinds.SecretsNamespace) { Reader = "You" };
            order = await new SealedOrders(client, secrets).Rehearsal(backup, machine, version, ct);
        }
        catch (SecretProblemException e)
        {
            throw new CliException(e.Message);
        }

        var taken = backup.Status.LastSuccess!.StartedAt;
        around.Error.WriteLine($"{machine.Metadata.Name} rehearses {version} on the data of {taken:u} (EtcdBackup {backup.Metadata.Name})");
        var holder = ControlPlaneTurn.Identity(TaskFollower.RehearseCommand);
        await using var turn = await ControlPlaneTurn.Take(client.Transport, holder, around, ct);
        var task = await NamedMachine.Finish(client, machine, order with { Holder = holder }, Limit, around, ct);
        var now = around.Time.GetUtcNow();
        return RehearsalGate.Record(task, TaskFollower.EndOf(task, now)!, now);
    }

    private static void Write(TextWriter output, Ink ink, UpgradeRehearsal done)
    {
        var text = new LineWriter(output);
        text.WriteLine(RehearsalGate.Describe(done));
        foreach (var finding in done.Result!.Findings ?? [])
        {
            text.WriteLine($"{ink.Bad(finding.Name)}: {finding.Message}");
        }

        foreach (var remark in RehearsalGate.Remarks(done.Result))
        {
            text.WriteLine(remark);
        }
    }
}
