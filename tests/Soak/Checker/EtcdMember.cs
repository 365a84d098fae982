using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Soak.Sequences;
using dotnet_etcd;
using Etcdserverpb;

namespace Daytwo.Soak.Checker;

/// <summary>Asks one etcd member, with the login of the apiserver beside it.</summary>
internal sealed class EtcdMember(Lab lab, string machine) : IDisposable
{
    private EtcdClient? _client;

    /// <returns>Null when it serves reads that need the quorum, as one of three voting members without an alarm.</returns>
    public async Task<string?> Problem(CancellationToken ct)
    {
        try
        {
            _client ??= await Connect(ct);
            await _client.GetAsync("soak", cancellationToken: ct);
            var members = await _client.MemberListAsync(new MemberListRequest(), cancellationToken: ct);
            var voting = members.Members.Count(member => !member.IsLearner);
            if (voting != Machines.ControlPlane.Length)
            {
                return $"it knows {voting} voting members";
            }

            var status = await _client.StatusAsync(new StatusRequest(), cancellationToken: ct);
            return status.Errors.FirstOrDefault();
        }
        catch
        {
            // Its certificates may be new.
            Dispose();
            throw;
        }
    }

    public void Dispose()
    {
        _client?.Dispose();
        _client = null;
    }

    private async Task<EtcdClient> Connect(CancellationToken ct)
    {
        var files = await lab.Ssh(machine, "cat /etc/etcd/pki/ca.crt; echo ====; cat /etc/kubernetes/pki/apiserver-etcd-client.pem", ct);
        var (authorities, login) = (files.Split("\n====\n")[0], files.Split("\n====\n")[1]);
        var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        trust.CustomTrustStore.ImportFromPem(authorities);
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(login);
        var address = Machines.Address(machine);
        return new EtcdClient($"https://{address}:2379", serverName: address, configureSslOptions: ssl =>
        {
            ssl.CertificateChainPolicy = trust;
            ssl.ClientCertificateContext =
                SslStreamCertificateContext.Create(X509Certificate2.CreateFromPem(login, login), chain, offline: true);
        });
    }
}
