namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>What this process knows about a store. Times are measured by a clock that does not jump.</summary>
/// <param name="Running">Work with the store under way, besides a run; null when there is none.</param>
/// <param name="Content">What the latest listing found; null before the first.</param>
/// <param name="Stale">Whether the store has changed since then.</param>
/// <param name="Age">How long ago it was listed.</param>
/// <param name="Fault">How the latest work with the store failed; null when it succeeded.</param>
internal sealed record StoreView(StoreWork? Running, StoreContent? Content, bool Stale, TimeSpan Age, StoreFault? Fault)
{
    public static StoreView Unknown { get; } = new(null, null, true, TimeSpan.Zero, null);

    /// <summary>The newest snapshot of a listing, if it has vanished and none was stored since; else null.</summary>
    public string? Vanished { get; init; }
}

/// <summary>Work with a store other than a run.</summary>
internal enum StoreWork
{
    Listing,
    Deleting,
}

/// <summary>A failure of work with a store.</summary>
/// <param name="Reason">A reason of conditions.</param>
/// <param name="Message">What failed and what to do.</param>
/// <param name="Count">Failures in a row.</param>
/// <param name="Since">How long ago the latest was.</param>
internal sealed record StoreFault(string Reason, string Message, int Count, TimeSpan Since);
