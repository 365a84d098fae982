using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>Kubeconfigs of components. They name certificate files, which programs read again when these are renewed.</summary>
internal static class Kubeconfigs
{
    /// <param name="certificate">A file with certificate and key.</param>
    public static WantedFile Of(string user, string server, string certificate) =>
        new(PathOf(user), Text(user, server, certificate, KeyPaths.ClusterAuthority));

    /// <param name="certificate">A file with certificate and key.</param>
    /// <param name="authority">The file with the certificate of the cluster's authority.</param>
    public static string Text(string user, string server, string certificate, string authority) =>
        $$"""
        apiVersion: v1
        kind: Config
        clusters:
        - name: cluster
          cluster: {server: "{{server}}", certificate-authority: {{authority}}}
        users:
        - name: {{user}}
          user: {client-certificate: {{certificate}}, client-key: {{certificate}}}
        contexts:
        - name: {{user}}
          context: {cluster: cluster, user: {{user}}}
        current-context: {{user}}

        """;

    public static string PathOf(string user) => $"{Paths.Kubernetes}{user}.kubeconfig";
}
