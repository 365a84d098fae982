namespace Daytwo.Cloud.Notices;

/// <summary>What a cloud announces about its instances.</summary>
internal interface ISpotNotices
{
    /// <summary>
    /// The notices as they come, without end. One counts as handled when the next is asked for. If that does not happen, because its
    /// handler failed or the process ended, it comes again.
    /// </summary>
    /// <exception cref="CloudException">The cloud refuses or does not answer. Reading anew goes on where this ended.</exception>
    IAsyncEnumerable<SpotNotice> Read(CancellationToken ct);
}
