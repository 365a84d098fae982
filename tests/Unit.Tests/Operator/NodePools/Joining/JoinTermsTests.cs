using System.Text;
using System.Text.RegularExpressions;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Joining;

namespace Daytwo.Unit.Tests.Operator.NodePools.Joining;

public sealed partial class JoinTermsTests
{
    private static readonly RecordedCluster Cluster = new()
    {
        Balancer = new RecordedMachine("lb", "10.240.0.5"),
        Controllers = [new RecordedMachine("c0", "10.240.0.10"), new RecordedMachine("c1", "10.240.0.11")],
        Workers = [new RecordedMachine("w0", "10.240.0.20")],
        Network = new RecordedNetwork("10.200.0.0/16", "10.32.0.0/24", "bridge"),
    };

    private static readonly NodeClaim Claim = new()
    {
        Metadata = new ObjectMeta { Name = "pool-a" },
        Spec = new NodeClaimSpec { PodRange = "10.200.7.0/24", Ec2 = new Ec2Spec { Setup = "echo ready" } },
    };

    private static readonly Host[] Hosts =
        [Host("c0", ("kube-apiserver", "1.36.3")), Host("w0", ("kubelet", "1.36.3"), ("containerd", "2.4.2"))];

    [Fact]
    public void Machine_joins_the_API_of_the_description()
    {
        var data = Data();
        Assert.Equal(("https://10.240.0.5:6443", "v1.36.3", "v2.4.2"), (data.Order.Server, data.Order.Kubernetes, data.Order.Containerd));
        Assert.Contains(
            "url='https://10.240.0.5:6443/api/v1/namespaces/daytwo-system/services/daytwo-operator:http/proxy/daytwo'\n",
            data.ToScript(),
            StringComparison.Ordinal);
        Assert.Equal("https://api.example.com", Data(Cluster with { Api = "https://api.example.com" }).Order.Server);
    }

    /// <summary>It would get the tokens of new machines, and be the API that they believe.</summary>
    [Fact]
    public void Host_that_names_another_address_changes_nothing()
    {
        var liar = new HostStatus { ApiServer = "https://10.240.0.66:6443" };
        Host[] hosts = [.. new[] { "a", "c0", "w0" }.Select(name => Host(name) with { Status = liar }), .. Hosts];
        Assert.Equal(Data().ToScript(), Data(hosts: hosts).ToScript());
    }

    [Theory]
    [InlineData("https://10.240.0.5:6443; reboot")]
    [InlineData("https://10.240.0.5:6443\nreboot")]
    [InlineData("https://10.240.0.5:6443/'$(reboot)'")]
    [InlineData("http://10.240.0.5:6443")]
    [InlineData("10.240.0.5:6443")]
    public void Address_that_is_none_is_refused_with_the_remedy(string address) => Assert.EndsWith(
        "then run 'daytwo install --spec cluster.yaml'",
        Assert.Throws<JoinException>(() => Data(Cluster with { Api = address })).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("'; reboot; '", "digest", "daytwo-system")]
    [InlineData("token\"\nurl = \"https://10.240.0.66", "digest", "daytwo-system")]
    [InlineData("token", "' ; reboot", "daytwo-system")]
    [InlineData("token", "digest", "daytwo-system'$(reboot)")]
    [InlineData("token", "digest\n", "daytwo-system")]
    public void No_word_becomes_a_further_command(string token, string digest, string @namespace)
    {
        var data = new JoinTerms(Cluster, Hosts, "authority", @namespace, digest).For(Claim, Attempt, token);
        var refused = Assert.Throws<JoinException>(data.ToScript);
        Assert.DoesNotContain("reboot", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>What owners and pools write is text for the machine, never for the shell that reads the script.</summary>
    [Fact]
    public void Texts_are_in_the_script_as_base64_only()
    {
        const string odd = "'\"; reboot\n$(reboot)`reboot`";
        var claim = Claim with
        {
            Metadata = new ObjectMeta { Name = odd },
            Spec = Claim.Spec with
            {
                Ec2 = new Ec2Spec { Setup = odd },
                Kubelet = new Dictionary<string, string> { [odd] = odd },
                PodRange = odd,
            },
        };
        var script = new JoinTerms(Cluster, Hosts, odd, "daytwo-system", "digest").For(claim, Attempt, "token").ToScript();

        Assert.DoesNotContain("reboot", script, StringComparison.Ordinal);
        Assert.Equal(Text().Replace(Data().ToScript(), "TEXT"), Text().Replace(script, "TEXT"));
        Assert.Contains(Text().Matches(script), text => Encoding.UTF8.GetString(Convert.FromBase64String(text.Groups[1].Value)) == odd);
    }

    [Fact]
    public void Workers_get_the_release_of_the_control_plane_whatever_others_say()
    {
        Host[] hosts =
            [Host("c0", ("kube-apiserver", "1.36.9")), Host("c1", ("kube-apiserver", "1.36.10")), .. Many(9, ("kubelet", "1.20.0"))];
        Assert.Equal("v1.36.9", Data(hosts: hosts).Order.Kubernetes);
        Assert.Equal("v1.36.3", Data(hosts: [.. hosts, Host("c0", ("kubelet", "1.36.3"))]).Order.Kubernetes);
    }

    [Fact]
    public void Release_that_controllers_lack_is_that_of_most_machines() => Assert.Equal(
        "v2.4.2",
        Data(hosts: [.. Hosts, .. Many(2, ("containerd", "2.4.2")), Host("w5", ("containerd", "9.0.0"))]).Order.Containerd);

    [Theory]
    [InlineData("1.7.28", "v2.4.2"), InlineData("2.0.7", "v2.4.2"), InlineData("2.1.0", "v2.1.0")]
    public void Workers_get_a_containerd_that_reads_their_configuration(string running, string given) =>
        Assert.Equal(given, Data(hosts: [Hosts[0], Host("w0", ("containerd", running))]).Order.Containerd);

    [Theory]
    [InlineData("1.36")]
    [InlineData("1.36.3.4")]
    [InlineData("1.36.3-rc.1")]
    [InlineData("01.36.3")]
    [InlineData("../../evil")]
    [InlineData("1.36.3 ")]
    [InlineData("1.36.٣")]
    [InlineData(null)]
    public void Version_that_is_not_plain_does_not_count(string? version)
    {
        Assert.Equal("v1.36.3", Data(hosts: [Host("c1", ("kube-apiserver", version)), .. Hosts]).Order.Kubernetes);
        Assert.StartsWith(
            "no Host reports a version",
            Assert.Throws<JoinException>(() => Data(hosts: [Host("c0", ("kubelet", version))])).Message,
            StringComparison.Ordinal);
    }

    private static InstanceAttempt Attempt { get; } = new() { Number = 1 };

    private static UserData Data(RecordedCluster? cluster = null, Host[]? hosts = null) =>
        new JoinTerms(cluster ?? Cluster, hosts ?? Hosts, "authority", "daytwo-system", "digest").For(Claim, Attempt, "token");

    private static IEnumerable<Host> Many(int count, (string Name, string? Version) program) =>
        Enumerable.Range(10, count).Select(index => Host($"w{index}", program));

    private static Host Host(string name, params (string Name, string? Version)[] programs) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            Programs = [.. programs.Select(program => new HostProgram { Name = program.Name, Version = program.Version })],
        },
    };

    [GeneratedRegex("(?<=echo )([A-Za-z0-9+/=]+)(?= [|] base64 -d)")]
    private static partial Regex Text();
}
