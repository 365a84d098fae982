using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>kube-apiserver, kube-controller-manager and kube-scheduler on a controller.</summary>
internal static class ControlPlane
{
    private const string Serving = Paths.Pki + "apiserver.pem";
    private const string KubeletClient = Paths.Pki + "apiserver-kubelet-client.pem";
    private const string FrontProxyClient = Paths.Pki + "front-proxy-client.pem";
    private const string AuditPolicy = Paths.Kubernetes + "audit-policy.yaml";
    private const string Authentication = Paths.Kubernetes + "authentication.yaml";

    /// <summary>The user as which apiservers call kubelets; a ClusterRoleBinding gives it that right and no other.</summary>
    public const string KubeletUser = "kube-apiserver-kubelet-client";

    public static IEnumerable<WantedCertificate> Certificates(ClusterSpec spec, MachineSpec host)
    {
        var addresses = new ClusterAddresses(spec);
        var api = new Uri(addresses.Api);
        var isNamed = api.HostNameType == UriHostNameType.Dns;
        yield return new WantedCertificate(
            Serving,
            Authority.Cluster,
            new CertificateProfile
            {
                CommonName = "kube-apiserver",
                DnsNames =
                [
                    "kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local", "localhost",
                    host.Name, spec.Balancer.Name, .. isNamed ? [api.IdnHost] : Array.Empty<string>(),
                ],
                Addresses =
                [
                    .. new[] { addresses.ApiService, "127.0.0.1", host.Address, spec.Balancer.Address }.Union(isNamed ? [] : [api.IdnHost]),
                ],
                Server = true,
            });
        yield return Client(KeyPaths.EtcdClient, Authority.Etcd, "kube-apiserver-etcd-client");
        yield return Client(KubeletClient, Authority.Cluster, KubeletUser);
        yield return Client(FrontProxyClient, Authority.FrontProxy, "front-proxy-client");
        foreach (var manager in ComponentPrograms.Managers)
        {
            yield return Client(CertificateOf(manager), Authority.Cluster, "system:" + manager);
        }
    }

    public static IEnumerable<WantedFile> Files()
    {
        foreach (var manager in ComponentPrograms.Managers)
        {
            // Each talks to the apiserver beside it, as its certificate allows for this address.
            yield return Kubeconfigs.Of(manager, "https://127.0.0.1:6443", CertificateOf(manager));
        }

        yield return new WantedFile(
            AuditPolicy,
            """
            # Who changed what, without the contents of Secrets. Reads and the cluster's own bookkeeping are left out.
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules:
            # Every few minutes each program shows here which certificate it logs in with.
            - level: Metadata
              verbs: [watch]
              resources: [{group: "", resources: [nodes]}]
              omitStages: [RequestReceived, ResponseComplete]
            - level: None
              users: [system:kube-scheduler, system:kube-proxy, system:apiserver, system:kube-controller-manager]
            - level: None
              userGroups: [system:nodes]
            - level: None
              resources: [{group: coordination.k8s.io, resources: [leases]}, {group: "", resources: [events]}, {group: events.k8s.io, resources: [events]}]
            - level: None
              verbs: [get, list, watch]
            - level: Metadata

            """);
        yield return new WantedFile(
            Authentication,
            """
            # Who has no credentials may ask whether kube-apiserver is healthy, as HAProxy does, and nothing else.
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthenticationConfiguration
            anonymous:
              enabled: true
              conditions: [{path: /livez}, {path: /readyz}, {path: /healthz}]

            """);
    }

    public static SystemdUnit ApiServer(ClusterSpec spec, MachineSpec host)
    {
        var flags = new FlagSet
        {
            ["advertise-address"] = host.Address,
            ["allow-privileged"] = "true",
            ["audit-log-maxage"] = "30",
            ["audit-log-maxbackup"] = "10",
            ["audit-log-maxsize"] = "100",
            ["audit-log-path"] = "/var/log/kubernetes/audit.log",
            ["audit-policy-file"] = AuditPolicy,
            ["authorization-mode"] = "Node,RBAC",
            ["client-ca-file"] = KeyPaths.ClusterAuthority,
            ["enable-admission-plugins"] = "NodeRestriction",
            // Controllers run no kube-proxy: webhooks and aggregated APIs are called by the addresses of their pods.
            ["enable-aggregator-routing"] = "true",
            ["encryption-provider-config"] = KeyPaths.EncryptionConfiguration,
            ["encryption-provider-config-automatic-reload"] = "true",
            ["etcd-servers"] = "https://127.0.0.1:2379",
            ["etcd-cafile"] = KeyPaths.EtcdAuthority,
            ["etcd-certfile"] = KeyPaths.EtcdClient,
            ["etcd-keyfile"] = KeyPaths.EtcdClient,
            ["kubelet-certificate-authority"] = KeyPaths.ClusterAuthority,
            ["kubelet-client-certificate"] = KubeletClient,
            ["kubelet-client-key"] = KubeletClient,
            ["kubelet-preferred-address-types"] = "InternalIP,Hostname",
            ["profiling"] = "false",
            ["proxy-client-cert-file"] = FrontProxyClient,
            ["proxy-client-key-file"] = FrontProxyClient,
            ["requestheader-allowed-names"] = "front-proxy-client",
            ["requestheader-client-ca-file"] = KeyPaths.FrontProxyAuthority,
            ["requestheader-extra-headers-prefix"] = "X-Remote-Extra-",
            ["requestheader-group-headers"] = "X-Remote-Group",
            ["requestheader-username-headers"] = "X-Remote-User",
            ["secure-port"] = "6443",
            ["service-account-issuer"] = "https://kubernetes.default.svc.cluster.local",
            ["service-account-key-file"] = KeyPaths.ServiceAccountKey,
            ["service-account-signing-key-file"] = KeyPaths.ServiceAccountKey,
            ["service-cluster-ip-range"] = spec.Network.Services,
            // It keeps answering after /readyz fails, until the balancer has noticed.
            ["shutdown-delay-duration"] = "10s",
            ["shutdown-watch-termination-grace-period"] = "10s",
            ["tls-cert-file"] = Serving,
            ["tls-private-key-file"] = Serving,
        };
        var wanted = spec.Flags.GetValueOrDefault("kube-apiserver");
        if (wanted?.Keys.Any(ReplacesAuthentication) != true)
        {
            flags["authentication-config"] = Authentication;
        }

        return new SystemdUnit(
            "kube-apiserver.service", "Kubernetes API server", Paths.Programs + "kube-apiserver", flags.With(wanted).Arguments)
        {
            After = ["network-online.target", "etcd.service"],
            Service = ["Type=notify", "LimitNOFILE=65536", "LogsDirectory=kubernetes"],
        };
    }

    /// <summary>Whether kube-apiserver refuses a flag beside a configuration of authentication, or the flag names another one.</summary>
    private static bool ReplacesAuthentication(string flag) =>
        flag is "anonymous-auth" or "authentication-config" || flag.StartsWith("oidc-", StringComparison.Ordinal);

    public static SystemdUnit ControllerManager(ClusterSpec spec)
    {
        var flags = Manager("kube-controller-manager");
        flags["allocate-node-cidrs"] = "false";
        flags["cluster-name"] = spec.Name;
        flags["cluster-signing-cert-file"] = KeyPaths.SigningCertificate;
        flags["cluster-signing-key-file"] = KeyPaths.KeyOf(KeyPaths.ClusterAuthority);
        flags["root-ca-file"] = KeyPaths.ClusterAuthority;
        flags["service-account-private-key-file"] = KeyPaths.ServiceAccountKey;
        flags["use-service-account-credentials"] = "true";
        return Unit(spec, "kube-controller-manager", "Kubernetes controller manager", flags);
    }

    public static SystemdUnit Scheduler(ClusterSpec spec) =>
        Unit(spec, "kube-scheduler", "Kubernetes scheduler", Manager("kube-scheduler"));

    private static FlagSet Manager(string name) => new()
    {
        ["bind-address"] = "127.0.0.1",
        ["kubeconfig"] = Kubeconfigs.PathOf(name),
        ["authentication-kubeconfig"] = Kubeconfigs.PathOf(name),
        ["authorization-kubeconfig"] = Kubeconfigs.PathOf(name),
        ["leader-elect"] = "true",
        ["profiling"] = "false",
    };

    private static SystemdUnit Unit(ClusterSpec spec, string program, string description, FlagSet flags) => new(
        program + ".service", description, Paths.Programs + program, flags.With(spec.Flags.GetValueOrDefault(program)).Arguments)
    {
        After = ["kube-apiserver.service"],
    };

    private static WantedCertificate Client(string path, Authority signer, string user) =>
        new(path, signer, new CertificateProfile { CommonName = user, Client = true });

    private static string CertificateOf(string manager) => $"{Paths.Pki}{manager}.pem";
}
