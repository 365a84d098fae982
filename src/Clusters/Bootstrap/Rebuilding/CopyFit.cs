using System.Text.RegularExpressions;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>Compares a sealed copy with the spec. The lost machine wrote the copy, so the spec alone says what that machine is.</summary>
internal sealed partial class CopyFit(ClusterSpec spec, MachineSpec machine, SavedMachine saved)
{
    private bool IsOfControlPlane => ExternalEtcd.ControlPlane(spec).Any(one => one.Name == machine.Name);

    /// <summary>What the copy claims and must not, each as the end of a sentence about the copy.</summary>
    public IEnumerable<string> Objections()
    {
        if (saved.DataFolder is not null && !IsOfControlPlane)
        {
            yield return $"has a member of etcd, and by the spec {machine.Name} is only a load balancer";
        }

        // Files may mention the peers of others, too. MemberReplacement judges the one that etcd really gets.
        var owners = CopySettings.Peers(saved).Select(peer => PeerOwners.BySpec(spec, peer)).ToArray();
        if (saved.DataFolder is not null && owners.Length > 0 && owners.All(owner => owner is not null && owner != machine.Name))
        {
            yield return $"gives its member of etcd the address of {owners[0]}, and by the spec {machine.Name} is at {machine.Address}";
        }

        // People are told to install them as root.
        foreach (var program in saved.Programs.Where(program => program.Package is not null))
        {
            if (!PackageName().IsMatch(program.Name) || !PackageVersion().IsMatch(program.Package!))
            {
                yield return $"names a package that apt cannot have: {program.Name} {program.Package}";
            }
        }
    }

    /// <summary>Divides the addresses that the lost machine had, and the new one lacks.</summary>
    /// <returns>
    /// Those that it needs: the spec's, and those on which its services listen. And the others, which it only had for a time: those of
    /// the pod network and of Services, and a virtual one that moves between machines.
    /// </returns>
    public (string[] Needed, string[] Others) LackedAddresses(IEnumerable<string> present)
    {
        string[] lacked = [.. saved.Addresses.Except(present)];
        // One of its own units may set an address, and a balancer's floating address is with another machine.
        var mayCome = saved.OtherUnits.Length > 0 || !IsOfControlPlane;
        string[] needed = mayCome ? [] : [.. lacked.Intersect([machine.Address, .. CopySettings.BoundAddresses(saved)])];
        return (needed, [.. lacked.Except(needed)]);
    }

    [GeneratedRegex(@"\A[a-z0-9][a-z0-9+.-]+\z")]
    private static partial Regex PackageName();

    [GeneratedRegex(@"\A[0-9][A-Za-z0-9+.:~-]*\z")]
    private static partial Regex PackageVersion();
}
