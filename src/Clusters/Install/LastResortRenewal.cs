using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Install;

/// <summary>The CertRotation that keeps the certificates of a cluster that Daytwo built from expiring.</summary>
/// <remarks>It acts only in the last tenth of a lifetime, when no window holds either. One that the owner adds comes first.</remarks>
public static class LastResortRenewal
{
    public const string Name = "last-resort";

    private const string Manifest = $$"""
        apiVersion: {{Kinds.ApiVersion}}
        kind: CertRotation
        metadata: {name: {{Name}} }
        spec: {renewAfterPercent: 90, kubeletRequests: Ignore}
        """;

    /// <summary>Creates it, unless the cluster has a CertRotation for renewals.</summary>
    /// <returns>Whether it was created.</returns>
    public static async Task<bool> Ensure(KubernetesClient client, CancellationToken ct)
    {
        var present = (await client.List(Kinds.CertRotations, new ListRequest(), ct)).Required().All;
        var writer = new ManifestWriter(client, [Kinds.CertRotations.Type], "kubectl");
        return !present.Any(rotation => rotation.Spec is { Authority: null, Key: null })
            && (await writer.CreateMissing(Manifest, Name, ct)).Count > 0;
    }
}
