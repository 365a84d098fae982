using Daytwo.Etcd;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.Tests.Support.Timing;

namespace Daytwo.Tests.Support.RealPrograms;

/// <summary>A database file restored by etcdutl, and served by a real etcd.</summary>
internal sealed class OpenedDatabase : IAsyncDisposable
{
    private readonly ChildProcess _process;

    private OpenedDatabase(ChildProcess process, EtcdClient client) => (_process, Client) = (process, client);

    public EtcdClient Client { get; }

    public static async Task<OpenedDatabase> Open(string file, ScratchFolder folder, string name, CancellationToken ct)
    {
        var data = Path.Combine(folder.Path, name);
        var (code, output) = await EtcdTools.Utl("snapshot", "restore", file, "--data-dir", data, "--name", "restored",
            "--initial-cluster", "restored=http://127.0.0.1:2380", "--initial-advertise-peer-urls", "http://127.0.0.1:2380");
        Assert.True(code == 0, output);
        var ports = FreePort.Take(2);
        var address = $"http://127.0.0.1:{ports[0]}";
        var process = ChildProcess.Start(
            Programs.Require("etcd").Path,
            [
                "--name=restored", $"--data-dir={data}", "--log-level=warn", "--unsafe-no-fsync", $"--listen-client-urls={address}",
                $"--advertise-client-urls={address}", $"--listen-peer-urls=http://127.0.0.1:{ports[1]}",
            ],
            data + ".log");
        var opened = new OpenedDatabase(process, new EtcdClient(new EtcdClientOptions { Endpoints = [new Uri(address)] }));
        await Eventually.True(async () => (await opened.Client.Status(new Uri(address), ct)).Leader != 0);
        return opened;
    }

    /// <summary>Every key with all that etcd says of it, at one revision.</summary>
    public static async Task<List<string>> Everything(EtcdClient client, long revision, CancellationToken ct) =>
        [.. (await client.Range(new(KeyRange.All()) { Revision = revision }, ct)).Kvs.Select(k =>
            $"{Convert.ToHexString(k.Key.Span)} {k.CreateRevision} {k.ModRevision} {k.Version} {k.Lease} {Convert.ToHexString(k.Value.Span)}")];

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await _process.DisposeAsync();
    }
}
