using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Health;
using Daytwo.AgentApi;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Reporting;

/// <summary>Checks the machine every few seconds, writes what has changed into its Host, and renews its Lease.</summary>
/// <remarks>
/// Guarantee: the Lease is renewed only after a checkup whose findings are in the Host. So a fresh Lease vouches for them, and the Host,
/// which is large and has many watchers, is written only when they change.
/// </remarks>
internal sealed partial class Heartbeat(
    KubernetesClient client, Machine machine, string name, HostReporter reporter, RuntimeServices services) : IDisposable
{
    private const string Manager = "daytwo-agent-heartbeat";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>After a finding, which has to be confirmed or may be repaired, and while the API is down.</summary>
    private static readonly TimeSpan ShortInterval = TimeSpan.FromSeconds(4);

    /// <summary>An apiserver that takes longer is not waited for: the next beat may reach another.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(12);

    /// <summary>Findings are written again after this long: the Host may have been made anew, or restored from a backup.</summary>
    private static readonly TimeSpan Refresh = TimeSpan.FromMinutes(1);

    /// <summary>After a longer gap the operator may have marked the machine as Unknown.</summary>
    private static readonly TimeSpan Gap = TimeSpan.FromSeconds(30);

    /// <summary>A clock that differs by more from the time that has passed was set.</summary>
    private static readonly TimeSpan ClockStep = TimeSpan.FromSeconds(5);

    private readonly ILogger _logger = services.Loggers.CreateLogger("Daytwo.Heartbeat");
    private readonly CheckupReader _checkups = new(machine);
    private readonly HealthMemory _memory = new();
    private readonly SemaphoreSlim _turn = new(1);
    private Written? _written;
    private (long At, DateTimeOffset Wall)? _lastBeat;
    private DateTimeOffset _beatsSince;
    private string? _leaseUid;
    private bool _isRefused;

    /// <summary>Beats until cancelled, and logs each reason why it cannot once.</summary>
    public async Task Run(CancellationToken ct)
    {
        string? logged = null;
        while (true)
        {
            var fault = await Try(ct);
            if (fault is not null && fault != logged)
            {
                NoBeat(_logger, fault);
            }

            logged = fault;
            var isUrgent = (fault is not null && !_isRefused) || _memory.SuspectsService;
            await Task.Delay(isUrgent ? ShortInterval : Interval, services.Time, ct);
        }
    }

    /// <summary>
    /// Tries to beat now, unless it has before. An agent that has reported without a Lease is taken for one of an earlier release, whose
    /// silence is noticed only after minutes.
    /// </summary>
    public async Task Begin(CancellationToken ct)
    {
        if (_lastBeat is null)
        {
            await Try(ct);
        }
    }

    public void Dispose() => _turn.Dispose();

    /// <returns>Why the Lease was not renewed; null when it was.</returns>
    private async Task<string?> Try(CancellationToken ct)
    {
        await _turn.WaitAsync(ct);
        _isRefused = false;
        try
        {
            var health = _memory.Add(await _checkups.Read(ct));
            reporter.IsNearChange = _memory.IsNearChange;
            reporter.Note(health.Faults ?? []);
            using var limit = new CancellationTokenSource(Timeout, services.Time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
            await Beat(health, either.Token);
            return null;
        }
        catch (ApiErrorException e) when (e.Error.Kind is ApiErrorKind.NotFound or ApiErrorKind.Forbidden)
        {
            _isRefused = true;
            return $"this release of Daytwo is not installed in the cluster yet, or this machine has no Host ({e.Error.Message})";
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            _written = null;
            return $"the API did not answer within {Timeout.TotalSeconds:0} s";
        }
        catch (Exception e) when (e is ApiErrorException or IOException or HostException or UnauthorizedAccessException)
        {
            _written = null;
            return e.Message;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task Beat(HostHealth health, CancellationToken ct)
    {
        if (_written is null || !ReferenceEquals(_written.Health, health) || services.Time.GetElapsedTime(_written.At) >= Refresh)
        {
            // A write that fails may have happened.
            _written = null;
            _written = new Written(health, await Write(health, ct), services.Time.GetTimestamp());
        }

        if (_lastBeat is null || IsReportOutdated())
        {
            _beatsSince = services.Time.GetUtcNow();
        }

        var owner = new OwnerReference { ApiVersion = Kinds.ApiVersion, Kind = Kinds.Hosts.Type.Kind, Name = name, Uid = _written.HostUid };
        var lease = new LeaseWrite(
            new ObjectMetaWrite { Name = name, Namespace = Kinds.HeartbeatNamespace, OwnerReferences = [owner] },
            new LeaseSpec
            {
                HolderIdentity = name,
                LeaseDurationSeconds = (int)Kinds.HeartbeatDuration.TotalSeconds,
                AcquireTime = _beatsSince,
                RenewTime = services.Time.GetUtcNow(),
            });
        var request = new ApplyRequest(Manager, Force: true);
        var json = KubernetesJson.Default.LeaseWrite;
        var renewed = (await client.Apply(Lease.Resource, Kinds.HeartbeatNamespace, name, lease, json, request, ct)).Required();
        if (_leaseUid is not null && renewed.Metadata.Uid != _leaseUid)
        {
            // The Lease was gone, so a restore may have brought back a Host without findings, whose heartbeats do not count.
            _written = _written with { HostUid = await Write(health, ct) };
        }

        _leaseUid = renewed.Metadata.Uid;
        if (IsReportOutdated())
        {
            reporter.Hurry();
        }

        _lastBeat = (services.Time.GetTimestamp(), services.Time.GetUtcNow());
    }

    /// <summary>After a gap, and after the clock was set: the time of the last report then misleads.</summary>
    private bool IsReportOutdated()
    {
        if (_lastBeat is not var (at, wall))
        {
            return false;
        }

        var passed = services.Time.GetElapsedTime(at);
        return passed > Gap || (services.Time.GetUtcNow() - wall - passed).Duration() > ClockStep;
    }

    /// <returns>The UID of the Host.</returns>
    private async Task<string> Write(HostHealth health, CancellationToken ct)
    {
        var write = new HostWrite { Metadata = new ObjectMetaWrite { Name = name }, Status = new HostStatus { Health = health } };
        var request = new ApplyRequest(Manager, Force: true, Subresource: "status");
        var host = (await client.Apply(Kinds.Hosts, null, name, write, CrdsJson.Default.HostWrite, request, ct)).Required();
        if (host.Status.Conditions?.Any(condition => condition is { Type: ConditionTypes.Ready, Status: "Unknown" }) == true)
        {
            // The operator took the machine for silent. Only a report takes that back.
            reporter.Hurry();
        }

        return host.Metadata.Uid;
    }

    [LoggerMessage(LogLevel.Warning, "No heartbeat: {Fault}")]
    private static partial void NoBeat(ILogger logger, string fault);

    private sealed record Written(HostHealth Health, string HostUid, long At);
}
