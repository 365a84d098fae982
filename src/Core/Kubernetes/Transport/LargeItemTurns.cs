namespace Daytwo.Kubernetes.Transport;

/// <summary>
/// Lets one list at a time read on in an unusually large item. Commands ask for many lists at once, and a server that sends an endless
/// item in each would otherwise take the limit's worth of memory and time for each.
/// </summary>
internal sealed class LargeItemTurns
{
    private TaskCompletionSource<string?>? _current;

    /// <summary>The caller must <see cref="End"/> its turn.</summary>
    /// <exception cref="ApiProtocolException">The item of a list that had its turn meanwhile was refused.</exception>
    public async ValueTask Begin(CancellationToken ct)
    {
        var turn = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
        while (Interlocked.CompareExchange(ref _current, turn, null) is { } other)
        {
            if (await other.Task.WaitAsync(ct).ConfigureAwait(false) is { } refusal)
            {
                throw new ApiProtocolException(refusal);
            }
        }
    }

    /// <param name="refusal">Why the item was refused; null if it was not.</param>
    public void End(string? refusal) => Interlocked.Exchange(ref _current, null)!.SetResult(refusal);
}
