namespace Daytwo.Kubernetes.Requests;

/// <summary><c>authentication.k8s.io/v1</c> TokenRequest, as sent and as answered.</summary>
public sealed record TokenBody(TokenSpecBody? Spec, TokenStatusBody? Status)
{
    public string ApiVersion { get; } = "authentication.k8s.io/v1";

    public string Kind { get; } = "TokenRequest";
}

public sealed record TokenSpecBody(int ExpirationSeconds);

public sealed record TokenStatusBody(string Token);
