using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Renewal;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Etcd.Maintenance;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime;
using Daytwo.Runtime.Conditions;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Reporting;

/// <summary>Keeps the status of the machine's Host object current.</summary>
internal sealed partial class HostReporter(
    KubernetesClient client, Machine machine, HostProfile profile, AgentOptions options, RuntimeServices services) : IDisposable
{
    /// <summary>The API refuses a report with more.</summary>
    private const int MostReleases = 100;

    /// <summary>Asking every program for its version and certificate costs more than the rest, and changes rarely.</summary>
    private static readonly TimeSpan DescriptionAge = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    /// <summary>While something is wrong with the machine: many things mend themselves, and others wait for it.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(15);

    private static readonly ApplyRequest StatusApply = new("daytwo-agent", Force: true, Subresource: "status");

    private readonly ILogger _logger = services.Loggers.CreateLogger("Daytwo.Agent");
    private readonly SemaphoreSlim _hurry = new(0);
    private HostDescription? _found;
    private IReadOnlyList<string> _services = [];
    private long _epoch;
    private long _foundAt;
    private SyncTimes? _syncs;
    private volatile HostFault[] _faults = [];
    private volatile HostObstacle[] _obstacles = [];
    private volatile FileStamps? _certificates;
    private volatile ControlPlaneEdits? _edits;
    private volatile DescribedProcesses? _processes;
    private volatile bool _updatesItself;

    /// <summary>When EC2 takes the machine back; null while it has not said so.</summary>
    public DateTimeOffset? TakenBackAt { get; set; }

    /// <summary>Null until someone has looked, and on machines whose routes to pods are not Daytwo's.</summary>
    public PodNetworkState? PodNetwork { get; set; }

    /// <summary>Whether a change has just ended. The scheduler may be down for a moment after its apiserver's restart.</summary>
    public bool IsNearChange { get; set; }

    /// <summary>Runs when the Host was found, before the report is written.</summary>
    public Func<CancellationToken, Task> BeforeReport { get; set; } = _ => Task.CompletedTask;

    /// <summary>Whether the machine has no known fault, and nobody is changing it.</summary>
    public bool IsCalm() => _faults.Length == 0 && !IsNearChange && !MachineLock.IsHeld(machine.Files);

    /// <summary>Reports until cancelled. While the API refuses or is away, it tries again soon, and logs each reason once.</summary>
    public async Task Run(CancellationToken ct)
    {
        var logged = "";
        while (true)
        {
            var fault = await Try(ct);
            if (fault is not null && fault != logged)
            {
                NotReported(_logger, fault);
            }

            logged = fault ?? "";
            var pause = fault is not null ? RetryDelay : _found is null ? PollInterval : options.ReportInterval;
            if (await IsHurried(pause, ct))
            {
                _found = null;
            }
        }
    }

    /// <summary>Reports now, because something has changed.</summary>
    public void Hurry() => _hurry.Release();

    /// <summary>Takes the findings of a checkup, and reports now if faults, certificates, settings or processes have changed.</summary>
    /// <remarks>What a planned restart causes is left out: the next step of the same plan would wait for it.</remarks>
    public void Note(IReadOnlyList<HostFault> faults)
    {
        var before = _faults;
        _faults = [.. faults.Where(fault => fault.Planned != true)];
        var isOutdated = !IsNearChange
            && (_edits?.HaveChanged() == true || _processes is { HasOneEnded: true } or { HaveObjectionsChanged: true });
        if (isOutdated || !Parts(before).SequenceEqual(Parts(_faults)) || _certificates is { HaveChanged: true })
        {
            _certificates = null;
            _edits = null;
            _processes = null;
            Hurry();
        }

        static IEnumerable<(string, string?)> Parts(HostFault[] all) => all.Select(fault => (fault.Program, fault.Folder));
    }

    public void NoteObstacles(HostObstacle[] obstacles)
    {
        _obstacles = obstacles;
        Hurry();
    }

    public void NoteTimer(bool isOn)
    {
        if (isOn != _updatesItself)
        {
            _updatesItself = isOn;
            Hurry();
        }
    }

    public void Dispose() => _hurry.Dispose();

    /// <summary>Waits until the pause is over, or until <see cref="Hurry"/> is called.</summary>
    private async Task<bool> IsHurried(TimeSpan pause, CancellationToken ct)
    {
        using var over = new CancellationTokenSource(pause, services.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(over.Token, ct);
        var hurried = _hurry.WaitAsync(either.Token);
        await hurried.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ct.ThrowIfCancellationRequested();
        return hurried.IsCompletedSuccessfully;
    }

    /// <returns>Why nothing was reported; null when it was.</returns>
    private async Task<string?> Try(CancellationToken ct)
    {
        try
        {
            await Report(ct);
            return null;
        }
        catch (ApiErrorException e) when (e.Error.Kind is ApiErrorKind.NotFound or ApiErrorKind.Forbidden)
        {
            return $"Daytwo is not installed in the cluster yet, or this agent's certificate is of another cluster ({e.Error.Message})";
        }
        catch (Exception e) when (e is ApiErrorException or ApiUnreachableException or HostException)
        {
            return e.Message;
        }
    }

    private async Task Report(CancellationToken ct)
    {
        await using var session = await HostSession.Here(profile.Name, machine, ct);
        var wasChanging = MachineLock.IsHeld(machine.Files);
        var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
        // A restore may have brought other binaries.
        var hasChanged = !facts.Services.SequenceEqual(_services) || session.Epoch != _epoch;
        if (_found is null || hasChanged || services.Time.GetElapsedTime(_foundAt) >= DescriptionAge)
        {
            _found = Recent(await session.Ask(Verbs.Describe, Nothing.Value, ct));
            (_services, _epoch, _foundAt) = (facts.Services, session.Epoch, services.Time.GetTimestamp());
            _certificates = new FileStamps(_found.Certificates.Select(certificate => certificate.Path), machine.Files);
            _processes = new DescribedProcesses(_found.Programs, machine.Files);
        }

        // At each report, because a service may have restarted since the description.
        _edits = new ControlPlaneEdits(_found.Programs, machine.Components, machine.Files);
        var host = await Host(ct);
        await BeforeReport(ct);
        var keys = await session.Ask(Verbs.DescribeKeys, Nothing.Value, ct);
        var findings = new Findings(_faults, IsNearChange || wasChanging || MachineLock.IsHeld(machine.Files));
        var units = _found.Programs.Where(program => program.Unit.Length > 0).Select(program => program.Name);
        var mirrored = MirrorFolder.Releases(facts.Profile ?? profile, units, machine.Files);
        // What the machine runs may have changed since the agent started.
        var status = HostReport.Of(host, facts.Profile ?? profile, facts, _found, session.Epoch, options.Version, PodNetwork, findings) with
        {
            AgentCertificate = Certificate(),
            Keys = [.. keys.Select(key => KeyReport.Of(key, host.Status.Keys))],
            Obstacles = _obstacles is [_, ..] obstacles ? obstacles : null,
            Resources = ResourceReport.Of(machine.Files, _found.Programs.Select(program => program.Name)),
            TakenBackAt = TakenBackAt,
            MinCertificateValidity = ShortestValidity.Lowered(machine.Files.Read(ShortestValidity.File)),
            Gaps = profile.Adopted && options.FindGaps(facts, _found) is [_, ..] gaps ? gaps : null,
            UpdatesItself = _updatesItself ? true : null,
            SealedFiles = profile.Adopted ? await BackupKeysReport.Files(session, facts, host.Status.SealedFiles, ct) : null,
            MirroredReleases = mirrored?.Take(MostReleases).ToArray(),
        };
        if (profile.IsController)
        {
            status = status with
            {
                Rotations = new Tasks.RotationHistory(machine.Files).Read(),
                KeyCopy = await BackupKeysReport.KeyCopy(session, ct),
                EtcdClientCertificate = await BackupKeysReport.EtcdClient(session, fault => EtcdClientNotRenewed(_logger, fault), ct),
            };
        }

        var write = HostWrite.StatusOf(host.Metadata, status);
        (await client.Apply(Kinds.Hosts, null, profile.Name, write, CrdsJson.Default.HostWrite, StatusApply, ct)).Required();
        if (status.Conditions?.Any(AwaitsRepair) == true)
        {
            // Someone who repairs the machine wants to see the result soon.
            _found = null;
        }
    }

    private static bool AwaitsRepair(Condition condition) =>
        condition is { Type: ConditionTypes.Ready, Status: ConditionStatus.False } or { Reason: MemberBlockers.DiskNearlyFull };

    /// <summary>etcd counts how fast its disk was since it started; what matters is how fast it is.</summary>
    private HostDescription Recent(HostDescription found)
    {
        (var before, _syncs) = (_syncs, found.Etcd?.Syncs);
        return found.Etcd is { Syncs: { } all } member && before is not null
            ? found with { Etcd = member with { Syncs = all.Since(before) } }
            : found;
    }

    /// <summary>The agent's own, without its key; null on machines that sign nothing.</summary>
    private string? Certificate()
    {
        if (!profile.IsController || machine.Files.Read(KeyPaths.Agent) is not { } pem)
        {
            return null;
        }

        using var certificate = X509Certificate2.CreateFromPem(pem);
        return certificate.ExportCertificatePem();
    }

    /// <exception cref="HostException">It is missing. The operator creates it, so that a machine that was removed does not come back.</exception>
    private async Task<Host> Host(CancellationToken ct)
    {
        var found = await client.Get(Kinds.Hosts, null, profile.Name, ct);
        return found.Error is { Kind: ApiErrorKind.NotFound }
            ? throw new HostException(
                $"the cluster has no Host {profile.Name}: 'daytwo install --spec cluster.yaml' adds the machines that the file lists; if this one was removed from the cluster, stop its agent")
            : found.Required();
    }

    [LoggerMessage(LogLevel.Warning, "Not reported: {Fault}")]
    private static partial void NotReported(ILogger logger, string fault);

    [LoggerMessage(LogLevel.Warning, "The certificate of the Secret etcd-client was not renewed: {Fault}")]
    private static partial void EtcdClientNotRenewed(ILogger logger, string fault);
}
