using System.CommandLine;
using Daytwo.AgentApi;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Notifications;
using Daytwo.Cli.Output;
using Daytwo.Cli.Restoring;
using Daytwo.Cli.Version;
using Daytwo.Crds;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator;
using Daytwo.Operator.Receivers;
using Daytwo.Releases;

namespace Daytwo.Cli.Install;

/// <summary><c>daytwo install</c>.</summary>
internal static class InstallCommand
{
    public static Command Create(Surroundings around)
    {
        var cluster = new ClusterOptions();
        var image = ImageOption.Create();
        var kinds = KindsOption.Create(
            "Custom resources to install, or 'all': the operator gets only the rights that these need (default: as it is, at first all)");
        var spec = SpecOption.Optional(
            "The cluster's spec: also installs or upgrades the agents of its machines, and creates the Secret 'etcd-client'");
        var notify = NotifySecretOption.Create("as it is");
        var (dryRun, output) = (CommonOptions.DryRun("the objects; this needs no cluster"), CommonOptions.Output());
        output.Description = "How --dry-run prints the objects";
        var command = new Command("install", "Install the operator and its CRDs in a cluster, or upgrade them")
        {
            image, kinds, spec, notify, dryRun, output,
        };
        var skip = new SkipOption();
        skip.AddTo(command);
        cluster.AddTo(command);
        return command
            .WithExamples(
                "daytwo install",
                "daytwo install --image registry.example.com/daytwo:0.1.0",
                "daytwo install --kinds EtcdBackup         # backups and nothing else",
                "daytwo install --notify-secret chat       # concerns go to the URL in that Secret",
                "daytwo install --dry-run -o yaml         # the manifests, to review or to put into Git",
                "daytwo install --spec cluster.yaml")
            .Runs(async (parsed, ct) =>
            {
                // Refused before anything is changed.
                var secret = NotificationSettings.ParseSecret(parsed.GetValue(notify));
                var wanted = parsed.GetValue(spec) is { } file ? SpecOption.Read(file) : null;
                var request = new Request(parsed.GetValue(kinds), parsed.GetValue(image), parsed.GetValue(notify), wanted);
                if (parsed.GetValue(dryRun))
                {
                    var preview = new InstallPreview(request.Kinds ?? KindSelection.All, request.Image, secret);
                    preview.Print(around.Output, parsed.GetValue(output));
                    if (wanted is not null)
                    {
                        ClusterCommand.Warn(around, "what --spec adds, such as agents and the Secret etcd-client, is not shown");
                    }

                    return ExitCode.Success;
                }

                if (parsed.GetValue(output) != OutputFormat.Table)
                {
                    throw new CliException("--output prints the objects of a dry run: add --dry-run, or leave --output out", ExitCode.Usage);
                }

                var connection = cluster.Connection(parsed, around.Time);
                using var transport = around.Api(connection, around.Time);
                var client = new KubernetesClient(transport);
                await RequireRelease(client, ct);
                var owner = await Owner(client, request, around, ct);
                var machines = wanted is null ? null : around.Machines(wanted.Ssh);
                if (wanted is not null)
                {
                    await SameCluster.Require(wanted, machines!, connection, transport, ct);
                }

                var off = await Install(client, request, owner, machines, around, ct);
                skip.RequireNamed(parsed, off.Select(worker => worker.Name));
                return ExitCode.Success;
            });
    }

    /// <summary>An older apiserver would take a part of the objects, and refuse the rest.</summary>
    private static async Task RequireRelease(KubernetesClient client, CancellationToken ct)
    {
        var served = (await new DiscoveryClient(client.Transport).Version(ct)).OrNull();
        if (KubernetesReleases.ObjectionToInstall(served?.GitVersion) is { } objection)
        {
            throw new CliException(objection, ExitCode.Failed);
        }
    }

    /// <returns>The tool whose objects stay as they are; null when this command writes them.</returns>
    /// <exception cref="CliException">The request would change a Helm release, whose next upgrade would then meet conflicts.</exception>
    private static async Task<DeployingTool?> Owner(KubernetesClient client, Request request, Surroundings around, CancellationToken ct)
    {
        var tool = await DeployingTool.Find(client, ct);
        if (tool is null || request is { Spec: not null, Kinds: null, Image: null, NotifySecret: null })
        {
            return tool;
        }

        if (tool.IsHelm)
        {
            throw new CliException(
                $"the operator belongs to {tool.Name}. Change it with 'helm upgrade' and the values image, kinds and notifySecret. "
                + "For the agents, run 'daytwo install --spec cluster.yaml' without those options",
                ExitCode.Usage);
        }

        ClusterCommand.Warn(around, $"the operator belongs to {tool.Name}, which may undo this. Make the same change in Git");
        return null;
    }

    /// <returns>The workers that were skipped.</returns>
    private static async Task<IReadOnlyList<OffWorker>> Install(
        KubernetesClient client, Request request, DeployingTool? owner, IMachines? machines, Surroundings around, CancellationToken ct)
    {
        var (spec, selected) = (request.Spec, request.Kinds ?? await new Installer(client, around.Time).Installed(ct) ?? KindSelection.All);
        var image = owner?.Image ?? request.Image ?? KeptImage.Of(await OperatorDeployment.Find(client, ct));
        var runsOwnImage = image is null || image == DaytwoImage.Reference;
        var needsWorkers = runsOwnImage || selected.Has(Kinds.Hosts.Type);
        var off = spec is not null && needsWorkers ? await FindOff(spec, machines!, around, ct) : [];
        (string Machine, long Epoch)[] restored = [];
        if (spec is not null && selected.Has(Kinds.Hosts.Type))
        {
            await Agents(OffWorker.Without(spec, off), machines!, around).Check(ct);
            restored = await Resumption.Outdated(client, OffWorker.Without(spec, off), machines!, around.Time, ct);
        }

        var imported = spec is not null && runsOwnImage
            ? await ImageImport.OnWorkers(OffWorker.Without(spec, off), machines!, ThisProgram.Published("an image holds"), around, ct)
            : null;
        var installer = new Installer(client, around.Time)
        {
            NotifySecret = request.NotifySecret,
            Release = VersionInfo.Current.Version,
            ImportedDigests = imported,
        };

        if (owner is null)
        {
            await installer.Apply(selected, image, ct);
        }
        else
        {
            around.Output.WriteLine($"the operator belongs to {owner.Name}, and keeps its image {owner.Image}");
            if (!runsOwnImage)
            {
                ClusterCommand.Warn(around, "the agents get this binary. If the operator and its CRDs are older, upgrade them there");
            }
        }

        foreach (var (machine, epoch) in restored)
        {
            await Resumption.Write(client, new ObjectMetaWrite { Name = machine }, epoch, ct);
        }

        using (var progress = around.Progress())
        {
            await installer.Start(what => progress.Report(what, 0, null), ct);
        }

        around.Output.WriteLine("the operator is ready");
        await ReportNotifications(new NotificationSetup(client), around, ct);
        if (!selected.IsAll && request.Kinds is null && owner is null)
        {
            around.Output.WriteLine($"it still manages only {selected}; for the others, add --kinds all");
        }

        if (await LeftKinds.Read(client, selected, ct) is { Count: > 0 } left)
        {
            around.Output.WriteLine($"these CRDs are no longer managed; they stay with their objects: {string.Join(", ", left)}");
        }

        if (spec is not null)
        {
            // Agents and operator check against it what machines say.
            await ClusterDescription.Write(client, await OffWorker.ToDescribe(client, spec, off, ct), ct);
            if (selected.Has(Kinds.Hosts.Type))
            {
                await InstallAgents(spec, off, machines!, around, ct);
            }

            if (!spec.Adopted && selected.Has(Kinds.CertRotations.Type) && await LastResortRenewal.Ensure(client, ct))
            {
                around.Output.WriteLine($"created the CertRotation {LastResortRenewal.Name}, which renews certificates before they expire");
            }

            await TryEtcdClient(spec, machines!, installer, around, ct);
            around.Output.WriteLine();
            around.Output.Write(await new CheckRun(around, spec).Summary(ct));
        }

        return off;
    }

    private static async Task InstallAgents(
        ClusterSpec spec, IReadOnlyList<OffWorker> off, IMachines machines, Surroundings around, CancellationToken ct)
    {
        using var finder = ClusterCommand.Programs(around);
        var answering = OffWorker.Without(spec, off);
        await Agents(answering, machines, around).Install(machines.Programs(finder), warning => ClusterCommand.Warn(around, warning), ct);
        around.Output.WriteLine($"{answering.Machines.Count()} machines have this version's agent{PlanText.Skipped(off)}");
    }

    private static AgentInstaller Agents(ClusterSpec spec, IMachines machines, Surroundings around) =>
        new(spec, machines.Open, around.Time, ClusterCommand.Progress(around));

    /// <summary>A missing Secret is no reason to fail: its namespace exists only after the first installation.</summary>
    internal static async Task ReportNotifications(NotificationSetup notifications, Surroundings around, CancellationToken ct)
    {
        if (await notifications.Installed(ct) is not { } secret)
        {
            return;
        }

        if (await notifications.Problem(secret, ct) is { } problem)
        {
            ClusterCommand.Warn(around, $"notifications wait for their Secret. {problem}");
        }
        else
        {
            around.Output.WriteLine($"it sends concerns to the URL in the Secret {secret}");
        }
    }

    private static async Task<IReadOnlyList<OffWorker>> FindOff(
        ClusterSpec spec, IMachines machines, Surroundings around, CancellationToken ct)
    {
        var off = await OffWorker.Find(spec, machines.Open, around.Time, ct);
        foreach (var worker in off)
        {
            ClusterCommand.Warn(around, worker.Warning(spec, "daytwo install --spec"));
        }

        return off;
    }

    /// <summary>All but backups works without it, so a cluster whose etcd has no certificates is no reason to fail.</summary>
    private static async Task TryEtcdClient(
        ClusterSpec spec, IMachines machines, Installer installer, Surroundings around, CancellationToken ct)
    {
        try
        {
            var faults = await EtcdClientSecret.Create(spec, machines.Open, installer, ct);
            around.Output.WriteLine("created the Secret etcd-client");
            foreach (var fault in faults)
            {
                around.Error.WriteLine($"{fault}. That machine will not renew the Secret etcd-client until this command is run again");
            }
        }
        catch (Exception e) when (e is BootstrapException or HostException)
        {
            around.Error.WriteLine(
                $"the Secret etcd-client was not created, and EtcdBackups need it: {e.Message}. docs/reference/adopting.md says what to change; until then "
                + "'daytwo backup now' on a control plane machine makes backups");
        }
    }

    /// <summary>The options of the command; null where one was not given.</summary>
    private sealed record Request(KindSelection? Kinds, string? Image, string? NotifySecret, ClusterSpec? Spec);
}
