using System.Globalization;
using System.Text.Json;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Spec;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Lab.Base;
using Daytwo.Lab.Machines;
using Daytwo.Lab.Networks;
using Daytwo.Lab.Requirements;
using Daytwo.LocalCluster.Processes;
using Daytwo.Pki.Keys;
using Daytwo.Waiting;

namespace Daytwo.Lab.Setup;

/// <summary>
/// <c>daytwo lab up</c>: machines on this host, and on them a cluster that is built over ssh like any other.
/// </summary>
/// <remarks>
/// Guarantee: called again after an interruption, a power cut of machines or a restart of the host, it goes on where it was; machines keep
/// their disks and addresses.
/// </remarks>
/// <param name="progress">Gets a line for each finished stage.</param>
public sealed class LabUp(LabPlace place, DebianRelease debian, LabTools tools, TimeProvider time, Action<string> progress)
{
    /// <summary>In the folder of a lab that was complete once.</summary>
    private const string Complete = "complete";

    /// <summary>EWOULDBLOCK: another process holds the lock.</summary>
    private const int WouldBlock = 11;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    /// <param name="bare">Make the machines, and no cluster on them.</param>
    public async Task Run(ClusterSpec spec, bool bare, CancellationToken ct)
    {
        var begun = time.GetTimestamp();
        LabRequirements.Check(await LabHostReader.Read(place, ct), Demand(spec, bare));
        var coreDns = bare ? null : await tools.Programs.Find("coredns", null, ct);
        var store = await FindStore(ct);
        var (shared, images) = await FillCache(spec, store, coreDns, ct);

        LabFolders.Create(place);
        debian.Record(place);
        var keys = await LabKeys.Create(place, tools.Program, ct);
        var storeKey = store is null ? null : keys.Store;
        await Stage(
            $"machines: {string.Join(' ', spec.Machines.Select(machine => machine.Name))}",
            () => Boot(spec, LabSpec.Machines(spec, keys, storeKey), shared, ct));
        var port = await Relay(ct);
        if (bare)
        {
            progress($"https://127.0.0.1:{port} leads to port 6443 of {spec.Balancer.Name}, once something listens there");
            return;
        }

        await LabCloud.Start(place, tools.Program, shared, ct);
        var builder = new ClusterBuilder(spec, tools.Open, tools.Programs, time, (_, _) => { });
        // No turn is taken: machines that lost their power start together.
        var options = new ApplyOptions { NeedsAdministrator = NeedsAdministrator };
        var built = await Stage("cluster: set up over ssh", () => builder.Apply(options, ct));
        using var transport = await Connect(spec, port, built.Administrator, ct);
        var client = new KubernetesClient(transport);
        var readiness = new ClusterReadiness(client, time);
        var isNew = built.Administrator is not null || !File.Exists(place.File(Complete));
        var needsImages = isNew || built.Done.Any(plan => plan.Changes.Any(change => change.Subject == "containerd"));
        await Task.WhenAll(
            Stage("API: ready", () => readiness.Api(Timeout, ct)),
            needsImages ? Stage("images: on the workers", () => WorkerImages.Import(spec, tools.Open, images, ct)) : Task.CompletedTask);
        if (isNew)
        {
            await ClusterObjects.Create(client, spec, ct);
            await Stage("Daytwo: installed", () => new LabOperator(place, tools, time).Install(spec, client, storeKey, ct));
        }
        else
        {
            // There may be more workers than before.
            await ClusterDescription.Update(client, spec, progress, ct);
        }

        await Stage("nodes and DNS: ready", async () =>
        {
            await readiness.Nodes(spec, Timeout, ct);
            await NodeRanges.Write(client, built.PodRanges, ct);
            await readiness.Dns(Timeout, ct);
        });
        await File.WriteAllTextAsync(place.File(Complete), "", ct);
        progress($"up after {Human.Duration(time.GetElapsedTime(begun))}");
    }

    /// <summary>Machines that run have what they need already.</summary>
    private LabDemand Demand(ClusterSpec spec, bool bare)
    {
        var running = new LabMachines(place, time).Running();
        var starting = spec.Machines.Where(machine => !running.Contains(machine.Name)).ToArray();
        return new LabDemand(
            Machines: starting.Length,
            Controllers: bare ? 0 : starting.Count(spec.Controllers.Contains),
            Workers: bare ? 0 : starting.Count(spec.Workers.Contains),
            IsNew: !place.Exists,
            IsCached: Directory.Exists(DebianBase.FolderOf(debian)));
    }

    /// <returns>Null when there is no S3 server to be had. A lab works without one.</returns>
    private async Task<ProgramFile?> FindStore(CancellationToken ct)
    {
        try
        {
            return await tools.Programs.Find("versitygw", null, ct);
        }
        catch (BootstrapException e)
        {
            progress($"the lab gets no S3 server and no {LabOperator.BackupFile}: {e.Message}");
            return null;
        }
    }

    /// <summary>All labs of this host share the cache, and fill it one at a time.</summary>
    /// <param name="coreDns">Null when the lab needs no images.</param>
    /// <returns>The folder whose files all machines see, and the archives of the images.</returns>
    private async Task<(string Shared, IReadOnlyList<string> Images)> FillCache(
        ClusterSpec spec, ProgramFile? store, ProgramFile? coreDns, CancellationToken ct)
    {
        LabFolders.CreateCache();
        await using var turn = await new Poll(time, TimeSpan.FromMilliseconds(200)).Retry(
            () => Task.FromResult(new FileStream(LabPlace.Cache + "/lock", FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None)),
            e => e is IOException { HResult: WouldBlock },
            ct);
        var images = coreDns is null ? Task.FromResult<IReadOnlyList<string>>([]) : LabImages.Make(tools, coreDns.Path);
        var shared = await Stage(
            $"binaries: Kubernetes {spec.Versions.Kubernetes}, etcd {spec.Versions.Etcd}",
            () => LabPrograms.Share(spec, tools.Programs, store, ct));
        await LabPrograms.ShareReleases(shared, tools.Catalog, tools.Programs, ct);
        await LabPrograms.ShareArchives(shared, tools.Catalog, ct);
        var isCached = Directory.Exists(DebianBase.FolderOf(debian));
        await Stage(isCached ? "Debian: from the cache" : "Debian: made by debootstrap", () => DebianBase.Create(debian, progress, ct));
        if (coreDns is null)
        {
            return (shared, []);
        }

        string[] archives = [await LabImages.MakePause(debian), .. await images];
        LabImages.Share(shared, archives);
        return (shared, archives);
    }

    private bool NeedsAdministrator(string authority) =>
        !Administrator.HasKubeconfig(place.File(LabSpec.Kubeconfig), authority);

    private async Task Boot(ClusterSpec spec, IReadOnlyList<LabMachine> machines, string shared, CancellationToken ct)
    {
        using (var file = new StringWriter())
        {
            YamlText.Write(file, JsonSerializer.SerializeToNode(spec, SpecJson.Default.ClusterSpec));
            await File.WriteAllTextAsync(place.File(LabSpec.SpecFile), file.ToString(), ct);
        }

        var all = new LabMachines(place, time);
        await new LabNetwork(place).Create(machines, all.Running(), ct);
        await Task.WhenAll(machines.Select(machine => all.Start(machine, shared, ct)));
    }

    /// <summary>Lets clients on this host reach the balancer, on a loopback port that stays the same.</summary>
    private async Task<string> Relay(CancellationToken ct)
    {
        var portFile = place.File(LabSpec.PortFile);
        if (!File.Exists(portFile))
        {
            await File.WriteAllTextAsync(portFile, FreePort.Take().ToString(CultureInfo.InvariantCulture), ct);
        }

        if (!Detached.Find(portFile).Any())
        {
            Detached.Start(place.File("relay.log"), tools.Program, ["lab", "relay", portFile]);
        }

        return await File.ReadAllTextAsync(portFile, ct);
    }

    private async Task<HttpApiTransport> Connect(ClusterSpec spec, string port, Administrator? administrator, CancellationToken ct)
    {
        var kubeconfig = place.File(LabSpec.Kubeconfig);
        if (administrator is not null)
        {
            PrivateFile.Write(kubeconfig, administrator.Kubeconfig(spec.Name, $"https://127.0.0.1:{port}"));
            if (tools.SudoUser is { Length: > 0 } user)
            {
                // The user who made the lab uses it without sudo.
                await Command.Run("chown", ["--", user, kubeconfig], ct);
            }
        }

        return new HttpApiTransport(tools.ReadKubeconfig(kubeconfig), time);
    }

    private async Task Stage(string what, Func<Task> work) => await Stage(what, async () =>
    {
        await work();
        return true;
    });

    /// <summary>Says what was done and how long it took.</summary>
    private async Task<T> Stage<T>(string what, Func<Task<T>> work)
    {
        var begun = time.GetTimestamp();
        var result = await work();
        progress($"{what} ({Human.Duration(time.GetElapsedTime(begun))})");
        return result;
    }
}
