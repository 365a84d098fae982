using Daytwo.Streams;

namespace Daytwo.Aws;

/// <summary>Settings as the AWS command line finds them: in environment variables first, then in the user's profile.</summary>
public sealed class AwsEnvironment
{
    private readonly Func<string, string?> _lookUp;
    private readonly Lazy<AwsProfile> _profile;

    /// <param name="lookUp">Finds an environment variable.</param>
    public AwsEnvironment(Func<string, string?> lookUp)
    {
        _lookUp = lookUp;
        _profile = new(() => AwsProfile.Read(ProfileName ?? "default", ProfileTexts()));
    }

    /// <summary>As it is now: files may have changed since the last connection was opened.</summary>
    public static AwsEnvironment OfProcess => new(Environment.GetEnvironmentVariable);

    /// <summary>Whether the variables hold a key. The SDK prefers it to everything else, and need not send a request for it.</summary>
    public bool HasKey => Variable("AWS_ACCESS_KEY_ID") is not null && Variable("AWS_SECRET_ACCESS_KEY") is not null;

    /// <summary>Null when no profile is named.</summary>
    public string? ProfileName => Variable("AWS_PROFILE") ?? Variable("AWS_DEFAULT_PROFILE");

    public string? Region => Variable("AWS_REGION") ?? Variable("AWS_DEFAULT_REGION") ?? _profile.Value.Region;

    /// <inheritdoc cref="AwsProfile.WantsVirtualHosts"/>
    public bool WantsVirtualHosts => _profile.Value.WantsVirtualHosts;

    /// <summary>Null also when it is empty.</summary>
    public string? Variable(string name) => _lookUp(name) is { Length: > 0 } value ? value : null;

    /// <param name="service">As variables name it, such as <c>S3</c> or <c>STS</c>.</param>
    /// <returns>Null for AWS's own endpoint.</returns>
    /// <exception cref="AwsAccessException">The value is not a URL; the message names the variable.</exception>
    public Uri? Endpoint(string service)
    {
        if (Variable("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS")?.Equals("true", StringComparison.OrdinalIgnoreCase)
            ?? _profile.Value.IgnoresEndpoints)
        {
            return null;
        }

        foreach (var name in new[] { $"AWS_ENDPOINT_URL_{service}", "AWS_ENDPOINT_URL" })
        {
            if (Variable(name) is { } url)
            {
                return Url(name, url);
            }
        }

        return service == "S3" && _profile.Value.Endpoint is { } configured ? Url("endpoint_url of the AWS profile", configured) : null;
    }

    /// <returns>The CAs to trust, as PEM; null for the system's.</returns>
    /// <exception cref="AwsAccessException">Their file cannot be read.</exception>
    public string? Authorities()
    {
        var (source, file) = Variable("AWS_CA_BUNDLE") is { } named
            ? ("AWS_CA_BUNDLE", named)
            : ("ca_bundle of the AWS profile", _profile.Value.AuthorityFile);
        try
        {
            return file is null ? null : SmallFile.ReadText(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new AwsAccessException(AccessFailure.Misconfigured, $"{source}: {file} cannot be read: {e.Message}", e);
        }
    }

    private static string ReadProfiles(string file)
    {
        try
        {
            return FileLookup.HasFile(file) ? SmallFile.ReadText(file) : "";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new AwsAccessException(AccessFailure.Misconfigured, $"The AWS profiles in {file} cannot be read: {e.Message}", e);
        }
    }

    private static Uri Url(string source, string text)
    {
        if (Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https")
        {
            return url;
        }

        var withoutLogin = text[(text.LastIndexOf('@') + 1)..];
        throw new AwsAccessException(
            AccessFailure.Misconfigured, $"{source}: '{withoutLogin}' is not the URL of a server. Write https://HOST:PORT.");
    }

    private IEnumerable<string> ProfileTexts()
    {
        var folder = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".aws");
        foreach (var (variable, name) in new[] { ("AWS_CONFIG_FILE", "config"), ("AWS_SHARED_CREDENTIALS_FILE", "credentials") })
        {
            if (Variable(variable) is { } named)
            {
                yield return ReadProfiles(named);
            }
            else if (File.Exists(Path.Combine(folder, name)))
            {
                // A service often runs with the home of another user, which it may not enter. That is no reason to stop its backups.
                yield return ReadProfiles(Path.Combine(folder, name));
            }
        }
    }
}
