using System.CommandLine;
using System.Runtime.Versioning;
using Daytwo.Backup.Reading;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Backups;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Platforms;
using Daytwo.Cli.Restoring;
using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Transport;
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
    private readonly SourceOptions _etcd = new(around.Variable, ", to protect only the data of a cluster without a spec");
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
        setup._spec.Required = false;
        var command = new Command("setup", "Set up backups of a cluster that you built, and make the kit that rebuilds its control plane")
        {
            setup._spec, setup._kit, setup._include, setup._newKit, setup._dryRun, setup._output,
        };
        setup._store.AddTo(command);
        setup._etcd.AddTo(command);
        setup._cluster.AddTo(command);
        return command
            .WithExamples(
                "daytwo backup setup --spec cluster.yaml --store s3://etcd-backups/prod --kit prod-kit",
                "daytwo backup setup --spec cluster.yaml --store s3://etcd-backups/prod --kit prod-kit --dry-run -o yaml    # for Git",
                "daytwo backup setup --endpoints 10.0.0.10:2379 --cacert ca.crt --cert client.crt --key client.key --store s3://etcd-backups/prod --kit prod-kit")
            .Runs((parsed, ct) => OperatingSystem.IsLinux() ? setup.Run(parsed, ct) : throw LinuxOnly.Refusal(SpecOption.Name));
    }

    [SupportedOSPlatform("linux")]
    private async Task<int> Run(ParseResult parsed, CancellationToken ct)
    {
        if (parsed.GetValue(_output) != OutputFormat.Table && !parsed.GetValue(_dryRun))
        {
            throw new CliException("--output prints the EtcdBackup of a dry run: add --dry-run, or leave --output out", ExitCode.Usage);
        }

        var (spec, scope) = Scope(parsed);
        var (folder, settings) = (parsed.GetValue(_kit)!, _store.Bucket(parsed));
        var kit = FindKit(folder, scope.Cluster, settings);
        using var api = await Link(spec, parsed, ct);
        var client = new KubernetesClient(api);
        await RequireOperator(client, ct);
        await using var store = ObjectStores.Open(settings, around.Time);
        var found = await scope.Check(client, kit, ct);
        // Shows that the credentials work.
        await store.List(MachineStore.Root, ct).AnyAsync(ct);

        var backup = new WantedBackup(client, await client.ListIfInstalled(Kinds.EtcdBackups, ct), settings, around);
        var manifest = backup.Manifest(found);
        backup.Check();
        var pages = scope.Pages(await backup.Try(manifest, ct), settings.Address);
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

        var isWritten = kit?.Follow(pages) ?? true;
        kit ??= Kit.Create(folder, found.Subject, settings, backupKey, pages);
        HideFromGit(kit);
        around.Output.WriteLine(isWritten ? $"wrote the kit {folder}" : $"the kit {folder} is current");
        await scope.Prepare(client, backup, kit, store, ct);
        await OpenWithKit(kit, await scope.Prove(client, await backup.Create(manifest, backupKey, ct), ct), ct);
        around.Output.WriteLine(scope.Summary(kit));
        return ExitCode.Success;
    }

    private void HideFromGit(Kit kit)
    {
        try
        {
            kit.HideFromGit();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A kit on a read-only medium is in no repository.
            ClusterCommand.Warn(around, $"{kit.Folder} gets no .gitignore: {e.Message}");
        }
    }

    /// <summary>The kit keeps the settings that it was made with, and an EtcdBackup that was there before has its own.</summary>
    private async Task OpenWithKit(Kit kit, string snapshot, CancellationToken ct)
    {
        try
        {
            using var key = kit.BackupKey();
            await using var store = ObjectStores.Open(kit.Store, around.Time);
            using var choice = new StoredChoice(store, key, snapshot, wanted: null);
            await choice.Make(begun: null, ct);
        }
        catch (Exception e) when (e is CliException or StoreException or SnapshotUnreadableException)
        {
            throw new CliException(
                $"{kit.Folder} does not open the snapshot {snapshot}: {e.Message}\nName the store as the EtcdBackup has it, and a new folder "
                + "with --new-kit",
                ExitCode.Failed,
                e);
        }
    }

    private (ClusterSpec? Spec, ISetupScope Scope) Scope(ParseResult parsed)
    {
        if (_etcd.IsGiven(parsed) || (parsed.GetValue(_spec) is null && around.Variable("ETCDCTL_ENDPOINTS") is { Length: > 0 }))
        {
            if (new Option[] { _spec, _include }.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false }) is { } other)
            {
                throw new CliException($"--endpoints is for a cluster without a spec: leave it out, or {other.Name}", ExitCode.Usage);
            }

            var (endpoints, login) = _etcd.ForOperator(parsed);
            return (null, new DataScope(around, endpoints, login));
        }

        var file = parsed.GetValue(_spec) ?? throw new CliException(
            $"{SpecOption.Name} is missing: 'daytwo cluster adopt' writes a spec. To protect only etcd's data, name --endpoints, --cacert, "
            + "--cert and --key instead",
            ExitCode.Usage);
        var text = InputFile.Text(SpecOption.Name, file);
        var spec = SpecReader.Read(text, file);
        if (!spec.Adopted)
        {
            throw new CliException(
                $"Daytwo has built the cluster '{spec.Name}', so it needs no kit: create an EtcdBackup, and run 'daytwo cluster keys backup'",
                ExitCode.Usage);
        }

        string[] paths = [.. CommaList.Of(parsed.GetValue(_include)).Select(path => Path.TrimEndingDirectorySeparator(path))];
        return (spec, new MachineScope(around, spec, text, paths, parsed.GetValue(_newKit)));
    }

    private async Task<ApiLink> Link(ClusterSpec? spec, ParseResult parsed, CancellationToken ct)
    {
        var connection = _cluster.Connection(parsed, around.Time);
        if (spec is null)
        {
            return new ApiLink(new HttpApiTransport(connection, around.Time));
        }

        var machines = around.Machines(spec.Ssh);
        var api = machines.Link(spec, connection, around.Time);
        try
        {
            await SameCluster.Require(spec, machines, connection, api, ct);
            return api;
        }
        catch
        {
            api.Dispose();
            throw;
        }
    }

    private static Kit? FindKit(string folder, string? cluster, S3Settings store)
    {
        var kit = Kit.Find(folder);
        if (kit is not null && (kit.Index.Cluster, kit.Store.Address, kit.Store.Endpoint) != (cluster, store.Address, store.Endpoint))
        {
            var subject = kit.Index.Cluster is { } name ? $"the cluster '{name}'" : "a cluster without a spec";
            throw new CliException(
                $"{Kit.Option}: {folder} is for {subject} and {kit.Store.Address} at {kit.Store.Endpoint?.Host ?? "AWS"}. "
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
        if ((await new Installer(client, around.Time).Installed(ct))?.Has(Kinds.EtcdBackups.Type) != true)
        {
            throw new CliException("the cluster lacks the operator: run 'daytwo install' first, with --spec if you have a spec");
        }
    }
}
