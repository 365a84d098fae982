using System.Text.Json.Nodes;

namespace Daytwo.Unit.Tests.Crds.Config;

public sealed class DeploymentTests
{
    private static readonly JsonNode Deployment =
        GrantedAccess.Documents(Repository.Path("config", "manager")).Single(document => (string?)document["kind"] == "Deployment");

    private static JsonNode Pod => Deployment["spec"]!["template"]!["spec"]!;

    private static JsonNode Container => Assert.Single(Pod["containers"]!.AsArray())!;

    [Fact]
    public void Container_has_no_privilege_and_a_read_only_root()
    {
        Assert.True((bool)Pod["securityContext"]!["runAsNonRoot"]!);
        Assert.Equal("RuntimeDefault", (string?)Pod["securityContext"]!["seccompProfile"]!["type"]);
        Assert.True((bool)Container["securityContext"]!["readOnlyRootFilesystem"]!);
        Assert.False((bool)Container["securityContext"]!["allowPrivilegeEscalation"]!);
        Assert.Equal("""["ALL"]""", Container["securityContext"]!["capabilities"]!["drop"]!.ToJsonString());
    }

    [Fact]
    public void Two_replicas_survive_a_drain_and_run_on_control_planes()
    {
        Assert.Equal(2, (long)Deployment["spec"]!["replicas"]!);
        Assert.Contains("node-role.kubernetes.io/control-plane", Pod["tolerations"]!.ToJsonString(), StringComparison.Ordinal);
        Assert.Contains(GrantedAccess.Documents(Repository.Path("config", "manager")), document =>
            (string?)document["kind"] == "PodDisruptionBudget");
    }

    [Fact]
    public void Memory_is_bounded_and_probes_are_set()
    {
        Assert.NotNull(Container["resources"]!["limits"]!["memory"]);
        Assert.Equal("/livez", (string?)Container["livenessProbe"]!["httpGet"]!["path"]);
        Assert.Equal("/readyz", (string?)Container["readinessProbe"]!["httpGet"]!["path"]);
    }

    /// <summary>Whoever reads metrics cannot delay kubelet there.</summary>
    [Theory]
    [InlineData("manager")]
    [InlineData("webhooks")]
    public void Kubelet_asks_a_port_that_serves_nothing_else_and_that_network_policies_open_to_nobody(string folder)
    {
        var template = GrantedAccess.Documents(Repository.Path("config", folder))
            .Single(document => (string?)document["kind"] == "Deployment")["spec"]!["template"]!;
        var container = Assert.Single(template["spec"]!["containers"]!.AsArray())!;
        var ports = container["ports"]!.AsArray().ToDictionary(port => (string)port!["name"]!, port => (long)port!["containerPort"]!);
        var policy = GrantedAccess.Documents(Repository.Path("config", "network")).Single(document =>
            document["spec"]!["podSelector"]!["matchLabels"]!.AsObject().All(label =>
                (string?)label.Value == (string?)template["metadata"]!["labels"]![label.Key]));

        Assert.Equal("health", (string?)container["livenessProbe"]!["httpGet"]!["port"]);
        Assert.Equal("health", (string?)container["readinessProbe"]!["httpGet"]!["port"]);
        Assert.Contains($"--health=0.0.0.0:{ports["health"]}", container["args"]!.AsArray().Select(word => (string?)word));
        Assert.Equal(
            ports.Keys.Where(port => port != "health").Order(),
            policy["spec"]!["ingress"]!.AsArray().SelectMany(rule => rule!["ports"]!.AsArray()).Select(port => (string)port!["port"]!)
                .Distinct().Order());
    }

    /// <summary>'kubectl drain' refuses pods with an emptyDir unless <c>--delete-emptydir-data</c> is given.</summary>
    [Fact]
    public void Only_the_operator_has_an_empty_dir_and_its_size_is_limited()
    {
        var webhooks = GrantedAccess
            .Documents(Repository.Path("config", "webhooks"))
            .Single(document => (string?)document["kind"] == "Deployment");

        Assert.NotNull(Assert.Single(Pod["volumes"]!.AsArray())!["emptyDir"]!["sizeLimit"]);
        Assert.Null(webhooks["spec"]!["template"]!["spec"]!["volumes"]);
    }

    /// <summary>glibc asks a dead DNS pod again and again from the same port, and nothing can interrupt it.</summary>
    [Fact]
    public void Name_lookup_gives_up_on_a_dead_dns_pod_within_seconds()
    {
        var options = Pod["dnsConfig"]!["options"]!
            .AsArray()
            .ToDictionary(option => (string)option!["name"]!, option => (string?)option!["value"]);

        Assert.Equal(("2", "2", "2"), (options["ndots"], options["timeout"], options["attempts"]));
    }

    [Fact]
    public void Selector_matches_the_pods()
    {
        var labels = Deployment["spec"]!["template"]!["metadata"]!["labels"]!.AsObject();

        Assert.All(Deployment["spec"]!["selector"]!["matchLabels"]!.AsObject(), label =>
            Assert.Equal((string?)label.Value, (string?)labels[label.Key]));
    }
}
