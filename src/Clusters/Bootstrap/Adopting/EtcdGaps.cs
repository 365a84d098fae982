using Daytwo.Hosts.Description;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>What etcd of a cluster built by hand often lacks.</summary>
internal static class EtcdGaps
{
    private const string Page = "see docs/adopting.md";

    /// <param name="machines">All of the cluster, because etcd may trust an authority that others use, too.</param>
    public static IEnumerable<Gap> Of(AdoptedMachine machine, FoundProgram etcd, IReadOnlyList<AdoptedMachine> machines)
    {
        var addresses = (etcd.Flags.GetValueOrDefault("listen-client-urls") ?? "http://127.0.0.1:2379").Split(',');
        if (addresses.Any(address => address.StartsWith("http://", StringComparison.Ordinal)))
        {
            yield return new Gap(
                GapSeverity.Critical, machine.Spec.Name,
                "etcd speaks plain HTTP, so anyone who can reach it controls the cluster, and EtcdBackups cannot use it: give it certificates, and an address that "
                + $"pods reach; {Page}");
            yield break;
        }

        if (etcd.Flags.GetValueOrDefault("client-cert-auth") != "true")
        {
            yield return new Gap(GapSeverity.Critical, machine.Spec.Name, "etcd lets clients in without a certificate: set --client-cert-auth");
        }
        else if (Authority(machine, etcd, "trusted-ca-file") is { } trusted
            && machines.Any(other => other["kube-apiserver"] is { } api && Authority(other, api, "client-ca-file") == trusted))
        {
            yield return new Gap(
                GapSeverity.Critical, machine.Spec.Name,
                "etcd trusts the cluster's CA, so any certificate of the cluster, such as a kubelet's, gives control of all of it: give etcd a "
                + $"CA of its own with a CertRotation (spec.authority: Etcd), and let a firewall protect port 2379 until then; {Page}");
        }

        if (addresses.All(IsLoopback))
        {
            yield return new Gap(
                GapSeverity.Warning, machine.Spec.Name,
                $"etcd listens on 127.0.0.1 only, so EtcdBackups cannot reach it: add https://{machine.Spec.Address}:2379 to --listen-client-urls and "
                + "--advertise-client-urls");
        }

        if (etcd.Flags.GetValueOrDefault("initial-cluster", "").Split(',').Length is var members && members % 2 == 0)
        {
            yield return new Gap(GapSeverity.Warning, machine.Spec.Name, $"etcd has {members} members: that tolerates no more failures than {members - 1}");
        }
    }

    private static bool IsLoopback(string address) => Uri.TryCreate(address, UriKind.Absolute, out var url) && url.IsLoopback;

    /// <summary>The certificate that a flag names; null when there is none.</summary>
    private static string? Authority(AdoptedMachine machine, FoundProgram program, string flag) =>
        program.Flags.GetValueOrDefault(flag) is { } path
            ? machine.Description.Certificates.FirstOrDefault(certificate => certificate.Path == path)?.Fingerprint
            : null;
}
