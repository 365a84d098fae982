using System.CommandLine;
using System.Runtime.Versioning;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Backups;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Platforms;
using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Hosts.Checking;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.State;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Operator.EtcdClients;
using Daytwo.Operator.MachineCopies;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Cli.Kits;

/// <summary><c>daytwo backup setup</c>.</summary>
/// <remarks>Guarantee: the kit is on disk before anything is encrypted or sealed with its keys.</remarks>
internal sealed class BackupSetup(Surroundings around)
{
    private readonly Option<string> _spec = SpecOption.Required(around);
    private readonly StoreOptions _store = new("--store", required: true, "Where the backups go: s3://BUCKET/PREFIX");
    private readonly ClusterOptions _cluster = new();
    private readonly Option<bool> _dryRun = CommonOptions.DryRun("the EtcdBackup, after all checks");
    private readonly Option<OutputFormat> _output = CommonOptions.Output();
    private readonly Option<bool> _newKit = new("--new-kit") { Description = "Seal for this kit although the machines seal for another" };
    private readonly ValueOption<string?> _include = new("--include", "PATH,…", "Further files and folders that the machines seal from now on");
    private readonly Option<string> _kit = new(Kit.Option)
    {
        Description = "The folder to make, which you then keep offline; or the one of an earlier run",
        HelpName = "DIR",
        Required = true,
    };

    public static Command Create(Surroundings around)
    {
        var setup = new BackupSetup(around);
        setup._output.Description = "How --dry-run prints the EtcdBackup";
        var command = new Command("setup", "Set up backups of an adopted cluster, and make the kit that rebuilds its control plane")
        {
            setup._spec, setup._kit, setup._include, setup._newKit, setup._dryRun, setup._output,
        };
        setup._store.AddTo(command);
        setup._cluster.AddTo(command);
        return command
            .WithExamples(
                "daytwo backup setup --spec cluster.yaml --store s3://etcd-backups/prod --kit prod-kit",
                "daytwo backup setup --spec cluster.yaml --store s3://etcd-backups/prod --kit prod-kit --dry-run -o yaml    # for Git")
            .Runs((parsed, ct) => OperatingSystem.IsLinux() ? setup.Run(parsed, ct) : throw LinuxOnly.Refusal(SpecOption.Name));
    }

    [SupportedOSPlatform("linux")]
    private async Task<int> Run(ParseResult parsed, CancellationToken ct)
    {
        var (spec, folder, settings) = (Spec(parsed), parsed.GetValue(_kit)!, _store.Bucket(parsed));
        var kit = FindKit(folder, spec, settings);
        var paths = (parsed.GetValue(_include) ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var sealing = new SealingSetup(around, spec, [.. paths.Select(path => Path.TrimEndingDirectorySeparator(path))]);
        var (machines, connection) = (around.Machines(spec.Ssh), _cluster.Connection(parsed, around.Time));
        using var api = machines.Link(spec, connection, around.Time);
        var client = new KubernetesClient(api);
        await SameCluster.Require(spec, machines, connection, api, ct);
        await RequireOperator(client, ct);
        var (members, identity) = await Survey(spec, sealing, ct);
        sealing.Check(kit, parsed.GetValue(_newKit));
        await using var store = ObjectStores.Open(settings, around.Time);
        await store.List(MachineStore.FolderOf(spec.Controllers[0].Name), ct).AnyAsync(ct);

        var backup = new WantedBackup(client, await client.ListIfInstalled(Kinds.EtcdBackups, ct), settings, around);
        var manifest = backup.Manifest(members);
        backup.Check();
        await backup.Try(manifest, ct);
        var backupKey = BackupKey(kit, await backup.KeyInCluster(ct), backup.Name);
        if (!backup.HasCredentials && backup.Present is null)
        {
            ClusterCommand.Warn(around, "the environment has no lasting AWS key, so the operator and the machines use the roles of their instances");
        }

        if (parsed.GetValue(_dryRun))
        {
            around.Printer(parsed.GetValue(_output))
                .Print(manifest, KubernetesJson.Default.JsonObject, text => YamlText.Write(text, manifest));
            return ExitCode.Success;
        }

        var pages = new KitPages(InputFile.Text(SpecOption.Name, parsed.GetValue(_spec)!), KitRunbook.Of(spec, settings.Address));
        var isWritten = kit?.Follow(pages) ?? true;
        kit ??= Kit.Create(folder, new KitSubject(spec.Name, identity), settings, backupKey, pages);
        around.Output.WriteLine(isWritten ? $"wrote the kit {folder}" : $"the kit {folder} is current");
        if (backup.Present is null && await backup.Find(EtcdClientDecisions.SecretName, ct) is null)
        {
            await EtcdClientSecret.Create(spec, machines.Open, new Installer(client, around.Time), ct);
        }

        await sealing.Run(kit, store, ct);
        await new FirstBackup(client, around).Prove(await backup.Create(manifest, backupKey, ct), ct);
        around.Output.WriteLine($"Whoever has {folder} owns the cluster: keep it offline, on two media. On the worst day, follow {kit.RunbookFile}");
        return ExitCode.Success;
    }

    private ClusterSpec Spec(ParseResult parsed)
    {
        if (parsed.GetValue(_output) != OutputFormat.Table && !parsed.GetValue(_dryRun))
        {
            throw new CliException("--output prints the EtcdBackup of a dry run: add --dry-run, or leave --output out", ExitCode.Usage);
        }

        var spec = SpecOption.Read(parsed.GetValue(_spec)!);
        return spec.Adopted ? spec : throw new CliException(
            $"Daytwo has built the cluster '{spec.Name}', so it needs no kit: create an EtcdBackup, and run 'daytwo cluster keys backup'",
            ExitCode.Usage);
    }

    private static Kit? FindKit(string folder, ClusterSpec spec, S3Settings store)
    {
        var kit = Kit.Find(folder);
        if (kit is not null && (kit.Index.Cluster, kit.Store.Address, kit.Store.Endpoint) != (spec.Name, store.Address, store.Endpoint))
        {
            throw new CliException(
                $"{Kit.Option}: {folder} is for the cluster '{kit.Index.Cluster}' and {kit.Store.Address} at {kit.Store.Endpoint?.Host ?? "AWS"}. "
                + "A kit is never overwritten: name a new folder, with --new-kit",
                ExitCode.Usage);
        }

        return kit;
    }

    private static string BackupKey(Kit? kit, string? inCluster, string backup) =>
        kit is not null && inCluster is not null && kit.BackupKeyText.Trim() != inCluster.Trim()
            ? throw new CliException(
                $"{Kit.Option}: the EtcdBackup {backup} has another key than {kit.Folder}. Keep that kit for older snapshots, and name a new "
                + "folder, with --new-kit. Nothing was changed")
            : inCluster ?? kit?.BackupKeyText ?? Installer.NewBackupKey();

    private async Task RequireOperator(KubernetesClient client, CancellationToken ct)
    {
        var kinds = await new Installer(client, around.Time).Installed(ct);
        if (kinds?.Has(Kinds.EtcdBackups.Type) != true || (await client.ListIfInstalled(Kinds.Hosts, ct)).Count == 0)
        {
            throw new CliException("the cluster lacks the operator or its agents: run 'daytwo install --spec cluster.yaml' first");
        }
    }

    /// <returns>The addresses of etcd, and the identity of the cluster.</returns>
    private async Task<(string[] Members, string Identity)> Survey(ClusterSpec spec, SealingSetup sealing, CancellationToken ct)
    {
        var (members, authority) = (Array.Empty<string>(), (string?)null);
        var check = new CheckRun(around, spec)
        {
            Surveyed = survey =>
            {
                members = [.. survey.Members.Select(member => new EtcdEndpoints(member).Remote).OfType<Uri>().Select(EtcdEndpoints.Text)];
                authority = survey.CertificatesOf(Authority.Cluster);
                return sealing.Survey(survey, ct);
            },
        };
        var verdicts = await check.Run([Jobs.Agents, Jobs.Backup, Jobs.Drill, Jobs.Restore], ct);
        if (verdicts.Any(verdict => verdict.Obstacles.Count > 0))
        {
            CheckText.Write(around.Error, verdicts);
            throw new CliException("nothing was changed; remove the causes above, and run the command again");
        }

        return (members, KeyIdentity.Of(authority ?? throw new CliException("no kube-apiserver names the cluster's CA with --client-ca-file")));
    }
}
