using Daytwo.Kubernetes.Results;
using Daytwo.Runtime.Machines;
using Versions = Daytwo.Kubernetes.Objects.ResourceVersion;

namespace Daytwo.Runtime.Reflector;

/// <summary>
/// Keeps a copy of a collection current: everything once, then the changes, resuming where a watch broke. The shell applies
/// objects to its store as they come and asks this machine what to request next.
/// </summary>
/// <remarks>
/// Guarantees: a version is resumed only when everything before it is in the store; an expired version (410) starts over from the most
/// recent state, never from an older one; a failure is followed by a wait that grows; a watch that fell silent is replaced. A watch is
/// never resumed on data that was restored from a backup, as far as that can be seen: neither when the API's version is lower
/// than ours, nor after the API was away. Assumes bookmarks come once a minute after the first, as kube-apiserver sends them.
/// </remarks>
internal sealed class ReflectorMachine(ReflectorOptions options, IRandom random) : IMachine<ReflectorInput, ReflectorOutput>
{
    private bool _watchListOffered = true;
    private bool _plainList;
    private bool _away;
    private bool _resume;
    private bool _bookmarkSeen;
    private bool _stopping;
    private bool _older;
    private int _failures;
    private Tick _openedAt;
    private TimeSpan _timeout;

    public ReflectorState State { get; private set; }

    /// <summary>The version up to which the store is complete; empty before the first sync.</summary>
    public string ResourceVersion { get; private set; } = "";

    public Tick? WakeAt { get; private set; }

    public void Handle(in ReflectorInput input, Tick now, List<ReflectorOutput> output)
    {
        switch (input.Kind)
        {
            case ReflectorInputKind.Start:
                Connect(now, output);
                break;
            case ReflectorInputKind.Elapsed when WakeAt <= now:
                Wake(now, output);
                break;
            case ReflectorInputKind.Current when State == ReflectorState.Comparing:
                Compare(input.ResourceVersion!, now, output);
                break;
            case ReflectorInputKind.Page when State == ReflectorState.Listing:
                TurnPage(input, now, output);
                break;
            case ReflectorInputKind.Event when State is ReflectorState.Streaming or ReflectorState.Watching:
                Advance(input.ResourceVersion!, now);
                break;
            case ReflectorInputKind.Bookmark when State is ReflectorState.Streaming or ReflectorState.Watching:
                Mark(input, now, output);
                break;
            case ReflectorInputKind.Returned when State == ReflectorState.BackingOff && _away:
                _failures = 1;
                WakeAt = Tick.Earlier(WakeAt ?? now, now + options.Backoff.Delay(_failures, random));
                break;
            case ReflectorInputKind.Ended or ReflectorInputKind.Unreachable or ReflectorInputKind.Refused:
                Reconnect(input, now, output);
                break;
        }
    }

    /// <summary>
    /// Lists again, or asks which version the API has before a watch is resumed: from a version that does not exist yet, as after a
    /// restore of etcd, a watch would open and stay silent, without even bookmarks.
    /// </summary>
    private void Connect(Tick now, List<ReflectorOutput> output)
    {
        if (_resume)
        {
            Enter(ReflectorState.Comparing, now);
            output.Add(new ReflectorOutput(ReflectorOutputKind.Compare));
        }
        else
        {
            var streams = _watchListOffered && !_plainList;
            Enter(streams ? ReflectorState.Streaming : ReflectorState.Listing, now);
            output.Add(new ReflectorOutput(ReflectorOutputKind.BeginReplace) { Older = _older });
            output.Add(streams
                ? new ReflectorOutput(ReflectorOutputKind.WatchList) { Timeout = _timeout }
                : new ReflectorOutput(ReflectorOutputKind.List));
        }
    }

    private void Watch(Tick now, List<ReflectorOutput> output)
    {
        Enter(ReflectorState.Watching, now);
        output.Add(new ReflectorOutput(ReflectorOutputKind.Watch, ResourceVersion) { Timeout = _timeout });
    }

    private void Enter(ReflectorState state, Tick now)
    {
        State = state;
        _openedAt = now;
        _bookmarkSeen = false;
        _stopping = false;
        _timeout = options.WatchTimeout * (1 + random.NextDouble());
        Watchdog(now);
    }

    /// <param name="current">Empty when the API does not say.</param>
    private void Compare(string current, Tick now, List<ReflectorOutput> output)
    {
        if (current.Length == 0 || Versions.HasReached(current, ResourceVersion))
        {
            Watch(now, output);
            return;
        }

        _resume = false;
        _older = true;
        Connect(now, output);
    }

    /// <summary>The back-off is over, or what was awaited did not come.</summary>
    private void Wake(Tick now, List<ReflectorOutput> output)
    {
        if (State == ReflectorState.BackingOff)
        {
            Connect(now, output);
        }
        else if (!_stopping)
        {
            // An API that knows nothing of watch lists ignores the request for one: then list.
            _watchListOffered &= State != ReflectorState.Streaming;
            _stopping = true;
            WakeAt = null;
            output.Add(new ReflectorOutput(ReflectorOutputKind.StopWatch));
        }
    }

    private void TurnPage(in ReflectorInput input, Tick now, List<ReflectorOutput> output)
    {
        if (!string.IsNullOrEmpty(input.Continue))
        {
            output.Add(new ReflectorOutput(ReflectorOutputKind.List, input.Continue));
            Watchdog(now);
            return;
        }

        Complete(input.ResourceVersion!, output);
        Watch(now, output);
    }

    private void Advance(string version, Tick now)
    {
        if (State == ReflectorState.Watching)
        {
            ResourceVersion = version;
        }

        Watchdog(now);
    }

    private void Mark(in ReflectorInput input, Tick now, List<ReflectorOutput> output)
    {
        // The one that ends the initial events promises nothing: an API without changes may send no other.
        _bookmarkSeen |= !input.InitialEventsEnd;
        if (State == ReflectorState.Streaming && input.InitialEventsEnd)
        {
            Complete(input.ResourceVersion!, output);
            State = ReflectorState.Watching;
        }

        Advance(input.ResourceVersion!, now);
    }

    private void Complete(string version, List<ReflectorOutput> output)
    {
        ResourceVersion = version;
        _resume = true;
        _older = false;
        _plainList = false;
        output.Add(new ReflectorOutput(ReflectorOutputKind.EndReplace, version));
    }

    /// <summary>A watch that served for a while is renewed at once; everything else waits first.</summary>
    private void Reconnect(in ReflectorInput input, Tick now, List<ReflectorOutput> output)
    {
        var enough = input.Error is null ? options.ShortestWatch : options.HealthyAfter;
        var healthy = State == ReflectorState.Watching && now - _openedAt >= enough;
        _resume &= State != ReflectorState.Comparing || !IsAway(input);
        if (input.Error is { } error)
        {
            _resume &= error.Kind != ApiErrorKind.Expired;
            if (State == ReflectorState.Comparing
                && error.Kind is ApiErrorKind.Forbidden or ApiErrorKind.NotFound or ApiErrorKind.Invalid or ApiErrorKind.Other)
            {
                // Who may only watch cannot compare.
                Watch(now, output);
                return;
            }

            if (State == ReflectorState.Streaming && error.Kind is not (ApiErrorKind.TooManyRequests or ApiErrorKind.Expired))
            {
                // An API that knows no watch lists calls the request invalid; one on an etcd before 3.4.31 or 3.5.13 answers 500.
                _watchListOffered &= error.Kind != ApiErrorKind.Invalid;
                _plainList = true;
                if (error.Kind != ApiErrorKind.Unavailable)
                {
                    Connect(now, output);
                    return;
                }
            }
        }

        if (_away && input.Kind != ReflectorInputKind.Unreachable)
        {
            // An apiserver that has just started refuses requests for a moment. The quick tries of its outage must not count for that.
            (_away, _failures) = (false, 0);
        }

        _failures = healthy ? 0 : _failures + 1;
        if (healthy && input.Kind == ReflectorInputKind.Ended)
        {
            Connect(now, output);
            return;
        }

        State = ReflectorState.BackingOff;
        _away = input.Kind == ReflectorInputKind.Unreachable;
        var wait = (_away ? options.Outage : options.Backoff).Delay(Math.Max(_failures, 1), random);
        WakeAt = now + (input.Error?.RetryAfter is { } asked && asked > wait ? asked : wait);
    }

    /// <summary>
    /// Whether the API is away, or a balancer says so. What comes back may be a restored etcd that has passed our version
    /// already. An apiserver that was restarted would answer 410 to nearly every resumed watch anyway.
    /// </summary>
    private static bool IsAway(in ReflectorInput input) =>
        input.Kind == ReflectorInputKind.Unreachable
        || input.Error?.Kind is ApiErrorKind.Unavailable or ApiErrorKind.Timeout or ApiErrorKind.Internal;

    private void Watchdog(Tick now) => WakeAt = State switch
    {
        ReflectorState.Watching when _bookmarkSeen => now + options.IdleLimit,
        ReflectorState.Watching => _openedAt + _timeout + options.Grace,
        _ => now + options.ListLimit,
    };
}

internal enum ReflectorState : byte
{
    /// <summary>Not begun.</summary>
    New,

    /// <summary>Before a watch is resumed: the API is asked how far it is.</summary>
    Comparing,

    /// <summary>Pages of a list are coming.</summary>
    Listing,

    /// <summary>A watch is sending everything that exists.</summary>
    Streaming,

    /// <summary>A watch is sending what changes.</summary>
    Watching,

    /// <summary>After a failure, waiting to try again.</summary>
    BackingOff,
}
