using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Tests.Support.RealPrograms;
using Grpc.Core;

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

    /// <summary>The answer of either client as text, or the gRPC status of etcd's refusal.</summary>
    public static async Task<string> Outcome<T>(Func<Task<T>> call)
    {
        try
        {
            return $"{await call()}";
        }
        catch (EtcdException e)
        {
            return $"{(StatusCode)e.Status}";
        }
        catch (RpcException e)
        {
            return $"{e.StatusCode}";
        }
    }

    /// <summary>Sends generated writes through dotnet-etcd; etcd refuses a few.</summary>
    public async Task Fill(Random random, int writes, CancellationToken ct)
    {
        var calls = new GeneratedCalls(random, ct);
        for (var i = 0; i < writes; i++)
        {
            await Outcome(() => calls.Write(i).Theirs(Theirs));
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
