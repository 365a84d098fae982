using Daytwo.Kubernetes.Configuration;

namespace Daytwo.Cli.Dashboard;

/// <summary>What people call a cluster.</summary>
internal static class ClusterName
{
    /// <summary>The context of the kubeconfig; without one the server's address.</summary>
    public static string Of(ClusterConnection connection) => connection.Context ?? connection.Servers[0].Authority;
}
