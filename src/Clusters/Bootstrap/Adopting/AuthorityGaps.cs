using Daytwo.AgentApi.State;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>Where the keys of a cluster's CAs are, where they should not be, and who is trusted too far.</summary>
internal static class AuthorityGaps
{
    public static IEnumerable<Gap> Of(IReadOnlyList<AdoptedMachine> machines) => [.. Missing(machines), .. machines.SelectMany(OfOne)];

    public static IEnumerable<Gap> OfOne(AdoptedMachine machine) => [.. Exposed(machine), .. OpenFrontProxy(machine)];

    private static IEnumerable<Gap> OpenFrontProxy(AdoptedMachine machine)
    {
        const string api = "kube-apiserver";
        if (machine.CertificateIn(api, "requestheader-client-ca-file") is { } trusted
            && trusted.Fingerprint == machine.CertificateIn(api, "client-ca-file")?.Fingerprint
            && machine[api]!.Flags.GetValueOrDefault("requestheader-username-headers") is [_, ..]
            && machine[api]!.Flags.GetValueOrDefault("requestheader-allowed-names") is null or "")
        {
            yield return new Gap(
                GapSeverity.Critical, machine.Spec.Name,
                "kube-apiserver takes every certificate of the cluster for its front proxy, so any kubelet can act as any user: set "
                + "--requestheader-allowed-names to the common name of the certificate in --proxy-client-cert-file");
        }
    }

    private static IEnumerable<Gap> Missing(IReadOnlyList<AdoptedMachine> machines)
    {
        var known = machines.Where(machine => machine.Runs("kube-apiserver"))
            .SelectMany(machine => machine.Description.AuthorityKeys, (machine, key) => (machine.Spec.Name, Found: key))
            .Where(one => one.Found.Authority == Authority.Cluster)
            .ToArray();
        return known.Any(one => one.Found.Key is not null) ? [] : known.Select(one => new Gap(
            GapSeverity.Critical, one.Name,
            "no control plane machine has the key of the cluster's CA, so Daytwo can neither install agents nor renew certificates: "
            + $"put it next to {one.Found.Certificate}, readable only by root"));
    }

    private static IEnumerable<Gap> Exposed(AdoptedMachine machine)
    {
        var name = machine.Spec.Name;
        foreach (var found in machine.Description.AuthorityKeys.Where(found => found.Key is not null).DistinctBy(found => found.Key))
        {
            var isUsed = machine.Description.Programs.Any(program => program.Flags.Values.Contains(found.Key));
            if (!isUsed && !machine.Runs("kube-apiserver") && !machine.Runs("etcd"))
            {
                yield return new Gap(
                    GapSeverity.Critical, name,
                    $"{found.Key} is the CA's key, so root on this machine, and any privileged pod, can make an administrator's certificate: "
                    + "keep it on the control plane machines, and delete it here");
            }
            else if (found.IsReadableByAll)
            {
                yield return new Gap(
                    GapSeverity.Critical, name,
                    $"{found.Key} is the CA's key, and every user can read it: give the file to the user or group of the services that name "
                    + "it, and run 'chmod o-rwx' on it");
            }

            if (machine["kube-apiserver"]?.Flags.GetValueOrDefault("service-account-signing-key-file") == found.Key)
            {
                yield return new Gap(
                    GapSeverity.Warning, name,
                    $"{found.Key} is the CA's key and also signs service account tokens, so neither can be replaced alone: copy it to a file of "
                    + "its own, name the copy in --service-account-signing-key-file, --service-account-key-file and kube-controller-manager's "
                    + "--service-account-private-key-file, and then replace it with a CertRotation (spec.key: ServiceAccounts)");
            }
        }
    }
}
