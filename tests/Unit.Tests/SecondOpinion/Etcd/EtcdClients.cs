using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Tests.Support.RealPrograms;
using Etcdserverpb;
using Google.Protobuf;

namespace Daytwo.Unit.Tests.SecondOpinion.Etcd;

/// <summary>A new etcd with one member, our client and dotnet-etcd's.</summary>
internal sealed class EtcdClients : IAsyncDisposable
{
    private readonly ScratchFolder _folder;
    private readonly EtcdTls _tls;

    private EtcdClients(ScratchFolder folder, EtcdCluster cluster)
    {
        (_folder, Cluster) = (folder, cluster);
        _tls = EtcdTls.FromFiles(cluster.AuthorityFile, cluster.Client.Certificate, cluster.Client.Key);
        var patience = TimeSpan.FromMinutes(1);
        Ours = new EtcdClient(new() { Endpoints = [Endpoint], Tls = _tls, ConnectTimeout = patience, CallTimeout = patience });

        var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        trust.CustomTrustStore.ImportFromPemFile(cluster.AuthorityFile);
        var login = X509Certificate2.CreateFromPemFile(cluster.Client.Certificate, cluster.Client.Key);
        Theirs = new dotnet_etcd.EtcdClient(
            cluster.Endpoints[0],
            serverName: Endpoint.Host,
            configureChannelOptions: channel => channel.MaxReceiveMessageSize = null,
            configureSslOptions: ssl =>
            {
                ssl.CertificateChainPolicy = trust;
                ssl.ClientCertificateContext = SslStreamCertificateContext.Create(login, additionalCertificates: null, offline: true);
            });
    }

    public EtcdCluster Cluster { get; }

    public EtcdClient Ours { get; }

    public dotnet_etcd.EtcdClient Theirs { get; }

    public Uri Endpoint => new(Cluster.Endpoints[0]);

    public string Folder => _folder.Path;

    public static async Task<EtcdClients> Start(CancellationToken ct, params string[] flags)
    {
        var program = Programs.Require("etcd");
        var folder = new ScratchFolder();
        return new EtcdClients(folder, await EtcdCluster.Start(program, folder.Path, 1, TimeProvider.System, ct, flags));
    }

    /// <summary>Sends generated transactions through dotnet-etcd. They concern a few binary keys, so that they often meet.</summary>
    public async Task Fill(Random random, int writes, CancellationToken ct)
    {
        for (var i = 0; i < writes; i++)
        {
            // etcd refuses a transaction that names a key twice.
            var keys = random.UpTo(2, Key).Append(Key()).Distinct();
            await Theirs.TransactionAsync(new TxnRequest { Success = { keys.Select(Change) } }, cancellationToken: ct);
        }

        ByteString Key() => ByteString.CopyFrom(random.GetItems<byte>([0, 0x2f, 0x80, 0xff], random.Next(1, 3)));

        RequestOp Change(ByteString key)
        {
            // Lengths lie around those at which a varint, or the number of HTTP/2 frames, grows.
            var value = new byte[random.OneOf(0, 1, 127, 128, 16_383, 16_384, random.Next(300), random.Next(30_000))];
            random.NextBytes(value);
            return random.OneIn(3)
                ? new RequestOp { RequestDeleteRange = new() { Key = key } }
                : new RequestOp { RequestPut = new() { Key = key, Value = ByteString.CopyFrom(value) } };
        }
    }

    public async ValueTask DisposeAsync()
    {
        Theirs.Dispose();
        Ours.Dispose();
        _tls.Dispose();
        await Cluster.DisposeAsync();
        _folder.Dispose();
    }
}
