using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Runtime.Election;

/// <summary>A right that one operation at a time has, by a Lease. Dispose it when the operation has finished.</summary>
public sealed class Turn : IAsyncDisposable
{
    /// <summary>An elector takes over only after it has itself seen no renewal for the duration of the Lease.</summary>
    private static readonly TimeSpan TakeOverTime = ElectionTimes.Default.LeaseDuration + ElectionTimes.Default.RetryPeriod * 2;

    private readonly LeaderElector _elector;
    private readonly Task _running;

    private Turn(LeaderElector elector) => (_elector, _running) = (elector, elector.Run());

    /// <summary>Cancelled when someone else may have the right, because the Lease could not be renewed.</summary>
    public CancellationToken Lost => _elector.Lost;

    /// <param name="patience">How long to wait for the right. To take over a Lease that has expired, it waits up to 19 s more.</param>
    /// <returns>Null when another operation has it.</returns>
    public static async Task<Turn?> Take(
        KubernetesClient client, LeaseReference reference, RuntimeServices services, TimeSpan patience, CancellationToken ct)
    {
        var turn = new Turn(new LeaderElector(client, reference, services));
        try
        {
            await turn.WaitUntilElected(patience, services.Time, ct).ConfigureAwait(false);
            return turn;
        }
        catch (TimeoutException)
        {
            await turn.DisposeAsync().ConfigureAwait(false);
            return null;
        }
        catch (OperationCanceledException)
        {
            await turn.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Who has the right now; null when nobody does.</summary>
    public static async Task<string?> Holder(KubernetesClient client, LeaseReference reference, CancellationToken ct)
    {
        var lease = await client.Get(Lease.Resource, reference.Namespace, reference.Name, ct).ConfigureAwait(false);
        return lease.OrNull()?.Spec.HolderIdentity is { Length: > 0 } holder ? holder : null;
    }

    public async ValueTask DisposeAsync()
    {
        _elector.Release();
        await _running.ConfigureAwait(false);
        _elector.Dispose();
    }

    private async Task WaitUntilElected(TimeSpan patience, TimeProvider time, CancellationToken ct)
    {
        try
        {
            await _elector.Elected.WaitAsync(patience, time, ct).ConfigureAwait(false);
        }
        catch (TimeoutException) when (_elector.LooksAbandoned)
        {
            // Each try starts counting anew, so short tries alone would never get the Lease of a holder that died.
            await _elector.Elected.WaitAsync(TakeOverTime, time, ct).ConfigureAwait(false);
        }
    }
}
