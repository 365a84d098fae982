using System.Diagnostics;
using dotnet_etcd;
using Etcdserverpb;
using Google.Protobuf;

namespace Daytwo.Soak.Checker;

/// <summary>Restores a database with etcdutl, and reads it through a real etcd. One at a time.</summary>
/// <param name="programs">The folder with etcd and etcdutl.</param>
internal sealed class ScratchEtcd(string programs)
{
    /// <summary>These ports are free: the loopback is that of the lab's network.</summary>
    private const string Clients = "http://127.0.0.1:2379";
    private const string Peers = "http://127.0.0.1:2380";

    /// <returns>Its revision, and the keys of the writes in the namespace.</returns>
    public async Task<(long Revision, IReadOnlySet<string> Keys)> Open(byte[] database, string space, CancellationToken ct)
    {
        var folder = Directory.CreateTempSubdirectory("daytwo-soak-").FullName;
        try
        {
            string[] member = ["--data-dir", $"{folder}/data", "--initial-cluster", $"default={Peers}", "--initial-advertise-peer-urls", Peers];
            await File.WriteAllBytesAsync($"{folder}/snapshot.db", database, ct);
            string[] restore = ["snapshot", "restore", $"{folder}/snapshot.db", .. member];
            (await Shell.Run($"{programs}/etcdutl", restore, TimeSpan.FromMinutes(2), ct)).Required();
            using var etcd = Process.Start(
                $"{programs}/etcd",
                [
                    .. member, "--listen-peer-urls", Peers, "--listen-client-urls", Clients, "--advertise-client-urls", Clients,
                    "--log-outputs", $"{folder}/log", "--heartbeat-interval=20", "--election-timeout=100",
                ]);
            try
            {
                await Clock.Wait(TimeSpan.FromSeconds(1), ct);
                return await Clock.Retry(() => Read(space, ct), TimeSpan.FromMinutes(1), _ => { }, ct);
            }
            catch (SoakException e)
            {
                throw new SoakException(
                    $"etcd does not answer: {e.Message}; its log ends with {File.ReadLines($"{folder}/log").LastOrDefault()}");
            }
            finally
            {
                etcd.Kill();
                await etcd.WaitForExitAsync(CancellationToken.None);
            }
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<(long, IReadOnlySet<string>)> Read(string space, CancellationToken ct)
    {
        using var client = new EtcdClient(Clients, configureChannelOptions: channel =>
        {
            channel.Credentials = Grpc.Core.ChannelCredentials.Insecure;
            channel.MaxReceiveMessageSize = null;
        });
        using var patience = Clock.Limit(TimeSpan.FromSeconds(20), ct);
        var (revision, keys) = (0L, new HashSet<string>());
        foreach (var resource in new[] { "configmaps", "secrets" })
        {
            var prefix = $"/registry/{resource}/{space}/";
            var request = new RangeRequest
            {
                Key = ByteString.CopyFromUtf8(prefix),
                RangeEnd = ByteString.CopyFromUtf8(EtcdClient.GetRangeEnd(prefix)),
                KeysOnly = true,
            };
            var range = await client.GetAsync(request, cancellationToken: patience.Token);
            keys.UnionWith(range.Kvs.Select(item => $"{resource}/{item.Key.ToStringUtf8()[prefix.Length..]}"));
            revision = range.Header.Revision;
        }

        return (revision, keys);
    }
}
