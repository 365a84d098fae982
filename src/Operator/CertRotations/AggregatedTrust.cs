using Daytwo.AgentApi.Authorities;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;
using Daytwo.Pki.Pem;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.CertRotations;

/// <summary>
/// Whom aggregated APIs such as metrics-server trust. kube-apiserver writes it for them, and only ever adds authorities: one that was
/// replaced stays there until it expires.
/// </summary>
internal sealed class AggregatedTrust(KubernetesClient client)
{
    private const string Namespace = "kube-system";
    private const string Name = "extension-apiserver-authentication";

    /// <summary>The authorities in its place, as <see cref="AuthorityId"/> names them; none before the end of a replacement.</summary>
    public async Task<IReadOnlyList<string>> Read(CertRotation rotation, CancellationToken ct)
    {
        var field = rotation.Spec.Authority switch
        {
            AuthorityName.Cluster => "client-ca-file",
            AuthorityName.FrontProxy => "requestheader-client-ca-file",
            _ => null,
        };
        if (field is null || rotation.Status.Authority?.Phase is not (AuthorityPhase.Distrusting or AuthorityPhase.Complete))
        {
            return [];
        }

        var found = await client.Get(ConfigMap.Resource, Namespace, Name, ct);
        return found.Error is { Kind: ApiErrorKind.NotFound } ? [] : Authorities(found.Required().Data?.GetValueOrDefault(field) ?? "");
    }

    /// <summary>kube-apiserver writes it anew within a minute, with the authorities that it trusts itself.</summary>
    public async Task<StepOutcome> Forget(CancellationToken ct) =>
        await client.Delete(ConfigMap.Resource.Type, Namespace, Name, null, ct) is { Error: { Kind: not ApiErrorKind.NotFound } error }
            ? StepOutcome.Failed(error.Message)
            : StepOutcome.Ok;

    internal static IReadOnlyList<string> Authorities(string pem) =>
        [.. PemDocument.Read(Name, pem).Authorities().Select(AuthorityId.Of).Distinct()];
}
