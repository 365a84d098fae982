using Daytwo.Aws;
using Daytwo.Storage;
using Daytwo.Storage.S3;
using Daytwo.Unit.Tests.Storage.FileSystem;

namespace Daytwo.Unit.Tests.Storage.S3;

public sealed class AwsEnvironmentTests : IDisposable
{
    private readonly ScratchDirectory _folder = new();
    private readonly Dictionary<string, string> _variables;

    public AwsEnvironmentTests() =>
        _variables = new()
        {
            ["AWS_CONFIG_FILE"] = Path.Combine(_folder.Path, "config"),
            ["AWS_SHARED_CREDENTIALS_FILE"] = Path.Combine(_folder.Path, "credentials"),
        };

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Nothing_in_the_surroundings_leaves_settings_as_they_are()
    {
        var settings = new S3Settings { Address = BucketAddress.Of("bucket") };
        Assert.Equal(settings, Complete(settings));
    }

    [Fact]
    public void File_of_profiles_that_never_ends_is_refused_by_name() => Assert.StartsWith(
        "The AWS profiles in /dev/zero cannot be read: it is larger than the limit of 16 MiB",
        Assert.Throws<AwsAccessException>(() => new AwsEnvironment(name => name == "AWS_CONFIG_FILE" ? "/dev/zero" : null).Region).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Named_file_of_profiles_that_cannot_be_looked_at_does_not_select_the_endpoint_of_AWS()
    {
        // A link to itself makes the file system fail, also for root.
        var loop = File.CreateSymbolicLink(Path.Combine(_folder.Path, "loop"), "loop").FullName;

        var failure = Assert.Throws<AwsAccessException>(() => Complete(Set($"AWS_CONFIG_FILE={loop}/config")));

        Assert.StartsWith($"The AWS profiles in {loop}/config cannot be read", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("AWS_REGION=eu-west-1 AWS_DEFAULT_REGION=eu-west-2", "eu-west-1")]
    [InlineData("AWS_DEFAULT_REGION=eu-west-2", "eu-west-2")]
    [InlineData("AWS_REGION= AWS_DEFAULT_REGION=eu-west-2", "eu-west-2")]
    [InlineData("", "eu-north-1")]
    [InlineData("AWS_PROFILE=lab", "GRA")]
    [InlineData("AWS_DEFAULT_PROFILE=lab", "GRA")]
    public void Region_comes_from_variables_and_then_from_the_profile(string set, string region)
    {
        Configure("[default]\nregion = eu-north-1\n[profile lab]\nregion=GRA\n");
        Assert.Equal(region, Complete(Set(set)).Region);
    }

    [Theory]
    [InlineData("AWS_ENDPOINT_URL_S3=https://s3.lan AWS_ENDPOINT_URL=https://all.lan", "https://s3.lan/")]
    [InlineData("AWS_ENDPOINT_URL=https://all.lan/s3/", "https://all.lan/s3/")]
    [InlineData("", "https://services.lan/")]
    [InlineData("AWS_PROFILE=plain", "https://profile.lan/")]
    [InlineData("AWS_ENDPOINT_URL=https://all.lan AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=true", null)]
    public void Endpoint_comes_from_variables_and_then_from_the_profile_with_the_bucket_in_the_path(string set, string? endpoint)
    {
        Configure(
            """
            [default]
            services = mine
            # everything else goes elsewhere
            endpoint_url = https://profile.lan
            [services mine]
            s3 =
              endpoint_url = https://services.lan
            sts =
              endpoint_url = https://sts.lan
            [profile plain]
            endpoint_url = https://profile.lan
            """);
        var found = Complete(Set(set));
        Assert.Equal((endpoint, endpoint is not null), (found.Endpoint?.ToString(), found.PathStyle));
    }

    [Fact]
    public void Profile_that_wants_the_bucket_in_the_host_name_gets_it()
    {
        Configure("[default]\nendpoint_url = https://s3.lan\ns3 =\n    addressing_style = virtual\n");
        Assert.False(Complete(Set("")).PathStyle);
    }

    [Fact]
    public void What_was_given_counts_more_than_the_surroundings()
    {
        var given = new S3Settings
        {
            Address = BucketAddress.Of("bucket"),
            Region = "given",
            Endpoint = new Uri("https://given.lan"),
            CertificateAuthorityPem = "given",
        };
        Set("AWS_REGION=eu-west-1 AWS_ENDPOINT_URL=https://all.lan AWS_CA_BUNDLE=/nowhere");
        Assert.Equal(given, Complete(given));
    }

    [Fact]
    public void Authorities_are_read_from_the_file_named()
    {
        Configure("authority");
        Set($"AWS_CA_BUNDLE={_variables["AWS_CONFIG_FILE"]}");
        Assert.Equal("authority", Complete(new S3Settings { Address = BucketAddress.Of("bucket") }).CertificateAuthorityPem);
    }

    [Theory]
    [InlineData("AWS_CA_BUNDLE=/nowhere/ca.crt", "AWS_CA_BUNDLE: /nowhere/ca.crt cannot be read")]
    [InlineData("AWS_ENDPOINT_URL_S3=s3.lan:9000", "AWS_ENDPOINT_URL_S3: 's3.lan:9000' is not the URL of a server")]
    public void What_cannot_be_used_is_named(string set, string message)
    {
        var failure = Assert.Throws<AwsAccessException>(() => Complete(Set(set)));
        Assert.Equal(AccessFailure.Misconfigured, failure.Failure);
        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    private S3Settings Complete(S3Settings settings) => settings.CompletedBy(new AwsEnvironment(_variables.GetValueOrDefault));

    private S3Settings Set(string pairs)
    {
        foreach (var pair in pairs.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(p => p.Split('=', 2)))
        {
            _variables[pair[0]] = pair[1];
        }

        return new S3Settings { Address = BucketAddress.Of("bucket") };
    }

    private void Configure(string text) => File.WriteAllText(_variables["AWS_CONFIG_FILE"], text);
}
