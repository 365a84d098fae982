using Daytwo.Aws;
using Daytwo.Storage;
using Daytwo.Storage.S3;
using Daytwo.Unit.Tests.Storage.FileSystem;
using static Daytwo.Unit.Tests.Storage.S3.ScriptedS3;

namespace Daytwo.Unit.Tests.Storage.S3;

public sealed class WebIdentityTests
{
    [Fact]
    public async Task Token_is_exchanged_for_the_keys_of_the_role()
    {
        await using var server = new ScriptedS3(_ =>
            Answer.Xml(
                """
                <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><AssumeRoleWithWebIdentityResult><Credentials>
                <SessionToken>session</SessionToken><SecretAccessKey>secret</SecretAccessKey><Expiration>2999-10-24T23:00:23Z</Expiration><AccessKeyId>key</AccessKeyId>
                </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                """
            ));
        var keys = await Exchange(server);
        Assert.Equal(("key", "secret", "session"), (keys.AccessKey, keys.SecretKey, keys.Token));
        Assert.Equal("POST /", Assert.Single(server.Requests));
    }

    [Fact]
    public async Task Refusal_names_the_role_and_the_reason_but_not_the_token()
    {
        await using var server = new ScriptedS3(_ =>
            Answer.Xml("<ErrorResponse><Error><Code>InvalidIdentityToken</Code><Message>no provider</Message></Error></ErrorResponse>", 400)
        );
        var request = new S3Request("s3://bucket", new S3Settings { Address = BucketAddress.Of("bucket") }, null, "s3:ListBucket");
        var failure = S3Failures.Describe(await Assert.ThrowsAsync<AwsAccessException>(() => Exchange(server)), request);
        Assert.Equal(StoreFailure.CredentialsInvalid, failure.Failure);
        Assert.Contains("arn:role cannot be assumed", failure.Message, StringComparison.Ordinal);
        Assert.Contains("InvalidIdentityToken (no provider)", failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("the-token", failure.Message, StringComparison.Ordinal);
    }

    private static async Task<Amazon.Runtime.ImmutableCredentials> Exchange(ScriptedS3 server)
    {
        using var folder = new ScratchDirectory();
        var file = Path.Combine(folder.Path, "token");
        await File.WriteAllTextAsync(file, "the-token\n", TestContext.Current.CancellationToken);
        var variables = new Dictionary<string, string>
        {
            ["AWS_WEB_IDENTITY_TOKEN_FILE"] = file,
            ["AWS_ROLE_ARN"] = "arn:role",
            ["AWS_ENDPOINT_URL_STS"] = server.Url,
        };
        var settings = new S3Settings { Address = BucketAddress.Of("bucket"), Region = "eu-west-1" };
        using var handler = new S3ResponseHandler(settings);
        using var connection = new AwsConnection(new AwsEnvironment(variables.GetValueOrDefault), settings.Target, handler);
        return await (await connection.Credentials(TestContext.Current.CancellationToken)).GetCredentialsAsync();
    }
}
