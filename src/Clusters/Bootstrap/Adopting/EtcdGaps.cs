using Daytwo.AgentApi.Description;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>What etcd of a cluster built by hand often lacks. Its answers count; its flags only where it gave none.</summary>
internal static class EtcdGaps
{
    private const string Page = "see docs/reference/adopting.md";
    private const string Steps = "see docs/guides/secure-etcd.md";

    /// <param name="machines">All of the cluster, because etcd may trust an authority that others use, too.</param>
    public static IEnumerable<Gap> Of(AdoptedMachine machine, FoundProgram etcd, IReadOnlyList<AdoptedMachine> machines)
    {
        var (name, endpoints) = (machine.Spec.Name, new EtcdEndpoints(machine));
        string?[] holes = [PlainClients(endpoints, machines), SecureClients(machine, etcd, machines), PlainPeers(etcd)];
        foreach (var hole in holes.OfType<string>())
        {
            yield return new Gap(GapSeverity.Critical, name, hole);
        }

        if (endpoints.Secure.Length > 0 && BackupObstacle(machine) is { } obstacle)
        {
            yield return new Gap(GapSeverity.Warning, name, obstacle);
        }

        if (OtherData(machine, machines) is [_, ..] folders)
        {
            yield return new Gap(
                GapSeverity.Warning, name,
                $"etcd has keys that are not of Kubernetes ({string.Join(", ", folders)}), so it has other clients, such as a pod network: "
                + "a restore takes their data back, too, and they need new certificates before an old CA of etcd is distrusted");
        }

        // A member with several peer addresses is listed once for each. Members that joined after this one are not listed.
        var listed = etcd.Flags.GetValueOrDefault("initial-cluster", "").Split(',').DistinctBy(entry => entry.Split('=')[0]).Count();
        var members = listed > 1 ? Math.Max(listed, machines.Count(one => one.Runs("etcd"))) : listed;
        if (members % 2 == 0)
        {
            yield return new Gap(GapSeverity.Warning, name, $"etcd has {members} members: that tolerates no more failures than {members - 1}");
        }
    }

    /// <summary>Why the operator has no address of a member; null when it has one.</summary>
    public static string? BackupObstacle(AdoptedMachine machine) => new EtcdEndpoints(machine) switch
    {
        { Remote: not null } => null,
        { Secure: [var local, ..] } =>
            $"etcd listens on 127.0.0.1 only, so EtcdBackups cannot reach it: add https://{machine.Spec.Address}:{local.Port} to "
            + "--listen-client-urls and --advertise-client-urls, and that address to its certificate",
        _ => $"etcd speaks plain HTTP, and EtcdBackups cannot use it: give it certificates, and an address that pods reach; {Steps}",
    };

    private static string? PlainClients(EtcdEndpoints endpoints, IReadOnlyList<AdoptedMachine> machines)
    {
        if (endpoints.Plain.Length == 0)
        {
            return null;
        }

        if (endpoints.Secure.Length == 0)
        {
            return "etcd speaks plain HTTP, so anyone who can reach it controls the cluster, and EtcdBackups cannot use it: give it "
                + $"certificates, and an address that pods reach; {Steps}";
        }

        var who = endpoints.Plain.All(url => url.IsLoopback)
            ? "every process on the machine, and every pod with hostNetwork there,"
            : "anyone who can reach it";
        var isUsed = ApiServerFlags(machines, "etcd-servers").SelectMany(EtcdEndpoints.Parse).Any(url => url.Scheme == Uri.UriSchemeHttp);
        var first = isUsed ? "give kube-apiserver the https address and a certificate for it (--etcd-servers, --etcd-certfile), then " : "";
        return $"etcd also listens without TLS, at {string.Join(" and ", endpoints.Plain.Select(EtcdEndpoints.Text))}, so {who} controls "
            + $"the cluster: {first}remove that address from --listen-client-urls and --advertise-client-urls";
    }

    private static string? SecureClients(AdoptedMachine machine, FoundProgram etcd, IReadOnlyList<AdoptedMachine> machines)
    {
        if (new EtcdEndpoints(machine).Secure.Length == 0)
        {
            return null;
        }

        // Either flag makes etcd demand a certificate.
        var demandsOne = etcd.Flags.GetValueOrDefault("client-cert-auth") == "true" || etcd.Flags.GetValueOrDefault("trusted-ca-file") is [_, ..];
        if (machine.Answers.EtcdAnswersAnyone ?? !demandsOne)
        {
            return "etcd lets clients in without a certificate: give kube-apiserver one of a CA that only etcd uses (--etcd-certfile, "
                + $"--etcd-keyfile), then start etcd with that CA as --trusted-ca-file, and with --client-cert-auth; {Page}";
        }

        var sharesAuthority = machine.CertificateIn("etcd", "trusted-ca-file") is { } trusted
            && machines.Any(other => other.CertificateIn("kube-apiserver", "client-ca-file")?.Fingerprint == trusted.Fingerprint);
        if (machine.Answers.EtcdAnswersKubelets ?? (sharesAuthority && !etcd.Flags.ContainsKey("client-cert-allowed-hostname")))
        {
            var how = ExternalEtcd.Find(machines) is null ? "with a CertRotation (spec.authority: Etcd)" : "by hand";
            return "etcd trusts the cluster's CA, so any certificate of the cluster, such as a kubelet's, gives control of all of it: give etcd a "
                + $"CA of its own {how}, and let a firewall protect its port until then; {Page}";
        }

        return null;
    }

    private static string? PlainPeers(FoundProgram etcd) =>
        EtcdEndpoints.Parse(etcd.Flags.GetValueOrDefault("listen-peer-urls")).Any(url => url.Scheme == Uri.UriSchemeHttp && !url.IsLoopback)
            ? "etcd's members talk to each other without TLS, so anyone on that network can read and change the cluster's data: give "
                + $"them certificates, and until then let a firewall open the port of --listen-peer-urls only to the other members; {Steps}"
            : null;

    private static string[] OtherData(AdoptedMachine machine, IReadOnlyList<AdoptedMachine> machines)
    {
        var prefixes = ApiServerFlags(machines, "etcd-prefix").Select(prefix => $"/{(prefix ?? "registry").Trim('/').Split('/')[0]}/");
        return [.. machine.Answers.EtcdFolders.Except([.. prefixes, "compact_rev_key"])];
    }

    private static IEnumerable<string?> ApiServerFlags(IReadOnlyList<AdoptedMachine> machines, string flag) =>
        machines.Select(machine => machine["kube-apiserver"]).OfType<FoundProgram>().Select(api => api.Flags.GetValueOrDefault(flag));
}
