using Daytwo.Kubernetes;
using Daytwo.Operator;

namespace Daytwo.Install;

/// <summary>Helm, Argo CD or Flux, where one of them has installed the operator and so decides about its objects.</summary>
/// <param name="Name">Such as <c>the Helm release daytwo in daytwo-system</c>.</param>
/// <param name="Image">The image that it gave the operator.</param>
public sealed record DeployingTool(string Name, bool IsHelm, string? Image)
{
    /// <returns>Null where there is no operator, or where kubectl or Daytwo installed it.</returns>
    public static async Task<DeployingTool?> Find(KubernetesClient client, CancellationToken ct)
    {
        if (await OperatorDeployment.Find(client, ct) is not { } deployment)
        {
            return null;
        }

        var (labels, annotations) = (deployment.Metadata.Labels, deployment.Metadata.Annotations);
        if (annotations?.GetValueOrDefault("meta.helm.sh/release-name") is { } release)
        {
            var place = annotations.GetValueOrDefault("meta.helm.sh/release-namespace");
            return new DeployingTool($"the Helm release {release} in {place}", IsHelm: true, deployment.Image);
        }

        if (annotations?.GetValueOrDefault("argocd.argoproj.io/tracking-id") is { } tracked)
        {
            return new DeployingTool($"the Argo CD application {tracked.Split(':')[0]}", IsHelm: false, deployment.Image);
        }

        return labels?.GetValueOrDefault("kustomize.toolkit.fluxcd.io/name") is { } kustomization
            ? new DeployingTool($"the Flux Kustomization {kustomization}", IsHelm: false, deployment.Image)
            : null;
    }
}
