using System.Collections.Concurrent;
using System.Text;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary>Runs the published program, because the SDK assumes a profile's role by reflection, which trimming can break.</summary>
public sealed class AssumedRoleTests
{
    private const string Profiles = """
        [me]
        aws_access_key_id = SOURCEKEY
        aws_secret_access_key = secret
        [backups]
        role_arn = arn:aws:iam::123456789012:role/backups
        source_profile = me
        """;

    private const string Role = """
        <AssumeRoleResponse><AssumeRoleResult><Credentials>
          <AccessKeyId>ROLEKEY</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken>
          <Expiration>2099-01-01T00:00:00Z</Expiration>
        </Credentials></AssumeRoleResult></AssumeRoleResponse>
        """;

    private const string EmptyBucket = "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";

    [Fact]
    public async Task Role_of_a_profile_is_assumed_with_the_key_of_its_source()
    {
        var requests = new ConcurrentQueue<string>();
        await using var server = new LoopbackListener(async (client, ct) =>
        {
            var (request, buffer) = ("", new byte[4096]);
            while (!IsComplete(request) && await client.GetStream().ReadAsync(buffer, ct) is > 0 and var read)
            {
                request += Encoding.ASCII.GetString(buffer, 0, read);
            }

            requests.Enqueue(request);
            var body = request.StartsWith("POST", StringComparison.Ordinal) ? Role : EmptyBucket;
            await client.GetStream().WriteAsync(
                Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {body.Length}\r\n\r\n{body}"), ct);
        });
        using var folder = new ScratchFolder();
        var environment = new Dictionary<string, string>
        {
            ["AWS_SHARED_CREDENTIALS_FILE"] = Path.Combine(folder.Path, "credentials"),
            ["AWS_PROFILE"] = "backups",
            ["AWS_REGION"] = "us-east-1",
            ["AWS_ENDPOINT_URL"] = $"http://{server.Address}",
            ["AWS_EC2_METADATA_DISABLED"] = "true",
        };
        await File.WriteAllTextAsync(environment["AWS_SHARED_CREDENTIALS_FILE"], Profiles, TestContext.Current.CancellationToken);

        (await DaytwoProgram.Run(environment, "backup", "list", "--to", "s3://backups")).Good();

        Assert.Matches("(?s)Credential=SOURCEKEY/.*Action=AssumeRole&", requests.First());
        Assert.Contains("Credential=ROLEKEY/", requests.Last(), StringComparison.Ordinal);
    }

    private static bool IsComplete(string request) =>
        request.Contains(request.StartsWith("POST", StringComparison.Ordinal) ? "Version=" : "\r\n\r\n", StringComparison.Ordinal);
}
