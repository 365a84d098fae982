using Daytwo.Crds;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>Names the machines whose certificates expire soon, and what keeps them from being renewed.</summary>
internal static class ExpiryConcerns
{
    /// <summary>Time enough to renew certificates in working hours.</summary>
    public static readonly TimeSpan Notice = TimeSpan.FromDays(14);

    public static IEnumerable<Concern> Of(IReadOnlyList<MachineHealth> machines, Listed<CertRotation> rotations, DateTimeOffset now) =>
        from machine in machines
        where !machine.MayBeAway && machine.Host?.Status.CertificatesExpireAt < now + Notice
        select Of(machine, machine.Host!, rotations);

    private static Concern Of(MachineHealth machine, Host host, Listed<CertRotation> rotations)
    {
        var (kind, name, end) = (Kinds.Hosts.Type.Kind, host.Metadata.Name, host.Status.CertificatesExpireAt);
        var hasExpired = end < machine.Now;
        var finding = $"its first certificate {(hasExpired ? "expired" : "expires")} at {end:u}; 'kubectl get host {name} -o yaml' shows which";
        var concern = Concern.Described(kind, name, finding) with { Reason = ConcernReasons.Expiring };
        if (hasExpired && machine is { IsSilent: true, IsOfPool: false })
        {
            return concern with { Advice = ". No CertRotation can renew it while its agent is silent", Command = Remedies.Rescue };
        }

        if (host.Spec.Paused)
        {
            return concern with { Advice = ". Nothing is renewed while the Host is paused", Command = Remedies.SwitchOff(kind, name, "paused") };
        }

        if (rotations is not { IsRead: true, Refusal: null })
        {
            return concern;
        }

        var renewals = rotations.Items.Where(rotation => RotationState.Renews(rotation, name)).ToArray();
        if (renewals.Length == 0)
        {
            return concern with { Advice = ". No CertRotation renews it", Command = Remedies.CreateRotation("certificates", "") };
        }

        if (renewals.All(renewal => renewal.Spec.Paused))
        {
            var command = Remedies.SwitchOff(Kinds.CertRotations.Type.Kind, renewals[0].Metadata.Name, "paused");
            return concern with { Advice = ". The CertRotation that would renew it is paused", Command = command };
        }

        return concern;
    }
}
