using System.Text.RegularExpressions;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Machines.State;

/// <summary>Limits what any caller may change on a machine.</summary>
internal static partial class AllowList
{
    /// <exception cref="HostException">The state holds something else.</exception>
    public static void Check(HostState state)
    {
        var services = state.Services.Select(service => service.Name).Concat(state.Replaced.Select(part => part.Service));
        var programs = state.Programs.Select(program => program.Name).Concat(state.Replaced.Select(part => part.Program).OfType<string>());
        var refused = state.Files.Select(file => file.Path)
            .Concat(state.Certificates.Select(certificate => certificate.Path))
            .Concat(state.Replaced.SelectMany(part => part.Files))
            .Where(path => !Files().IsMatch(path) || path.Contains("/../", StringComparison.Ordinal))
            .Concat(services.Where(name => !Services().IsMatch(name)))
            .Concat(programs.Where(name => !Programs().IsMatch(name)))
            .FirstOrDefault();
        if (refused is not null)
        {
            throw new HostException($"{(state.Host.Length > 0 ? state.Host + ": " : "")}Daytwo does not change {refused}; it sets up etcd, Kubernetes, containerd, HAProxy and its own agent only");
        }
    }

    /// <summary>On an adopted machine, units may have other names, which the profile lists.</summary>
    /// <exception cref="HostException">It is another service.</exception>
    public static void CheckService(string service, HostProfile? profile)
    {
        if (profile?.Components.Any(component => component.Unit == service) != true)
        {
            Check(new HostState("") { Services = [new WantedService(service, [])] });
        }
    }

    [GeneratedRegex(
        """
        ^(/etc/(kubernetes|etcd|containerd|cni/net\.d|haproxy)/[A-Za-z0-9._/-]+
        |/etc/sysctl\.d/90-kubernetes\.conf
        |/etc/modules-load\.d/kubernetes\.conf
        |/var/lib/daytwo/(host\.json|ca\.crt|agent\.pem|agent\.kubeconfig)
        |/etc/systemd/system/(etcd|kube-apiserver|kube-controller-manager|kube-scheduler|containerd|kubelet|kube-proxy|daytwo-[a-z-]+)\.service)\z
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Files();

    [GeneratedRegex(@"^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler|containerd|kubelet|kube-proxy|haproxy|daytwo-[a-z-]+)\.service\z")]
    private static partial Regex Services();

    [GeneratedRegex(@"^(etcd|etcdctl|etcdutl|kube-apiserver|kube-controller-manager|kube-scheduler|kubelet|kube-proxy|containerd|containerd-shim-runc-v2|ctr|daytwo)\z")]
    private static partial Regex Programs();
}
