using System.Text.Json.Serialization.Metadata;

namespace Daytwo.Kubernetes.Configuration.Kubeconfigs;

/// <summary>Makes a connection out of a kubeconfig's context.</summary>
/// <param name="attended">Whether a user at a terminal can answer a login plugin.</param>
internal sealed class KubeconfigResolver(Kubeconfig kubeconfig, TimeProvider time, bool attended)
{
    /// <param name="contextName">Null for the current context.</param>
    /// <exception cref="ConfigurationException">Something is missing, contradictory or not supported.</exception>
    public ClusterConnection Resolve(string? contextName)
    {
        var name = contextName
            ?? kubeconfig.CurrentContext
            ?? throw Wrong(
                kubeconfig.Contexts.Count == 0
                    ? "has no contexts"
                    : $"has no current-context; choose one of {Known(kubeconfig.Contexts)} with --context");
        var context = Find(kubeconfig.Contexts, "context", name, KubeconfigJson.Default.KubeconfigContext).Value;
        var clusterName = string.IsNullOrEmpty(context.Cluster)
            ? throw Wrong($"has a context \"{name}\" without a cluster")
            : context.Cluster;
        var cluster = Find(kubeconfig.Clusters, "cluster", clusterName, KubeconfigJson.Default.KubeconfigCluster);
        var connection = ConnectionTo(clusterName, cluster) with
        {
            Namespace = string.IsNullOrEmpty(context.Namespace) ? "default" : context.Namespace,
            Origin = $"{kubeconfig.Name}, context {name}",
            Context = name,
        };
        if (string.IsNullOrEmpty(context.User))
        {
            return connection;
        }

        var user = Find(kubeconfig.Users, "user", context.User, KubeconfigJson.Default.KubeconfigUser);
        var credentials = new UserCredentials(context.User, user, time, attended);
        return connection with
        {
            Credentials = credentials.Source(cluster, connection),
            Impersonation = credentials.Impersonation(),
            Origin = $"{connection.Origin}, user {context.User}",
        };
    }

    private ClusterConnection ConnectionTo(string name, Located<KubeconfigCluster> located)
    {
        var cluster = located.Value;
        var authority = located.Pem(
            $"clusters \"{name}\".certificate-authority", cluster.CertificateAuthorityData, cluster.CertificateAuthority);
        if (cluster.InsecureSkipTlsVerify && authority is not null)
        {
            throw Wrong(
                $"has a cluster \"{name}\" with both insecure-skip-tls-verify and a certificate authority; remove insecure-skip-tls-verify");
        }

        return new ClusterConnection
        {
            Servers = [ServerOf(name, cluster.Server)],
            CertificateAuthority = authority,
            InsecureSkipTlsVerify = cluster.InsecureSkipTlsVerify,
            TlsServerName = string.IsNullOrEmpty(cluster.TlsServerName) ? null : cluster.TlsServerName,
            Proxy = ProxyOf(name, cluster.ProxyUrl),
        };
    }

    private Uri ServerOf(string name, string? server)
    {
        if (string.IsNullOrEmpty(server))
        {
            throw Wrong($"has a cluster \"{name}\" without a server");
        }

        return Uri.TryCreate(server.Contains("://", StringComparison.Ordinal) ? server : "https://" + server, UriKind.Absolute, out var uri)
            && uri.Scheme is "https" or "http"
            ? uri
            : throw Wrong($"has a cluster \"{name}\" whose server \"{server}\" is not an http or https address");
    }

    /// <summary>The address is not quoted in messages: it may hold a password.</summary>
    private Uri? ProxyOf(string name, string? proxy)
    {
        if (string.IsNullOrEmpty(proxy))
        {
            return null;
        }

        return Uri.TryCreate(proxy, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https" or "socks5"
            ? uri
            : throw Wrong(
                $"has a cluster \"{name}\" whose proxy-url is not an http, https or socks5 address, such as http://proxy.example:3128"
            );
    }

    private Located<T> Find<T>(IReadOnlyDictionary<string, KubeconfigEntry> entries, string kind, string name, JsonTypeInfo<T> type)
        where T : new() =>
        entries.TryGetValue(name, out var entry) ? entry.Read(type) : throw Wrong($"has no {kind} \"{name}\"; it has {Known(entries)}");

    private static string Known(IReadOnlyDictionary<string, KubeconfigEntry> entries) =>
        entries.Count == 0 ? "none" : string.Join(", ", entries.Keys.Order(StringComparer.Ordinal));

    private ConfigurationException Wrong(string what) => new($"the kubeconfig {kubeconfig.Name} {what}");
}
