using System.Net;
using Daytwo.Agent.Machines.Routes;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>containerd and kubelet on a worker, and the bridge for its pods.</summary>
internal static class Worker
{
    private const string ClusterDomain = "cluster.local";

    private const string KubeletClient = Paths.Pki + "kubelet-client.pem";
    private const string KubeletServer = Paths.Pki + "kubelet-server.pem";
    private const string Bridge = "/etc/cni/net.d/10-bridge.conflist";
    private const string KubeletConfiguration = Paths.Kubernetes + "kubelet.yaml";
    private const string ContainerdConfiguration = "/etc/containerd/config.toml";

    /// <summary>The versions of the CNI specification that the bridge's file is valid in, the best first.</summary>
    public static IReadOnlyList<string> CniVersions { get; } = ["1.0.0", "0.4.0", "0.3.1"];

    /// <summary>The best that a machine's plugins take. Where they do not say, the one that both old and new plugins take.</summary>
    public static string CniVersion(HostFacts facts) => CniVersions.Intersect(facts.CniVersions ?? []).FirstOrDefault("0.4.0");

    public static IEnumerable<WantedCertificate> Certificates(MachineSpec host)
    {
        yield return new WantedCertificate(
            KubeletClient,
            Authority.Cluster,
            new CertificateProfile { CommonName = "system:node:" + host.Name, Organizations = ["system:nodes"], Client = true });
        yield return new WantedCertificate(
            KubeletServer,
            Authority.Cluster,
            new CertificateProfile
            {
                CommonName = host.Name,
                DnsNames = [host.Name, .. (host.Names ?? []).Where(name => !IPAddress.TryParse(name, out _))],
                Addresses = [host.Address, .. (host.Names ?? []).Where(name => IPAddress.TryParse(name, out _))],
                Server = true,
            });
    }

    /// <param name="pods">The addresses of its pods; null when another pod network chooses them.</param>
    public static IEnumerable<WantedFile> Files(ClusterSpec spec, string? pods, HostFacts facts)
    {
        var addresses = new ClusterAddresses(spec);
        // Containers and kubelet must agree on who makes cgroups; systemd does where there is one hierarchy only.
        var systemdCgroups = facts.Cgroups == 2;
        yield return Kubeconfigs.Of("kubelet", addresses.Api, KubeletClient);
        yield return new WantedFile(
            ContainerdConfiguration,
            $"""
            # Written by daytwo. Lasting changes belong in /etc/containerd/conf.d.
            version = 3
            imports = ["/etc/containerd/conf.d/*.toml"]
            [plugins."io.containerd.cri.v1.images".pinned_images]
              sandbox = "{spec.Images.Pause}"
            [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
              runtime_type = "io.containerd.runc.v2"
            [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
              SystemdCgroup = {(systemdCgroups ? "true" : "false")}
            [plugins."io.containerd.cri.v1.runtime".cni]
              bin_dirs = ["/opt/cni/bin", "/usr/lib/cni"]
              conf_dir = "/etc/cni/net.d"

            """);
        yield return new WantedFile(
            KubeletConfiguration,
            $$"""
            # Written by daytwo. Lasting changes belong in /etc/kubernetes/kubelet.conf.d.
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            authentication:
              anonymous: {enabled: false}
              webhook: {enabled: true}
              x509: {clientCAFile: {{KeyPaths.ClusterAuthority}}}
            authorization: {mode: Webhook}
            cgroupDriver: {{(systemdCgroups ? "systemd" : "cgroupfs")}}
            failCgroupV1: {{(systemdCgroups ? "true" : "false")}}
            clusterDomain: {{ClusterDomain}}
            clusterDNS: [{{addresses.Dns}}]
            containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
            # Pods do not swap, whatever the machine does.
            failSwapOn: false
            resolvConf: {{facts.Resolver}}
            tlsCertFile: {{KubeletServer}}
            tlsPrivateKeyFile: {{KubeletServer}}
            shutdownGracePeriod: 30s
            shutdownGracePeriodCriticalPods: 10s
            systemReserved: {cpu: 100m, memory: 200Mi}
            kubeReserved: {cpu: 100m, memory: 200Mi}

            """);
        if (pods is not null)
        {
            yield return new WantedFile(
                Bridge,
                $$"""
                {
                  "cniVersion": "{{CniVersion(facts)}}",
                  "name": "bridge",
                  "plugins": [
                    {
                      "type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
                      "ipam": {
                        "type": "host-local",
                        "ranges": [[{"subnet": "{{pods}}"}]],
                        "routes": [{"dst": "0.0.0.0/0"}]
                      }
                    },
                    {
                      "type": "portmap",
                      "capabilities": {"portMappings": true}
                    }
                  ]
                }

                """);
        }
    }

    public static IEnumerable<SystemdUnit> Units(ClusterSpec spec, MachineSpec host)
    {
        yield return new SystemdUnit("containerd.service", "containerd", Paths.Programs + "containerd", [])
        {
            After = ["network-online.target"],
            // Containers inherit the limit of open files. On Debian 13 "infinity" is a billion, and programs size tables by it.
            Service = ["Type=notify", "Delegate=yes", "KillMode=process", "LimitNOFILE=1048576", "TasksMax=infinity", "OOMScoreAdjust=-999"],
        };
        var kubelet = new FlagSet
        {
            ["config"] = KubeletConfiguration,
            ["config-dir"] = "/etc/kubernetes/kubelet.conf.d",
            ["kubeconfig"] = Kubeconfigs.PathOf("kubelet"),
            ["hostname-override"] = host.Name,
            ["node-ip"] = host.Address,
        };
        yield return new SystemdUnit(
            "kubelet.service", "Kubernetes kubelet", Paths.Programs + "kubelet", kubelet.With(spec.Flags.GetValueOrDefault("kubelet")).Arguments)
        {
            After = ["containerd.service"],
            Service = ["ConfigurationDirectory=kubernetes/kubelet.conf.d"],
        };
    }

    /// <summary>
    /// The bridge and its routes, where another network has replaced them. What they set up in the kernel stays until the machine
    /// restarts: pods that still use it keep their network.
    /// </summary>
    public static ReplacedPart ReplacedBridge { get; } =
        new(RouteFile.Service, [Bridge, .. PodRoutes.WantedService.RestartedFor, RouteFile.Path]);
}
