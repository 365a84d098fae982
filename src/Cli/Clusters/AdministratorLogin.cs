using Daytwo.Aws;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Transport;
using Daytwo.Waiting;
using Surroundings = Daytwo.Cli.CommandLine.Surroundings;

namespace Daytwo.Cli.Clusters;

/// <summary>Puts a new administrator into a kubeconfig, with the address that the file has for the cluster if that works.</summary>
internal sealed class AdministratorLogin(Surroundings around, ClusterSpec spec, IMachines machines)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(10);

    /// <summary>The balancer has found apiservers that were just restarted by then.</summary>
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(30);

    public async Task Save(KubeconfigTarget target, Administrator administrator, CancellationToken ct)
    {
        var fresh = KubeconfigDocument.Parse(administrator.Kubeconfig(spec.Name, spec.Server), "the new login");
        var address = await Choose(new KubeconfigMerge(target.Read(), fresh), administrator, ct);

        // Read again: the file may have changed while addresses were tried.
        var file = target.Read();
        var context = new KubeconfigMerge(file, fresh).Add(file.Clusters.FirstOrDefault(cluster => cluster.Name == address?.Name));
        await target.Write(file, ct);
        around.Output.WriteLine($"wrote {target.Name}");
        if (context != file.CurrentName)
        {
            around.Output.WriteLine($"its current context stays '{file.CurrentName}'; for this cluster add --context {context}");
        }
        else if (file.Contexts.Count > 1)
        {
            around.Output.WriteLine($"its current context is '{context}'");
        }
    }

    /// <returns>The cluster of the file whose address to use; null for a new one with the spec's address.</returns>
    private async Task<KubeconfigEntry?> Choose(KubeconfigMerge merge, Administrator administrator, CancellationToken ct)
    {
        var known = merge.Known;
        var others = known.Concat(merge.Namesakes).Where(cluster => cluster["server"] != spec.Server).ToArray();
        var usual = known.FirstOrDefault(cluster => cluster["server"] == spec.Server);
        if (others.Length == 0 || (usual is not null && usual == known[0]))
        {
            return usual;
        }

        // No credentials are sent. An answer proves that the server has a certificate of this cluster's CA.
        var own = administrator.Connection(spec.Server, around.Time) with { Credentials = AnonymousCredentials.Instance };
        KubeconfigEntry? working = null;
        var isUp = await new Poll(around.Time, PollInterval, StartLimit).Until(
            async () =>
            {
                working = await FirstWorking(others, own, ct);
                return working is not null || await Answers(machines.Link(spec, own, around.Time), ct);
            },
            ct);
        if (!isUp)
        {
            // While the API is down, nothing speaks against the address in the file.
            return known.Count > 0 ? known[0] : null;
        }

        // The API may have started between the two tries.
        working ??= await FirstWorking(others, own, ct);
        return working ?? usual;
    }

    private static Uri? Proxy(KubeconfigEntry cluster, Uri server)
    {
        if (Uri.TryCreate(cluster["proxy-url"], UriKind.Absolute, out var named) && named.Scheme is "http" or "https" or "socks5")
        {
            return named;
        }

        return server.IsLoopback ? null : ProxyRules.OfProcess().GetProxy(server);
    }

    private async Task<KubeconfigEntry?> FirstWorking(KubeconfigEntry[] clusters, ClusterConnection own, CancellationToken ct)
    {
        foreach (var cluster in clusters)
        {
            if (!Uri.TryCreate(cluster["server"], UriKind.Absolute, out var server) || server.Scheme != Uri.UriSchemeHttps)
            {
                continue;
            }

            var connection = own with
            {
                Servers = [server],
                TlsServerName = cluster["tls-server-name"],
                Proxy = Proxy(cluster, server),
            };
            // As kubectl would, and then as Daytwo's commands would.
            if (await Answers(around.Api(connection, around.Time), ct)
                || (!server.IsLoopback && await Answers(machines.Link(spec, connection, around.Time), ct)))
            {
                return cluster;
            }
        }

        return null;
    }

    private async Task<bool> Answers(ApiLink link, CancellationToken ct)
    {
        using var api = link;
        using var limit = new CancellationTokenSource(AnswerLimit, around.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
        try
        {
            await using var answer = await api.Send(new ApiRequest(HttpMethod.Get, "/livez"), either.Token);
            return true;
        }
        catch (Exception e) when (e is IOException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return false;
        }
    }
}
