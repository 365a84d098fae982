using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.CertRotations;

namespace Daytwo.Status;

/// <summary>Says how to finish the rotations that nothing is at work on any more.</summary>
public static class UnfinishedRotations
{
    public static IEnumerable<Concern> Of(IReadOnlyList<Host> hosts, Listed<CertRotation> rotations)
    {
        if (rotations.Missing is not null || !rotations.IsRead)
        {
            return [];
        }

        var abandoned = AbandonedRotations.Of(hosts, rotations.Items);
        var keys = abandoned.Keys.Select(name => About($"the {name} key", "key", name.ToString()));
        var authorities = abandoned.Authorities.Select(name => About($"the {name} CA", "authority", name.ToString(), RestOf(name)));
        return keys.Concat(authorities);

        string RestOf(AuthorityName name) => AbandonedRotations.WasDistrusting(hosts, name) ? ", distrustOld: true" : "";
    }

    private static Concern About(string what, string field, string value, string rest = "")
    {
        return new Concern(
            Concern.Cluster,
            $"{field}-{value.ToLowerInvariant()}",
            $"A rotation of {what} was begun and not finished, so the old one is still accepted. A new CertRotation finishes it",
            Remedies.CreateRotation($"finish-{value.ToLowerInvariant()}", $"{field}: {value}{rest}"))
        {
            Reason = ConcernReasons.RotationUnfinished,
        };
    }
}
