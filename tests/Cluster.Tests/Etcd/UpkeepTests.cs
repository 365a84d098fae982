using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Etcd;
using Daytwo.Etcd.Maintenance;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Etcd;

/// <summary><c>daytwo etcd</c> on three real members with a quota of 32 MiB.</summary>
public sealed class UpkeepTests
{
    private const long Quota = 32 << 20;

    private static readonly CancellationToken Ct = TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(null)]
    [InlineData("etcd-v3.5")]
    public async Task Full_cluster_takes_writes_again_after_one_command(string? release)
    {
        await using var scene = await Scene.Start(release);
        await scene.Fill();
        Assert.Equal(EtcdFailure.NoSpace, (await Assert.ThrowsAsync<EtcdException>(() => scene.Write("new", 1))).Failure);
        var full = await scene.Daytwo("status", "-o", "json");
        Assert.Equal(1, full.Code);
        Assert.Contains("'daytwo etcd defragment' makes room", full.Output, StringComparison.Ordinal);

        (await scene.Daytwo("defragment")).Good();

        await scene.Write("new", 1000);
        var after = Members((await scene.Daytwo("status", "-o", "json")).Good());
        Assert.All(after, member => Assert.True((long)member!["databaseBytes"]! < Quota / 4, after.ToJsonString()));
        Assert.All(after, member => Assert.Equal(Quota, (long)member!["quotaBytes"]!));
    }

    /// <summary>Else every write would wait for the member that answers nobody.</summary>
    [Fact]
    public async Task Followers_go_first_and_the_leader_after_it_has_stepped_down()
    {
        await using var scene = await Scene.Start(null);
        await scene.Write("same", 30, 500_000);
        var leader = Leader(Members((await scene.Daytwo("status", "-o", "json")).Output));

        (await scene.Daytwo("defragment", "--compact")).Good();

        var after = Members((await scene.Daytwo("status", "-o", "json")).Good());
        Assert.NotEqual(leader, Leader(after));
        Assert.All(after, member => Assert.True((long)member!["databaseBytes"]! < 4_000_000, after.ToJsonString()));
    }

    [Fact]
    public async Task Member_that_does_not_answer_or_is_not_named_keeps_the_others_from_pausing()
    {
        await using var scene = await Scene.Start(null);
        var named = (await scene.Daytwo(["defragment"], scene.Etcd.Endpoints.Take(2))).Refused(1);
        Assert.Contains($"add {scene.Etcd.Endpoints[2]} to the endpoints", named, StringComparison.Ordinal);

        await scene.Etcd.Members[0].Kill();

        var silent = (await scene.Daytwo("defragment")).Refused(1);
        Assert.Contains("etcd must not do without another member now", silent, StringComparison.Ordinal);
        Assert.Contains("silent", (await scene.Daytwo("status")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Damaged_member_is_named_with_the_command_that_replaces_it()
    {
        await using var scene = await Scene.Start(null);
        await scene.RaiseCorrupt("etcd-1");

        var refused = (await scene.Daytwo("defragment")).Refused(1);

        Assert.Contains("daytwo cluster replace etcd-1 --start-anew", refused, StringComparison.Ordinal);
        Assert.Contains("etcd-1: etcd-1 has different data", (await scene.Daytwo("status")).Output, StringComparison.Ordinal);
    }

    private static JsonArray Members(string report) => JsonNode.Parse(report)!["members"]!.AsArray();

    private static string Leader(JsonArray members) => (string)members.Single(member => (string)member!["role"]! == "Leader")!["name"]!;

    private sealed class Scene(ScratchFolder folder, EtcdCluster etcd, EtcdClient client) : IAsyncDisposable
    {
        public EtcdCluster Etcd => etcd;

        public static async Task<Scene> Start(string? release)
        {
            var folder = new ScratchFolder();
            var etcd = await EtcdCluster.Start(
                Programs.Require("etcd", release), folder.Path, 3, TimeProvider.System, Ct, $"--quota-backend-bytes={Quota}");
            return new Scene(folder, etcd, EtcdTools.Client(etcd, EtcdTools.Tls(etcd)));
        }

        public Task<ProcessResult> Daytwo(params string[] words) => Daytwo(words, etcd.Endpoints);

        public Task<ProcessResult> Daytwo(IEnumerable<string> words, IEnumerable<string> endpoints) => DaytwoProgram.Run(
        [
            "etcd", .. words, "--endpoints", string.Join(',', endpoints), "--cacert", etcd.AuthorityFile,
            "--cert", etcd.Client.Certificate, "--key", etcd.Client.Key,
        ]);

        public async Task Write(string key, int times, int size = 100)
        {
            for (var i = 0; i < times; i++)
            {
                await client.Put(Encoding.ASCII.GetBytes(key), RandomNumberGenerator.GetBytes(size), Ct);
            }
        }

        /// <summary>Overwrites one key until its history fills the database.</summary>
        public async Task Fill()
        {
            try
            {
                await Write("same", 1000, 500_000);
            }
            catch (EtcdException e) when (e.Failure == EtcdFailure.NoSpace)
            {
                // The first refusal comes before the alarm.
                await Eventually.True(async () => (await client.Alarms(Ct)).Any(alarm => alarm.Type == AlarmType.NoSpace));
            }
        }

        /// <summary>Lets etcd believe that it has found a difference.</summary>
        public async Task RaiseCorrupt(string member)
        {
            var id = (await client.Members(Ct)).Members.Single(known => known.Name == member).Id;
            using var certificate = X509Certificate2.CreateFromPemFile(etcd.Client.Certificate, etcd.Client.Key);
            using var handler = new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true };
            handler.ClientCertificates.Add(certificate);
            using var http = new HttpClient(handler);
            var alarm = new JsonObject { ["action"] = "ACTIVATE", ["memberID"] = id.ToString(), ["alarm"] = "CORRUPT" };
            using var answer = await http.PostAsync(new Uri(etcd.Endpoints[0] + "/v3/maintenance/alarm"), JsonContent.Create(alarm), Ct);
            answer.EnsureSuccessStatusCode();
        }

        public async ValueTask DisposeAsync()
        {
            client.Dispose();
            await etcd.DisposeAsync();
            folder.Dispose();
        }
    }
}
