using System.Net;
using System.Text;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Probing;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;
using Etcdserverpb;
using Google.Protobuf;

namespace Daytwo.Agent.Machines.Probing;

/// <inheritdoc/>
internal sealed class NetworkProbes(TimeProvider time) : IProbes
{
    private const int ListedFolders = 10;
    private const int ShownBytes = 60;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public async Task<ProbeAnswer> Get(HttpProbe probe, CancellationToken ct)
    {
        using var authorities = probe.Authorities is { } pem ? AuthorityBundle.From(PemDocument.Read("the cluster's CA", pem)) : null;
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        (authorities is null ? ServerTrust.Anyone() : new ServerTrust(authorities)).ApplyTo(handler.SslOptions);
        using var client = Platform.Current.HttpClient(handler, Timeout);
        try
        {
            using var answer = await client.GetAsync(Parse(probe.Address), HttpCompletionOption.ResponseHeadersRead, ct);
            return answer.StatusCode switch
            {
                HttpStatusCode.OK => new ProbeAnswer(Access.Granted),
                HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => new ProbeAnswer(Access.Denied),
                var other => new ProbeAnswer(Access.NoAnswer, $"it answers {(int)other}"),
            };
        }
        catch (HttpRequestException e)
        {
            var cause = e.GetBaseException();
            return new ProbeAnswer(cause is UntrustedServerException ? Access.Untrusted : Access.NoAnswer, cause.Message);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return new ProbeAnswer(Access.NoAnswer, $"no answer within {Timeout.TotalSeconds:0} s");
        }
    }

    public async Task<ProbeAnswer> ReadEtcd(EtcdProbe probe, CancellationToken ct)
    {
        try
        {
            var address = Parse(probe.Address);
            using var tls = address.Scheme == Uri.UriSchemeHttps ? EtcdTls.FromPem(probe.Authorities, probe.Certificate, probe.Key) : null;
            using var client = new EtcdClient(new EtcdClientOptions { Endpoints = [address], Tls = tls, Time = time });
            var folders = await Folders(client, probe.ListsFolders ? ListedFolders : 1, ct);
            return new ProbeAnswer(Access.Granted) { Folders = probe.ListsFolders ? folders : [] };
        }
        catch (EtcdException e)
        {
            return new ProbeAnswer(AccessOf(e.Failure), e.Cause);
        }
        catch (EtcdTlsException e)
        {
            return new ProbeAnswer(Access.NoAnswer, e.Message);
        }
    }

    private static Uri Parse(string address) => Uri.TryCreate(address, UriKind.Absolute, out var url) && url.Scheme is "http" or "https"
        ? url
        : throw new HostException($"'{address}' is not an address like https://10.240.0.10:6443");

    private static Access AccessOf(EtcdFailure failure) => failure switch
    {
        EtcdFailure.ClientCertificateRefused or EtcdFailure.PermissionDenied => Access.Denied,
        EtcdFailure.ServerCertificateUntrusted => Access.Untrusted,
        _ => Access.NoAnswer,
    };

    /// <summary>Reads one key of each folder, and jumps to the next folder. That needs no quorum.</summary>
    private static async Task<List<string>> Folders(EtcdClient client, int count, CancellationToken ct)
    {
        var folders = new List<string>();
        var request = new RangeRequest(KeyRange.All()) { KeysOnly = true, Limit = 1, Serializable = true };
        while (folders.Count < count && await client.Range(request, ct) is { Kvs: [var first, ..] })
        {
            var key = first.Key.ToByteArray();
            var slash = Array.IndexOf(key, (byte)'/', 1);
            var folder = slash < 0 ? key : key[..(slash + 1)];
            folders.Add(Encoding.UTF8.GetString(folder, 0, Math.Min(folder.Length, ShownBytes)));
            byte[] next = slash < 0 ? [.. key, 0] : [.. key[..slash], (byte)('/' + 1)];
            request.Key = ByteString.CopyFrom(next);
        }

        return folders;
    }
}
