using System.Net.Sockets;
using System.Security.Authentication;
using Daytwo.Etcd.Tls;
using Daytwo.Pki.Trust;
using Daytwo.Protobuf;
using Google.Protobuf;
using Grpc.Core;

namespace Daytwo.Etcd.Grpc;

/// <summary>Turns what HTTP and gRPC report into an <see cref="EtcdException"/> that names the cause.</summary>
internal static class GrpcFailures
{
    private const string NotHttp2 =
        "the server did not answer with HTTP/2; is this etcd's client port, and is the scheme (http or https) correct?";

    /// <summary>The library keeps what was thrown below it as the cause of a status of its own.</summary>
    public static Exception Unwrap(Exception error) => error is RpcException { Status.DebugException: { } cause } ? cause : error;

    public static bool IsTransport(Exception error) =>
        error is HttpRequestException or (IOException and not (EtcdException or InvalidProtocolBufferException));

    /// <param name="method">The call, such as <c>Maintenance/Snapshot</c>.</param>
    public static EtcdException Of(Uri endpoint, RpcException error, string method, EtcdHandshake handshake, int maxMessageBytes) =>
        error.Status switch
        {
            { DebugException: EtcdException explained } => explained,
            { DebugException: { } cause } when IsTransport(cause) => Transport(endpoint, cause, handshake),
            { DebugException: InvalidDataException or InvalidProtocolBufferException or MalformedMessageException } =>
                Protocol(endpoint, $"the answer cannot be read: {Unwrap(error).Message}", inner: error),
            // Only their text tells these two statuses of the library from those of etcd.
            { Detail: "No grpc-status found on response." } => Protocol(endpoint, "the answer ended without grpc-status"),
            { Detail: "Received message exceeds the maximum configured message size." } =>
                Protocol(endpoint, $"the answer is larger than the {maxMessageBytes} bytes allowed", error.StatusCode),
            var status => Answered(endpoint, status, AccessDenial.Explain(status, method, handshake.User)),
        };

    public static EtcdException Protocol(Uri endpoint, string cause, StatusCode status = StatusCode.Internal, Exception? inner = null) =>
        new(endpoint, EtcdFailure.Protocol, status, cause, inner);

    public static EtcdException OtherProtocol(Uri endpoint, Exception error) => Protocol(endpoint, NotHttp2, inner: error);

    public static EtcdException TimedOut(Uri endpoint, TimeSpan after, Exception? inner = null) =>
        new(endpoint, EtcdFailure.Timeout, StatusCode.DeadlineExceeded, $"no answer within {after.TotalSeconds:0.###} s", inner);

    /// <summary>A stream that stays open and brings nothing of use.</summary>
    public static EtcdException Stalled(Uri endpoint, TimeSpan after, Exception? inner = null) =>
        new(endpoint, EtcdFailure.Timeout, StatusCode.DeadlineExceeded,
            $"the stream made no progress for {after.TotalSeconds:0.###} s; check this member's disk and log, and the network", inner);

    /// <summary>A connection that could not be made, or broke.</summary>
    public static EtcdException Transport(Uri endpoint, Exception error, EtcdHandshake handshake)
    {
        var causes = Causes(error).ToList();
        if (causes.OfType<SocketException>().FirstOrDefault() is { } socket)
        {
            return Unreachable(endpoint, socket.Message, error);
        }

        if (RefusalOfClient(error) is { } refusal)
        {
            return ClientRefused(endpoint, refusal, handshake, error);
        }

        if (causes.OfType<UntrustedServerException>().FirstOrDefault() is { } untrusted)
        {
            return new EtcdException(endpoint, EtcdFailure.ServerCertificateUntrusted, StatusCode.Unavailable, untrusted.Message, error);
        }

        if (causes.OfType<AuthenticationException>().FirstOrDefault() is { } failed)
        {
            return Protocol(endpoint, $"TLS handshake failed: {failed.InnerException?.Message ?? failed.Message}", inner: error);
        }

        return causes.OfType<HttpProtocolException>().FirstOrDefault() is { } http2
            ? Http2(endpoint, http2, error)
            : Other(endpoint, error);
    }

    public static EtcdException ClientRefused(Uri endpoint, string alert, EtcdHandshake handshake, Exception error) =>
        new(endpoint, EtcdFailure.ClientCertificateRefused, StatusCode.Unauthenticated,
            $"the server refused the client certificate ({alert}): {handshake.ClientRemedy()}", error);

    /// <summary>The TLS alert with which a server refused the client certificate.</summary>
    public static string? RefusalOfClient(Exception error) =>
        Causes(error).Select(cause => TlsAlert(cause.Message)).FirstOrDefault(alert => alert is not null);

    /// <summary>An answer of etcd with a status other than OK.</summary>
    /// <param name="denial">Who lacks which right, when that is the reason.</param>
    private static EtcdException Answered(Uri endpoint, Status outcome, string? denial)
    {
        var text = outcome.Detail.Length > 0 ? outcome.Detail : $"gRPC status {outcome.StatusCode}";
        return denial is null
            ? new EtcdException(endpoint, Classify(outcome), outcome.StatusCode, text)
            : new EtcdException(endpoint, EtcdFailure.PermissionDenied, outcome.StatusCode, $"{text}: {denial}");
    }

    private static EtcdException Other(Uri endpoint, Exception error) => error switch
    {
        HttpRequestException { HttpRequestError: HttpRequestError.InvalidResponse or HttpRequestError.VersionNegotiationError } =>
            OtherProtocol(endpoint, error),
        _ => Unreachable(endpoint, Causes(error).Last().Message, error),
    };

    private static EtcdException Http2(Uri endpoint, HttpProtocolException http2, Exception error) => http2.ErrorCode switch
    {
        // REFUSED_STREAM, NO_ERROR (GOAWAY at shutdown), ENHANCE_YOUR_CALM, CANCEL: etcd stops or sheds load.
        0x7 or 0x0 or 0xb or 0x8 => Unreachable(endpoint, $"the server aborted the call (HTTP/2 code {http2.ErrorCode})", error),
        0xd => OtherProtocol(endpoint, error),
        _ => Protocol(endpoint, $"HTTP/2 error {http2.ErrorCode}: {http2.Message}", inner: error),
    };

    private static EtcdException Unreachable(Uri endpoint, string cause, Exception inner) =>
        new(endpoint, EtcdFailure.Unreachable, StatusCode.Unavailable, cause, inner)
        {
            NeverSent = inner is HttpRequestException
            {
                HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError,
            },
        };

    private static EtcdFailure Classify(Status outcome) => outcome switch
    {
        { StatusCode: StatusCode.DeadlineExceeded } => EtcdFailure.Timeout,
        { StatusCode: StatusCode.PermissionDenied or StatusCode.Unauthenticated } => EtcdFailure.PermissionDenied,
        { StatusCode: StatusCode.ResourceExhausted } when Says(outcome, "database space exceeded") => EtcdFailure.NoSpace,
        { StatusCode: StatusCode.DataLoss } => EtcdFailure.Corrupt,
        { StatusCode: StatusCode.OutOfRange } when Says(outcome, "has been compacted") => EtcdFailure.Compacted,
        { StatusCode: StatusCode.Unavailable } when Says(outcome, "request timed out") => EtcdFailure.Timeout,
        { StatusCode: StatusCode.Unavailable } when Says(outcome, "leader") => EtcdFailure.NoLeader,
        _ when Says(outcome, "not supported for learner") => EtcdFailure.Learner,
        { StatusCode: StatusCode.Internal or StatusCode.Unimplemented } => EtcdFailure.Protocol,
        _ => EtcdFailure.Refused,
    };

    private static bool Says(Status outcome, string text) => outcome.Detail.Contains(text, StringComparison.OrdinalIgnoreCase);

    // With TLS 1.3 the server checks the client certificate after the client's handshake is complete, so the refusal
    // comes as a TLS alert while reading; OpenSSL gives it as text only.
    private static string? TlsAlert(string message)
    {
        string[] alerts = ["certificate required", "bad certificate", "unknown ca", "certificate expired", "certificate revoked",
            "certificate unknown", "unsupported certificate", "access denied"];
        return message.Contains("alert", StringComparison.OrdinalIgnoreCase)
            ? Array.Find(alerts, a => message.Contains(a, StringComparison.OrdinalIgnoreCase))
            : null;
    }

    private static IEnumerable<Exception> Causes(Exception error)
    {
        for (var e = error; e is not null; e = e.InnerException)
        {
            yield return e;
        }
    }
}
