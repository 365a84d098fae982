using System.Text;
using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary>Runs the published program, because the SDK assumes a profile's role by reflection, which trimming can break.</summary>
public sealed class AssumedRoleTests(ControlPlane plane)
{
    [Fact]
    public async Task Role_of_a_profile_is_assumed_with_the_key_of_its_source()
    {
        using var scene = await BackupScene.OnS3(plane, TestContext.Current.CancellationToken);
        Assert.True(scene.Environment.Remove("AWS_ACCESS_KEY_ID", out var key));
        Assert.True(scene.Environment.Remove("AWS_SECRET_ACCESS_KEY", out var secret));
        var asked = "";
        await using var tokens = new LoopbackListener(async (client, ct) =>
        {
            var (stream, buffer) = (client.GetStream(), new byte[4096]);
            while (!asked.Contains("Version=", StringComparison.Ordinal) && await stream.ReadAsync(buffer, ct) is > 0 and var read)
            {
                asked += Encoding.ASCII.GetString(buffer, 0, read);
            }

            var body = $"""
                <AssumeRoleResponse><AssumeRoleResult><Credentials>
                  <AccessKeyId>{key}</AccessKeyId><SecretAccessKey>{secret}</SecretAccessKey><SessionToken></SessionToken>
                  <Expiration>2099-01-01T00:00:00Z</Expiration>
                </Credentials></AssumeRoleResult></AssumeRoleResponse>
                """;
            await stream.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\nContent-Length: {body.Length}\r\n\r\n{body}"), ct);
        });
        var profiles = Path.Combine(scene.Folder, "credentials");
        await File.WriteAllTextAsync(
            profiles,
            """
            [me]
            aws_access_key_id = SOURCEKEY
            aws_secret_access_key = secret
            [backups]
            role_arn = arn:aws:iam::123456789012:role/backups
            source_profile = me
            """,
            TestContext.Current.CancellationToken);
        scene.Environment["AWS_SHARED_CREDENTIALS_FILE"] = profiles;
        scene.Environment["AWS_PROFILE"] = "backups";
        scene.Environment["AWS_REGION"] = "us-east-1";
        scene.Environment["AWS_ENDPOINT_URL_STS"] = $"http://{tokens.Address}";

        Assert.Empty(await scene.Listed());
        Assert.Contains("Credential=SOURCEKEY/", asked, StringComparison.Ordinal);
        Assert.Contains("Action=AssumeRole&", asked, StringComparison.Ordinal);
    }
}
