using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;

namespace Daytwo.Operator.CertRotations;

/// <summary>The keys and CAs that machines hold in two versions although no CertRotation is at work on them.</summary>
public sealed record AbandonedRotations(IReadOnlyList<KeyName> Keys, IReadOnlyList<AuthorityName> Authorities)
{
    public static AbandonedRotations Of(IReadOnlyList<Host> hosts, IReadOnlyList<CertRotation> rotations)
    {
        var open = rotations.Where(rotation => rotation.Status.Authority?.Phase != AuthorityPhase.Complete).ToArray();
        var keys = hosts
            .SelectMany(host => host.Status.Keys ?? [])
            .Where(key => key.Next is not null && open.All(rotation => rotation.Spec.Key != key.Name))
            .Select(key => key.Name);
        var authorities = hosts
            .SelectMany(host => host.Status.Authorities ?? [])
            .Where(authority => authority.Successor is not null && open.All(rotation => rotation.Spec.Authority != authority.Name))
            .Select(authority => authority.Name);
        return new AbandonedRotations([.. keys.Distinct()], [.. authorities.Distinct()]);
    }

    /// <summary>Whether some control plane machines have dropped the old CA, and others not. They must not stay so.</summary>
    public static bool WasDistrusting(IReadOnlyList<Host> hosts, AuthorityName name)
    {
        var controllers = AuthorityMember.Of(hosts, name).Where(member => member.Signer is not null).ToArray();
        return controllers.Any(late => late is { Successor: not null, HasNew: false }
            && controllers.Any(done => done.Successor is null && done.Signer == late.Signer));
    }
}
