using Daytwo.Kubernetes;

namespace Daytwo.Cli.Proof.Sandbox;

/// <summary>One of a cluster's apiservers.</summary>
/// <param name="Name">Its address, for people.</param>
internal sealed record Apiserver(string Name, KubernetesClient Client);
