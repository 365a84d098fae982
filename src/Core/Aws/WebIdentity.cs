using System.Globalization;
using System.Xml.Linq;
using Amazon;
using Amazon.Runtime;
using Daytwo.Streams;

namespace Daytwo.Aws;

/// <summary>
/// The role that this process may assume with a token from its platform, as pods get it (AWS_ROLE_ARN, AWS_WEB_IDENTITY_TOKEN_FILE). The
/// token is read each time, because platforms replace it.
/// </summary>
internal sealed class WebIdentity : RefreshingAWSCredentials
{
    private readonly HttpClient _http;
    private readonly Uri _service;
    private readonly string _tokenFile;
    private readonly string _role;
    private readonly string _session;

    private WebIdentity(HttpClient http, Uri service, string tokenFile, string role, string session)
    {
        (_http, _service, _tokenFile, _role, _session) = (http, service, tokenFile, role, session);
        PreemptExpiryTime = TimeSpan.FromMinutes(5);
    }

    /// <param name="http">Reaches the token service (STS).</param>
    /// <returns>Null when the environment names no role and token.</returns>
    public static WebIdentity? Find(HttpClient http, AwsEnvironment environment, string? region) =>
        environment.Variable("AWS_WEB_IDENTITY_TOKEN_FILE") is { } token && environment.Variable("AWS_ROLE_ARN") is { } role
            ? new WebIdentity(
                http,
                environment.Endpoint("STS") ?? Service(region),
                token,
                role,
                environment.Variable("AWS_ROLE_SESSION_NAME") ?? "daytwo")
            : null;

    protected override async Task<CredentialsRefreshState> GenerateNewCredentialsAsync()
    {
        using var form = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["Action"] = "AssumeRoleWithWebIdentity",
            ["Version"] = "2011-06-15",
            ["RoleArn"] = _role,
            ["RoleSessionName"] = _session,
            ["WebIdentityToken"] = Token(),
        });
        using var response = await Send(form);
        var body = XDocument.Parse(await response.Content.ReadAsStringAsync());
        string Of(string name) => body.Descendants().FirstOrDefault(e => e.Name.LocalName == name)?.Value ?? "";
        if (!response.IsSuccessStatusCode)
        {
            throw AwsAccessException.RoleRefused(
                $"the role {_role}", response.StatusCode, $"{_service} responded with {Of("Code")} ({Of("Message")})");
        }

        var expires = DateTime.Parse(Of("Expiration"), CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal);
        return new CredentialsRefreshState(new ImmutableCredentials(Of("AccessKeyId"), Of("SecretAccessKey"), Of("SessionToken")), expires);
    }

    protected override CredentialsRefreshState GenerateNewCredentials() => GenerateNewCredentialsAsync().GetAwaiter().GetResult();

    private static Uri Service(string? region) =>
        region is null
            ? new Uri("https://sts.amazonaws.com")
            : new Uri($"https://sts.{region}.{RegionEndpoint.GetBySystemName(region).PartitionDnsSuffix}");

    private async Task<HttpResponseMessage> Send(HttpContent form)
    {
        try
        {
            return await _http.PostAsync(_service, form);
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            throw Failed(AccessFailure.Unreachable, $"{_service} does not respond: {e.Message}. Check the network and the region.", e);
        }
    }

    private string Token()
    {
        try
        {
            return SmallFile.ReadText(_tokenFile).Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw Failed(
                AccessFailure.CredentialsInvalid,
                $"AWS_WEB_IDENTITY_TOKEN_FILE cannot be read: {e.Message.TrimEnd('.')}. Mount the token that the platform issues.",
                e);
        }
    }

    private AwsAccessException Failed(AccessFailure failure, string why, Exception? cause = null) =>
        new(failure, $"the role {_role} cannot be assumed: {why}", cause);
}
