namespace Daytwo.Operator.Receivers;

/// <summary>Decides from its answer whether a receiver took a call.</summary>
internal static class ReceiverAnswers
{
    /// <summary>No more of an answer's body is read.</summary>
    public const int MaxBodyBytes = 64;

    /// <returns>Null when it took the call.</returns>
    public static ReceiverFailure? Judge(int status, ReadOnlySpan<byte> body) => status switch
    {
        // healthchecks.io answers 200 to pings that it ignores, and says so only in the body.
        200 when body.StartsWith("OK (not found)"u8) => ReceiverFailure.Rejected,
        200 when body.StartsWith("OK (rate limited)"u8) => ReceiverFailure.Unavailable,
        >= 200 and < 300 => null,
        >= 300 and < 400 => ReceiverFailure.Redirected,
        408 or 429 or >= 500 => ReceiverFailure.Unavailable,
        _ => ReceiverFailure.Rejected,
    };
}
