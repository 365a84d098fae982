using Daytwo.Agent.Rehearsing;
using Daytwo.Kubernetes.Encryption;

namespace Daytwo.Unit.Tests.Agent.Rehearsing;

public sealed class RehearsalVerdictTests
{
    [Theory]
    [InlineData("secrets", "vault", null), InlineData("'*.*'", "vault", null)]
    [InlineData("secrets", "renamed", "Damaged/secrets"), InlineData("configmaps", "vault", "Damaged/secrets")]
    [InlineData("secrets", "renamed", "Damaged/secrets", "'*.*'"), InlineData("secrets", "renamed", null, "secrets")]
    public void Plugin_must_be_configured_for_what_it_has_encrypted(string resource, string plugin, string? expected, string later = "pods")
    {
        var configuration = "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n"
            + $"resources: [{{resources: [{resource}], providers: [{{kms: {{name: {plugin}}} }}, {{identity: {{}} }}]}}, "
            + $"{{resources: [{later}], providers: [{{kms: {{name: vault}} }}]}}]";
        var content = new ClusterContent([new("a", "secrets", "default/a", 1) { Encryption = ("kms", "vault") }])
        {
            Encryption = EncryptionConfiguration.ReadToRewrite(configuration, "").Entries,
        };
        var view = new ReleaseView("v1.36.3") { Served = { ["secrets"] = new("", "v1", "secrets", "Secret", true) } };

        Assert.Equal(expected, new RehearsalVerdict(content, view, view).Decide().Findings?.Single().Name);
    }

    /// <summary>The message can quote the parameters of the policy, which can be Secrets.</summary>
    [Theory]
    [InlineData("ValidatingAdmissionPolicy 'frozen' with binding 'all' denied request: hunter2")]
    [InlineData("policy 'frozen' with binding 'all' denied request: policy 'hunter2' denied request: hunter2")]
    [InlineData("ValidatingAdmissionPolicy 'frozen' denied request: failed to configure policy: hunter2")]
    public void Policy_that_refuses_is_named_without_its_message(string answer)
    {
        var line = $$"""
            {"verb": "create", "objectRef": {"resource": "clusterroles", "name": "new"}, "responseStatus": {"message": "forbidden: {{answer}}"} }
            """;
        var next = new ReleaseView("v1.37.1") { Writes = FirstWrite.Read(line + "\n") };

        var result = new RehearsalVerdict(new ClusterContent([]), new ReleaseView("v1.36.3"), next).Decide();

        var finding = Assert.Single(result.Findings!);
        Assert.Equal("Policy/clusterroles", finding.Name);
        Assert.Contains("frozen", finding.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Edit_that_could_not_be_tried_is_a_finding()
    {
        var view = new ReleaseView("v1.36.3");

        var result = new RehearsalVerdict(new ClusterContent([]) { UntriedFile = "/opt/start" }, view, view).Decide();

        Assert.Equal("Edited/kube-apiserver", Assert.Single(result.Findings!).Name);
    }

    [Fact]
    public void Objects_of_a_damaged_definition_are_not_rehearsed_and_nobody_is_told_to_delete_them()
    {
        const string Definitions = "apiextensions.k8s.io/customresourcedefinitions";
        StoredKey[] stored = [new("a", Definitions, "things.example.com", 1), new("b", "example.com/things", "default/one", 1)];
        var running = new ReleaseView("v1.36.3") { Unreadable = { stored[0] } };

        var result = new RehearsalVerdict(new ClusterContent(stored), running, new ReleaseView("v1.37.1")).Decide();

        Assert.DoesNotContain(result.Findings!, finding => finding.Name == "Unserved/things.example.com");
        Assert.StartsWith("things.example.com: reading them needs their", Assert.Single(result.NotRehearsed!), StringComparison.Ordinal);
    }
}
