namespace Daytwo.Aws;

/// <summary>
/// What the user's files for the AWS command line (<c>~/.aws/config</c>, <c>~/.aws/credentials</c>) say about reaching AWS. Credentials
/// themselves are read by the SDK.
/// </summary>
internal sealed class AwsProfile
{
    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);

    private AwsProfile()
    {
    }

    public string? Region => _values.GetValueOrDefault("region");

    public string? AuthorityFile => _values.GetValueOrDefault("ca_bundle");

    /// <summary>From the profile's section of services, or for all services.</summary>
    public string? Endpoint => _values.GetValueOrDefault("services/s3.endpoint_url") ?? _values.GetValueOrDefault("endpoint_url");

    public bool IgnoresEndpoints => _values.GetValueOrDefault("ignore_configured_endpoint_urls") is "true" or "True";

    /// <summary>Whether the bucket belongs in the host name: <c>addressing_style = virtual</c>.</summary>
    public bool WantsVirtualHosts => _values.GetValueOrDefault("s3.addressing_style") == "virtual";

    /// <param name="files">Texts of the files that exist; earlier ones take precedence.</param>
    public static AwsProfile Read(string name, params IEnumerable<string> files)
    {
        var profile = new AwsProfile();
        var sections = files.SelectMany(Sections).ToList();
        foreach (var (_, key, value) in sections.Where(s => s.Section == name || s.Section == $"profile {name}"))
        {
            profile._values.TryAdd(key, value);
        }

        var services = profile._values.GetValueOrDefault("services");
        foreach (var (_, key, value) in sections.Where(s => services is not null && s.Section == $"services {services}"))
        {
            profile._values.TryAdd($"services/{key}", value);
        }

        return profile;
    }

    /// <returns>Each setting with its section; one below another, such as <c>s3 =</c>, as <c>s3.endpoint_url</c>.</returns>
    private static IEnumerable<(string Section, string Key, string Value)> Sections(string text)
    {
        var (section, parent) = ("", "");
        foreach (var line in text.Split('\n').Where(l => l.Trim() is { Length: > 0 } content && content[0] is not ('#' or ';')))
        {
            var content = line.Trim();
            if (content[0] == '[')
            {
                (section, parent) = (string.Join(' ', content.Trim('[', ']').Split(' ', StringSplitOptions.RemoveEmptyEntries)), "");
                continue;
            }

            var (key, value) = content.Split('=', 2) is [var left, var right] ? (left.Trim(), right.Trim()) : (content, "");
            var nested = char.IsWhiteSpace(line[0]) && parent.Length > 0;
            parent = nested ? parent : value.Length == 0 ? key : "";
            if (value.Length > 0)
            {
                yield return (section, nested ? $"{parent}.{key}" : key, value);
            }
        }
    }
}
