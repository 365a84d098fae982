using Daytwo.Operator.Receivers;

namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>One call of the URL that spec.ping names.</summary>
/// <param name="Id">The run whose success it reports.</param>
/// <param name="Attempt">From 1.</param>
internal sealed record PingCall(string Id, int Attempt)
{
    public bool HasEnded { get; init; }

    /// <summary>Null while it runs, and when the receiver took it.</summary>
    public ReceiverFailure? Failure { get; init; }
}
