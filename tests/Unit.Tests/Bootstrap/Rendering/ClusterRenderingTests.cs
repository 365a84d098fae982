using System.Runtime.CompilerServices;
using System.Text;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Unit.Tests.Bootstrap.Rendering;

/// <summary>
/// <c>testdata</c> has a spec, and for each kind of machine what it gets. With DAYTWO_REWRITE_STORIES=1 the latter is written anew, for
/// review in the diff.
/// </summary>
public sealed class ClusterRenderingTests
{
    [Theory]
    [InlineData("lb")]
    [InlineData("c1")]
    [InlineData("w0")]
    public void Machine_gets_what_the_example_shows(string name)
    {
        var spec = SpecReader.Read(File.ReadAllText(Data("cluster.yaml")), "cluster.yaml");

        var actual = Text(Rendering(spec).Of(spec.Machines.Single(machine => machine.Name == name)));

        if (Environment.GetEnvironmentVariable("DAYTWO_REWRITE_STORIES") == "1")
        {
            File.WriteAllText(Source(name + ".txt"), actual);
        }
        else
        {
            Assert.Equal(File.ReadAllText(Data(name + ".txt")), actual);
        }
    }

    [Fact]
    public void Cluster_without_a_pod_network_has_no_bridge_and_no_routes()
    {
        var text = File.ReadAllText(Data("cluster.yaml")) + "network: {plugin: none}\n";
        var spec = SpecReader.Read(text, "cluster.yaml");

        var state = Rendering(spec).Of(spec.Workers[0]);

        Assert.DoesNotContain(state.Files, file => file.Path.Contains("cni", StringComparison.Ordinal) || file.Path.Contains("routes", StringComparison.Ordinal));
        Assert.DoesNotContain(state.Services, service => service.Name.Contains("routes", StringComparison.Ordinal));
    }

    [Fact]
    public void Worker_whose_network_replaces_kube_proxy_has_neither_it_nor_the_bridge()
    {
        var text = File.ReadAllText(Data("cluster.yaml")) + "network: {plugin: none, proxy: none}\n";
        var spec = SpecReader.Read(text, "cluster.yaml");

        var state = Rendering(spec).Of(spec.Workers[0]);

        Assert.DoesNotContain("kube-proxy", Text(state), StringComparison.Ordinal);
        Assert.Equal(["kube-proxy.service", "daytwo-pod-routes.service"], state.Replaced.Select(part => part.Service));
        Assert.Contains("/etc/cni/net.d/10-bridge.conflist", state.Replaced[1].Files);
        Assert.Equal("10.32.0.1:443", state.Replaced[0].Probe);
        Assert.Equal(["kube-proxy"], state.Replaced.Select(part => part.Program).OfType<string>());
    }

    /// <summary>Otherwise webhooks could not be called.</summary>
    [Fact]
    public void Controllers_have_routes_to_pods_whatever_connects_these()
    {
        var text = File.ReadAllText(Data("cluster.yaml")) + "network: {plugin: none}\n";
        var spec = SpecReader.Read(text, "cluster.yaml");

        var state = Rendering(spec).Of(spec.Controllers[0]);

        Assert.Contains(state.Services, service => service.Name == "daytwo-pod-routes.service");
        Assert.Equal(new WantedFile("/etc/kubernetes/pod-routes", "") { Once = true }, state.Files.Single(file => file.Path == "/etc/kubernetes/pod-routes"));
        Assert.Empty(state.Replaced);
    }

    /// <summary>kube-apiserver does not start with both.</summary>
    [Theory]
    [InlineData("event-ttl: 2h", true)]
    [InlineData("oidc-issuer-url: https://login.example.com", false)]
    [InlineData("anonymous-auth: 'true'", false)]
    [InlineData("authentication-config: /etc/kubernetes/own.yaml", false)]
    public void Own_authentication_flags_replace_the_configuration(string flag, bool isConfigured)
    {
        var spec = SpecReader.Read(SpecSample.Text + $"flags: {{kube-apiserver: {{{flag}}}}}", "the sample");

        var unit = Rendering(spec).Of(spec.Controllers[0]).Files.Single(file => file.Path.EndsWith("/kube-apiserver.service", StringComparison.Ordinal));

        Assert.Equal(isConfigured, unit.Content!.Contains("--authentication-config=/etc/kubernetes/authentication.yaml", StringComparison.Ordinal));
    }

    internal static HostFacts Facts(string name) => new()
    {
        HostName = name,
        MachineId = name,
        OperatingSystem = "Debian GNU/Linux 13",
        Kernel = "6.12",
        Profile = null,
        Architecture = "x64",
        Time = new DateTimeOffset(2026, 5, 1, 12, 0, 0, TimeSpan.Zero),
        Cgroups = 2,
        FreeBytes = 50L << 30,
        Tools = ["haproxy", "runc", "cni-plugins", "nft", "iptables", "ip"],
        Ports = [22],
        Services = [],
        Resolver = "/etc/resolv.conf",
    };

    private static ClusterRendering Rendering(ClusterSpec spec) => new(
        spec,
        spec.Machines.ToDictionary(machine => machine.Name, machine => Facts(machine.Name)),
        ClusterRendering.Programs.ToDictionary(name => name, name => "digest-of-" + name),
        Enum.GetValues<Authority>().ToDictionary(authority => authority, authority => $"the certificate of {authority}\n"));

    private static string Text(HostState state)
    {
        var text = new StringBuilder();
        text.Append("programs: ").AppendJoin(' ', state.Programs.Select(program => program.Name)).Append('\n');
        foreach (var certificate in state.Certificates)
        {
            var profile = certificate.Profile;
            string[] uses = [.. profile.Server ? ["server"] : Array.Empty<string>(), .. profile.Client ? ["client"] : Array.Empty<string>()];
            text.Append("certificate: ").Append(certificate.Path).Append(" by ").Append(certificate.Signer).Append(", ")
                .AppendJoin('+', uses).Append(' ').Append(profile.CommonName).Append(' ')
                .AppendJoin(' ', profile.Organizations.Concat(profile.DnsNames).Concat(profile.Addresses)).Append('\n');
        }

        foreach (var service in state.Services)
        {
            text.Append("service: ").Append(service.Name).Append(", restarts for ").AppendJoin(' ', service.RestartedFor).Append('\n');
        }

        foreach (var file in state.Files)
        {
            text.Append("\n==== ").Append(file.Path).Append('\n').Append(file.Content);
        }

        return text.ToString();
    }

    private static string Data(string name) => Path.Combine(AppContext.BaseDirectory, "Bootstrap", "Rendering", "testdata", name);

    private static string Source(string name, [CallerFilePath] string test = "") => Path.Combine(Path.GetDirectoryName(test)!, "testdata", name);
}
