namespace Daytwo.Operator.Receivers;

/// <summary>
/// Why a receiver did not take a call. It may be shown anywhere: the texts are fixed, so they hold nothing of the URL or of the answer.
/// </summary>
/// <param name="Reason">A stable CamelCase word.</param>
public sealed record ReceiverFailure(string Reason, string Message)
{
    public static ReceiverFailure AddressRefused { get; } = new(
        "AddressRefused", "The URL or the proxy leads to a link-local address, which is never called; use another address");

    public static ReceiverFailure NameUnresolved { get; } = new(
        "NameUnresolved", "The host name of the URL or of the proxy was not found in DNS; check the URL and the cluster's DNS");

    public static ReceiverFailure Unreachable { get; } = new(
        "ReceiverUnreachable", "The connection to the receiver failed; check the URL, the proxy, and that pods may connect to it");

    public static ReceiverFailure Untrusted { get; } = new(
        "ReceiverUntrusted",
        "The TLS handshake with the receiver failed; if a private CA signed its certificate, add that CA to the Secret as ca.crt");

    public static ReceiverFailure TimedOut { get; } = new(
        "ReceiverTimeout", $"The receiver did not answer within {ReceiverCaller.Limit.TotalSeconds:0} s; check that pods can reach it");

    public static ReceiverFailure Redirected { get; } = new(
        "ReceiverRedirects", "The receiver answered with a redirect, which is never followed; put the final URL into the Secret");

    public static ReceiverFailure Rejected { get; } = new(
        "ReceiverRejects", "The receiver rejected the call; check that the URL in the Secret is complete and still valid");

    public static ReceiverFailure Unavailable { get; } = new(
        "ReceiverUnavailable", "The receiver is overloaded or failing; check its state and its rate limit");
}
