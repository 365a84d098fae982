using Daytwo.Aws;

namespace Daytwo.Storage.S3;

/// <summary>
/// How to reach a bucket and how to store in it. Created for each run, so that changed credentials apply from the next run on.
/// </summary>
public sealed record S3Settings
{
    public required BucketAddress Address { get; init; }

    /// <summary>
    /// AWS region; null takes the ambient one (environment, shared file, instance metadata), or
    /// <c>us-east-1</c> when <see cref="Endpoint"/> is given.
    /// </summary>
    public string? Region { get; init; }

    /// <summary>Address of an S3-compatible server, <c>https://host[:port]</c> (or http); null means AWS.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary><c>https://host/bucket/key</c> instead of <c>https://bucket.host/key</c>; most S3-compatible servers want it.</summary>
    public bool PathStyle { get; init; }

    /// <summary>Certificates (PEM) to trust for the endpoint instead of the system's; null trusts the system's.</summary>
    public string? CertificateAuthorityPem { get; init; }

    public S3Credentials Credentials { get; init; } = S3Credentials.Ambient;

    public S3Encryption Encryption { get; init; } = S3Encryption.BucketDefault;

    /// <summary>Longest wait for a connection.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Longest time one request may take, an uploaded part included.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Longest wait for the response to a request without a body, and for the next bytes of an
    /// object. Never more than <see cref="RequestTimeout"/>.
    /// </summary>
    public TimeSpan AnswerTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How often a failed request is sent again, with growing pauses.</summary>
    public int Retries { get; init; } = 4;

    /// <summary>Longest wait for a response to a request without a body, and for more bytes of an object.</summary>
    internal TimeSpan IdleTimeout => AnswerTimeout < RequestTimeout ? AnswerTimeout : RequestTimeout;

    internal AwsTarget Target => new(Address.ToString())
    {
        Region = Region,
        Endpoint = Endpoint,
        Key = Credentials is S3Credentials.StaticCredentials key ? new(key.AccessKeyId, key.SecretAccessKey, key.SessionToken) : null,
        CertificateAuthorityPem = CertificateAuthorityPem,
        ConnectTimeout = ConnectTimeout,
    };

    /// <exception cref="AwsAccessException">A value cannot be used; the message names the variable.</exception>
    public S3Settings CompletedBy(AwsEnvironment environment)
    {
        var found = Endpoint is null ? environment.Endpoint("S3") : null;
        return this with
        {
            Region = Region ?? environment.Region,
            Endpoint = Endpoint ?? found,
            PathStyle = PathStyle || (found is not null && !environment.WantsVirtualHosts),
            CertificateAuthorityPem = CertificateAuthorityPem ?? environment.Authorities(),
        };
    }
}

/// <summary>The credentials for the S3 server.</summary>
public abstract record S3Credentials
{
    private protected S3Credentials()
    {
    }

    /// <summary>
    /// What the machine provides: environment, shared credentials file, web identity, container or instance role. Looked up anew per store.
    /// </summary>
    public static S3Credentials Ambient { get; } = new AmbientCredentials();

    /// <summary>
    /// Whether <see cref="Ambient"/> finds a key in the environment variables. Other credentials may have to be requested repeatedly, and
    /// the SDK blocks a thread meanwhile.
    /// </summary>
    public static bool AreInEnvironment => AwsEnvironment.OfProcess.HasKey;

    public static S3Credentials Static(string accessKeyId, string secretAccessKey, string? sessionToken = null) =>
        new StaticCredentials(accessKeyId, secretAccessKey, sessionToken);

    internal sealed record AmbientCredentials : S3Credentials;

    internal sealed record StaticCredentials(string AccessKeyId, string SecretAccessKey, string? SessionToken) : S3Credentials
    {
        public override string ToString() => $"StaticCredentials {{ AccessKeyId = {AccessKeyId}, SecretAccessKey = *** }}";
    }
}

/// <summary>Encryption by the S3 server, in addition to our own.</summary>
public abstract record S3Encryption
{
    private protected S3Encryption()
    {
    }

    /// <summary>Whatever the bucket is set to.</summary>
    public static S3Encryption BucketDefault { get; } = new DefaultEncryption();

    /// <summary>SSE-S3: keys of the server (<c>AES256</c>).</summary>
    public static S3Encryption ServerKey { get; } = new ServerKeyEncryption();

    /// <summary>SSE-KMS.</summary>
    /// <param name="keyId">Id, ARN or alias; null for the account's default key.</param>
    public static S3Encryption Kms(string? keyId) => new KmsEncryption(keyId);

    internal sealed record DefaultEncryption : S3Encryption;

    internal sealed record ServerKeyEncryption : S3Encryption;

    internal sealed record KmsEncryption(string? KeyId) : S3Encryption;
}
