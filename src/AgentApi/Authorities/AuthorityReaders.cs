using Daytwo.AgentApi.State;
using Daytwo.Releases;

namespace Daytwo.AgentApi.Authorities;

/// <summary>Programs that read whom they trust only when they start, or do so in older releases.</summary>
public static class AuthorityReaders
{
    public static IReadOnlyList<string> Of(Authority authority) => authority switch
    {
        Authority.Etcd => ["etcd", "kube-apiserver"],
        Authority.Cluster => [.. ComponentPrograms.OfKubernetes, .. ComponentPrograms.OfBalancers],
        _ => [],
    };
}
