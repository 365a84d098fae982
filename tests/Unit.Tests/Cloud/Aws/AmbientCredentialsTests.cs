using Daytwo.Cloud;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Ec2;

namespace Daytwo.Unit.Tests.Cloud.Aws;

[Collection(ChangedEnvironment.Collection)]
public sealed class AmbientCredentialsTests : IDisposable
{
    private const string Role =
        """
        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
          <AccessKeyId>ROLEKEY</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken>
          <Expiration>2099-01-01T00:00:00Z</Expiration>
        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
        """;

    private readonly string _token = Path.GetTempFileName();
    private readonly ScriptedServer _server = new();

    public void Dispose()
    {
        _server.Dispose();
        File.Delete(_token);
    }

    [Fact]
    public async Task Role_that_the_environment_names_is_assumed()
    {
        await File.WriteAllTextAsync(_token, "token of the pod");
        using var environment = new ChangedEnvironment(
            ("AWS_REGION", "us-east-1"),
            ("AWS_ENDPOINT_URL_STS", _server.Address.AbsoluteUri),
            ("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/daytwo"),
            ("AWS_WEB_IDENTITY_TOKEN_FILE", _token));
        using var cloud = new Ec2Cloud(new AwsSettings { Endpoint = _server.Address });

        var answer = cloud.Subnets(["subnet-1"], default);

        Assert.Contains("WebIdentityToken=token+of+the+pod", await _server.Answer(Role), StringComparison.Ordinal);
        Assert.Contains("Credential=ROLEKEY/", await _server.Answer(ScriptedServer.Subnets), StringComparison.Ordinal);
        Assert.Equal([new Subnet("subnet-1", "us-east-1a", 7)], await answer);
    }
}
