using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Model;

/// <summary>What one operator process remembers; a crash replaces it.</summary>
internal sealed class ModelProcess
{
    public ModelAttempt? Attempt { get; set; }

    /// <summary>What it watches; null before it was asked to.</summary>
    public ReachTarget? Watched { get; set; }

    public Recording Recording { get; set; } = Recording.None;

    public PingCall? Ping { get; set; }

    public StoreContent? Content { get; set; }

    public bool Stale { get; set; } = true;

    /// <summary>By the clock that does not jump.</summary>
    public TimeSpan ListedAt { get; set; }

    public StoreFault? Fault { get; set; }

    public TimeSpan FaultedAt { get; set; }

    public StoreView View(TimeSpan clock) =>
        new(null, Content, Stale, clock - ListedAt, Fault is { } f ? f with { Since = clock - FaultedAt } : null);
}
