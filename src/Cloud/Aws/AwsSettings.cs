using Daytwo.Aws;

namespace Daytwo.Cloud.Aws;

/// <summary>How to reach a service of AWS.</summary>
public sealed record AwsSettings
{
    /// <summary>
    /// Such as <c>eu-central-1</c>. Null takes the ambient one (environment, shared file, instance metadata), or <c>us-east-1</c> when
    /// <see cref="Endpoint"/> is given.
    /// </summary>
    public string? Region { get; init; }

    /// <summary>Address of a server that speaks the service's protocol; null means AWS.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary>
    /// Null takes what the machine provides, when it is needed: environment, web identity, shared credentials file, container or instance
    /// role.
    /// </summary>
    public AwsKey? Key { get; init; }

    /// <summary>Certificates (PEM) to trust for the endpoint instead of the system's; null takes <c>AWS_CA_BUNDLE</c>, if set.</summary>
    public string? CertificateAuthorityPem { get; init; }

    /// <summary>Longest wait for an answer.</summary>
    public TimeSpan AnswerTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <exception cref="CloudException">The CAs cannot be read.</exception>
    internal AwsConnection Connect()
    {
        var target = new AwsTarget("AWS")
        {
            Region = Region,
            Endpoint = Endpoint,
            Key = Key is null ? null : new(Key.AccessKeyId, Key.SecretAccessKey, Key.SessionToken),
            CertificateAuthorityPem = CertificateAuthorityPem,
        };
        try
        {
            return new AwsConnection(AwsEnvironment.OfProcess, target, new WholeAnswers()) { Client = { Timeout = AnswerTimeout } };
        }
        catch (AwsAccessException e)
        {
            throw new CloudException(e.Message, null, isTransient: false, e);
        }
    }
}

/// <param name="SessionToken">Null unless the key is temporary.</param>
public sealed record AwsKey(string AccessKeyId, string SecretAccessKey, string? SessionToken = null)
{
    public override string ToString() => $"AwsKey {{ AccessKeyId = {AccessKeyId}, SecretAccessKey = *** }}";
}
