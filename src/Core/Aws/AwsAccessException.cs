using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Amazon.Runtime;
using Amazon.SecurityToken;
using Daytwo.Pki.Trust;

namespace Daytwo.Aws;

public enum AccessFailure
{
    Unexpected,
    Misconfigured,
    CertificateUntrusted,
    CredentialsMissing,
    CredentialsInvalid,
    Unreachable,
    Timeout,
    Unavailable,
}

/// <summary>A request failed before the service answered it. The message says why, and what to do.</summary>
public sealed class AwsAccessException(AccessFailure failure, string message, Exception? cause = null) : Exception(message, cause)
{
    public AccessFailure Failure { get; } = failure;

    public bool IsTransient => Failure is AccessFailure.Unreachable or AccessFailure.Timeout or AccessFailure.Unavailable;

    /// <summary>Explains what the SDK or the network threw. The reason is often in an inner exception.</summary>
    public static AwsAccessException From(Exception error)
    {
        var causes = new List<Exception>();
        for (var e = error; e is not null; e = e.InnerException)
        {
            causes.Add(e);
        }

        // Unlike the socket's error, this one names the address, which may be a proxy's.
        var connecting = causes.OfType<HttpRequestException>().FirstOrDefault()?.Message;
        var (failure, message) = causes.Select(cause => OfCause(cause, connecting)).FirstOrDefault(found => found is not null)
            ?? OfClient(error);
        return new AwsAccessException(failure, message, error);
    }

    /// <param name="role">Such as "the role arn:aws:iam::1:role/a".</param>
    internal static AwsAccessException RoleRefused(string role, HttpStatusCode status, string answer) =>
        status >= HttpStatusCode.InternalServerError
            ? new(AccessFailure.Unavailable, $"{role} cannot be assumed: {answer}. Try again later.")
            : new(
                AccessFailure.CredentialsInvalid,
                $"{role} cannot be assumed: {answer}. Check the role's trust policy, and that it trusts this identity or token.");

    private static (AccessFailure, string)? OfCause(Exception cause, string? connecting) => cause switch
    {
        AwsAccessException e => (e.Failure, e.Message),
        AmazonSecurityTokenServiceException e => OfCause(
            RoleRefused("the profile's role", e.StatusCode, $"{e.ErrorCode} ({e.Message.TrimEnd('.')})"), connecting),
        UntrustedServerException e => (
            AccessFailure.CertificateUntrusted,
            $"{e.Message}. Trust the CA that issued it, and use an endpoint that the certificate names."),
        AuthenticationException { InnerException: not UntrustedServerException } e => (
            AccessFailure.Misconfigured,
            $"the TLS handshake failed: {e.InnerException?.Message ?? e.Message} Check port and scheme of the endpoint (http or https)."),
        OperationCanceledException or TimeoutException => (AccessFailure.Timeout, "no response in time. Check the server and the network."),
        SocketException { SocketErrorCode: SocketError.ConnectionReset or SocketError.ConnectionAborted or SocketError.Shutdown } =>
            Broken(cause),
        SocketException => (
            AccessFailure.Unreachable,
            $"no connection: {connecting ?? cause.Message}. Check endpoint, proxy, name resolution and firewall."),
        _ => null,
    };

    /// <summary>The SDK throws the same type for missing credentials and a missing region, so only its words tell them apart.</summary>
    private static (AccessFailure, string) OfClient(Exception error) => error switch
    {
        AmazonClientException when error.Message.Contains("credentials", StringComparison.OrdinalIgnoreCase) => (
            AccessFailure.CredentialsMissing,
            "no credentials were found. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, name a credentials Secret, or give this machine a role."),
        AmazonClientException when error.Message.Contains("RegionEndpoint", StringComparison.Ordinal) => (
            AccessFailure.Misconfigured, "the region is unknown. Set the region, or AWS_REGION."),
        HttpRequestException or IOException => Broken(error),
        AmazonServiceException { StatusCode: >= HttpStatusCode.InternalServerError } => (
            AccessFailure.Unavailable, $"{error.Message} Check the server's log."),
        AmazonClientException { InnerException: { } cause } => (AccessFailure.Unexpected, $"{error.Message.TrimEnd('.')}: {cause.Message}"),
        _ => (AccessFailure.Unexpected, error.Message),
    };

    private static (AccessFailure, string) Broken(Exception cause) =>
        (AccessFailure.Unreachable, $"the connection broke: {cause.Message.TrimEnd('.')}. Check the server and the network.");
}
