using System.Diagnostics.CodeAnalysis;
using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.Credentials;
using Amazon.SecurityToken;
using Daytwo.Pki;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;

namespace Daytwo.Aws;

/// <summary>A service of AWS, or a server that speaks its protocol.</summary>
/// <param name="Name">For messages.</param>
public sealed record AwsTarget(string Name)
{
    /// <summary>What requests are signed for when a server has no region.</summary>
    public const string DefaultRegion = "us-east-1";

    public string? Region { get; init; }

    /// <summary>Null for AWS itself.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary>Null takes the credentials of the environment.</summary>
    public ImmutableCredentials? Key { get; init; }

    /// <summary>Null takes the CAs of the environment, or else the system's.</summary>
    public string? CertificateAuthorityPem { get; init; }

    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(10);
}

/// <summary>The HTTP connections and the credentials that the SDK's clients use for one target.</summary>
public sealed class AwsConnection : HttpClientFactory, IDisposable
{
    private readonly AwsEnvironment _environment;
    private readonly AwsTarget _target;
    private readonly Lazy<WebIdentity?> _role;
    private readonly Lazy<DefaultAWSCredentialsIdentityResolver> _resolver = new(() => new());
    private AWSCredentials? _ofProfile;

    /// <param name="handler">Sees every request and response.</param>
    /// <exception cref="AwsAccessException">The CAs cannot be read.</exception>
    public AwsConnection(AwsEnvironment environment, AwsTarget target, DelegatingHandler handler)
    {
        (_environment, _target) = (environment, target);
        var network = new SocketsHttpHandler
        {
            ConnectTimeout = target.ConnectTimeout,
            PooledConnectionLifetime = TimeSpan.FromMinutes(10),
            AllowAutoRedirect = false,
            Proxy = ProxyRules.OfProcess(),
        };
        new ServerTrust(Authorities()).ApplyTo(network.SslOptions);
        handler.InnerHandler = Platform.Current.HttpHandler(network);
        Client = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
        _role = new(() => WebIdentity.Find(Client, environment, target.Region), LazyThreadSafetyMode.PublicationOnly);
    }

    public HttpClient Client { get; }

    /// <param name="region">Replaces the target's region.</param>
    public void Configure(ClientConfig config, string? region = null)
    {
        region ??= _target.Region;
        config.HttpClientFactory = this;
        config.DisableLogging = true;
        if (_target.Endpoint is { } endpoint)
        {
            config.ServiceURL = endpoint.GetLeftPart(UriPartial.Path).TrimEnd('/');
            config.AuthenticationRegion = region ?? AwsTarget.DefaultRegion;
        }
        else if (region is not null)
        {
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(region.ToLowerInvariant());
        }
    }

    /// <summary>The target's key, or else the first of: variables, web identity, the profile, the container's or instance's role.</summary>
    /// <remarks>To assume a profile's role, the SDK creates its client by reflection, so trimming must keep the constructors.</remarks>
    /// <exception cref="AmazonClientException">No credentials were found.</exception>
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicConstructors, typeof(AmazonSecurityTokenServiceClient))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicConstructors, typeof(AmazonSecurityTokenServiceConfig))]
    public async Task<AWSCredentials> Credentials(CancellationToken ct)
    {
        if (_target.Key is { } key)
        {
            return key.UseToken
                ? new SessionAWSCredentials(key.AccessKey, key.SecretKey, key.Token)
                : new BasicAWSCredentials(key.AccessKey, key.SecretKey);
        }

        if (!_environment.HasKey && _role.Value is { } role)
        {
            return role;
        }

        if (!_environment.HasKey && _environment.Variable("AWS_PROFILE") is null && _environment.ProfileName is { } profile)
        {
            // The SDK reads AWS_PROFILE, but not AWS_DEFAULT_PROFILE. Kept, so that its role is not assumed again for each request.
            return _ofProfile ??= await _resolver.Value.ResolveIdentityAsync(
                new AmazonSecurityTokenServiceConfig { Profile = new Profile(profile) }, ct);
        }

        return await _resolver.Value.ResolveIdentityAsync(null, ct);
    }

    public override HttpClient CreateHttpClient(IClientConfig clientConfig) => Client;

    public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

    public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;

    public void Dispose() => Client.Dispose();

    private AuthorityBundle? Authorities()
    {
        try
        {
            return (_target.CertificateAuthorityPem ?? _environment.Authorities()) is { } pem
                ? AuthorityBundle.From(PemDocument.Read($"the certificate authority given for {_target.Name}", pem))
                : null;
        }
        catch (PkiException e)
        {
            throw new AwsAccessException(AccessFailure.Misconfigured, e.Message, e);
        }
    }
}
