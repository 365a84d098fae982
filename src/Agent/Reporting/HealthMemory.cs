using Daytwo.AgentApi.Health;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Agent.Reporting;

/// <summary>Decides which findings of a row of checkups are worth reporting. It has no I/O, and its only clock is theirs.</summary>
/// <remarks>
/// A fault is reported when checkups have found one in the same part for some seconds, and ends with the first that does not. So one slow
/// answer on a busy machine is none, nor is a single crash. What the first checkup finds is reported at once: after a boot, nothing has
/// shown yet that the part works.
/// </remarks>
internal sealed class HealthMemory
{
    /// <summary>A service that crashes this often within <see cref="CrashWindow"/> is crashing, even if it works in between.</summary>
    private const int Crashes = 3;

    /// <summary>Longer than systemd waits before it starts a service again.</summary>
    private static readonly TimeSpan Confirmation = TimeSpan.FromSeconds(7);

    /// <summary>By then the machine of an apiserver has reported a fault of its own, if it has one.</summary>
    private static readonly TimeSpan LongUnreached = TimeSpan.FromSeconds(20);

    /// <summary>A report from the last steps of a restore would outlast it, and advise to repeat it.</summary>
    private static readonly TimeSpan LongRestoreStep = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan CrashWindow = TimeSpan.FromSeconds(90);

    /// <summary>It has stopped crashing after this long.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(30);

    /// <summary>A program that has lost its connection in a planned restart is back this long after the change.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(15);

    /// <summary>A scheduler exits when its apiserver restarts. It is back by then, and a broken new program is rolled back.</summary>
    private static readonly TimeSpan PlannedCrashes = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, List<(TimeSpan At, int Count)>> _restarts = new(StringComparer.Ordinal);
    private Dictionary<(string Program, bool IsDisk), Sighting> _sightings = [];
    private Dictionary<string, TimeSpan> _unreachedSince = [];
    private HostHealth? _last;
    private TimeSpan? _changedAt;
    private DateTimeOffset? _lastTime;

    /// <summary>The time since the first checkup. A clock that is set back adds to it, so that no wait or excuse grows.</summary>
    private TimeSpan _elapsed;

    /// <summary>Whether the last checkup found a service at fault, reported or not. Disks change more slowly.</summary>
    public bool SuspectsService => _unreachedSince.Count > 0 || _sightings.Keys.Any(part => !part.IsDisk);

    /// <summary>Whether the last checkup was during a change of the machine, or just after one.</summary>
    public bool IsNearChange { get; private set; }

    /// <summary>One checkup as it is, for those who cannot wait for a second.</summary>
    public static HostHealth Once(Checkup checkup) =>
        Health(checkup, [.. checkup.Faults.Select(fault => Fault(fault, Sighting.First(fault, checkup)))], checkup.Unreached);

    /// <returns>The same instance as before when nothing has changed.</returns>
    public HostHealth Add(Checkup checkup)
    {
        _elapsed += (checkup.Time - (_lastTime ?? checkup.Time)).Duration();
        _lastTime = checkup.Time;
        var before = _sightings;
        _sightings = [];
        if (checkup.IsChanging)
        {
            _changedAt = _elapsed;
        }

        IsNearChange = _elapsed - _changedAt <= Aftermath;
        var faults = new List<HostFault>();
        foreach (var fault in WithCrashes(checkup))
        {
            var part = (fault.Program, IsDisk: fault.Folder is not null);
            var sighting = before.GetValueOrDefault(part)
                ?? Sighting.First(fault, checkup) with { At = _elapsed, HasNeverWorked = _last is null };
            var age = _elapsed - sighting.At;
            var isPlanned = sighting.IsPlanned && IsStillPlanned(fault.Trouble, age);
            _sightings[part] = sighting with { IsPlanned = isPlanned };
            var confirmation = sighting.HasNeverWorked ? TimeSpan.Zero : Confirmation;
            if (age >= (fault.Patience ?? confirmation))
            {
                faults.Add(Fault(fault, _sightings[part]));
            }
        }

        _unreachedSince = checkup.Unreached.ToDictionary(name => name, name => _unreachedSince.GetValueOrDefault(name, _elapsed));
        var unreached = checkup.Unreached.Where(name => _elapsed - _unreachedSince[name] >= LongUnreached);
        var health = Health(checkup, faults, [.. unreached]);
        if (checkup.Time - checkup.RestoreStepAt < LongRestoreStep)
        {
            health = health with { RestoreStepAt = null };
        }

        if (_last is null
            || _last.RestoreStepAt != health.RestoreStepAt
            || !Same(_last.Faults, health.Faults)
            || !Same(_last.EtcdMembers, health.EtcdMembers)
            || !Same(_last.UnreachedApiServers, health.UnreachedApiServers))
        {
            _last = health;
        }

        return _last;
    }

    private static bool Same<T>(IReadOnlyList<T>? one, IReadOnlyList<T>? other) => (one ?? []).SequenceEqual(other ?? []);

    private static HostHealth Health(Checkup checkup, List<HostFault> faults, IReadOnlyList<string> unreached) => new()
    {
        ChangedAt = ApiTime.Of(checkup.Time),
        Faults = faults.Count > 0 ? faults : null,
        RestoreStepAt = checkup.RestoreStepAt is { } step ? ApiTime.Of(step) : null,
        UnreachedApiServers = unreached.Count > 0 ? [.. unreached.Select(name => new HostBalancedServer { Name = name })] : null,
        EtcdMembers = checkup.Members?
            .OrderBy(member => member.Peer, StringComparer.Ordinal)
            .Select(member => new HostEtcdPeer { Address = member.Peer, Learner = member.IsLearner ? true : null })
            .ToArray(),
    };

    private static HostFault Fault(PartFault fault, Sighting sighting) => new()
    {
        Program = fault.Program,
        Reason = fault.Trouble.ToString(),
        Unit = fault.Unit.Length > 0 ? fault.Unit : null,
        Folder = fault.Folder,
        Detail = fault.Detail.Length > 0 ? fault.Detail : null,
        CertificateExpired = fault.IsCertificateExpired ? true : null,
        Since = ApiTime.Of(sighting.Since),
        Planned = sighting.IsPlanned ? true : null,
    };

    /// <summary>An accident can happen in the middle of a change. It shows by outlasting it.</summary>
    private bool IsStillPlanned(Trouble trouble, TimeSpan age)
    {
        var limit = trouble == Trouble.Crashing ? PlannedCrashes : Kinds.LongestRestart;
        return CanBePlanned(trouble) && (IsNearChange || trouble == Trouble.Starting) && age < limit;
    }

    private static bool CanBePlanned(Trouble trouble) => trouble is not (Trouble.Frozen or Trouble.Masked);

    private List<PartFault> WithCrashes(Checkup checkup)
    {
        var faults = checkup.Faults.ToList();
        foreach (var service in checkup.Restarts)
        {
            var isNamed = faults.Any(fault => fault.Unit == service.Unit && fault.Folder is null);
            if (KeepsCrashing(service) && !isNamed)
            {
                faults.Add(new PartFault(service.Program, service.Unit, Trouble.Crashing));
            }
        }

        return faults;
    }

    private bool KeepsCrashing(RestartCount service)
    {
        if (!_restarts.TryGetValue(service.Unit, out var counts))
        {
            _restarts[service.Unit] = counts = [];
        }

        // systemd counts from 0 again when somebody starts the service.
        counts.RemoveAll(earlier => _elapsed - earlier.At > CrashWindow || earlier.Count > service.Count);
        counts.Add((_elapsed, service.Count));
        var lastCrash = counts.First(earlier => earlier.Count == service.Count).At;
        return service.Count - counts[0].Count >= Crashes && _elapsed - lastCrash < Calm;
    }

    private sealed record Sighting(DateTimeOffset Since, bool IsPlanned)
    {
        /// <summary>When it was first seen, as time since the first checkup.</summary>
        public TimeSpan At { get; init; }

        public bool HasNeverWorked { get; init; }

        public static Sighting First(PartFault fault, Checkup checkup) =>
            new(checkup.Time, checkup.IsChanging && fault.Folder is null && CanBePlanned(fault.Trouble));
    }
}
