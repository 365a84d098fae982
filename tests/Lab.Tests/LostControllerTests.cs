using Daytwo.Waiting;

namespace Daytwo.Lab.Tests;

/// <summary>
/// A control plane machine is lost while it does its step of an operation, and one call of <c>cluster replace</c> is all it takes. It is
/// the second of three, so the two others differ.
/// </summary>
[Trait("tier", "long")]
public sealed class LostControllerTests(LostControllerTests.OlderLab lab) : IClassFixture<LostControllerTests.OlderLab>
{
    private const string Lost = "c1";
    private const string OldRelease = "v1.35.4";
    private const string NewRelease = "v1.36.3";

    [Fact]
    public async Task Key_rotation_ends_well()
    {
        await Begin("CertRotation", "tokens", "key: ServiceAccounts");

        await LoseAndReplace(during: "\"step\":\"Trust\"");

        await AwaitPhase("certrotation/tokens", "{.status.authority.phase}", "Overlapping");
        var signer = (await lab.Kubectl("get", "certrotation/tokens", "-o", "jsonpath={.status.authority.signer}")).Good();
        var active = await lab.Kubectl("get", "hosts", "c0", "c1", "c2", "-o", "jsonpath={.items[*].status.keys[0].active}");
        Assert.Equal([signer, signer, signer], active.Good().Split(' '));
        await lab.Apply(Object("CertRotation", "tokens", "key: ServiceAccounts, distrustOld: true"));
        await AwaitPhase("certrotation/tokens", "{.status.authority.phase}", "Complete");
        var files = await Task.WhenAll(Controllers(machine => lab.Ssh(machine, "sha256sum /etc/kubernetes/pki/service-account.key")));
        Assert.Single(files.Distinct());
    }

    [Fact]
    public async Task Replacement_of_the_CA_ends_well()
    {
        await Begin("CertRotation", "authority", "authority: Cluster");

        await LoseAndReplace(during: "\"renew\"");

        // Ready is False in this phase while any machine has a certificate of the old CA.
        await AwaitPhase("certrotation/authority", "{.status.authority.phase}", "Overlapping");
        var signer = (await lab.Kubectl("get", "certrotation/authority", "-o", "jsonpath={.status.authority.signer}")).Good();
        var signers = await lab.Kubectl("get", "hosts", "-o", "jsonpath={.items[*].status.authorities[?(@.name=='Cluster')].signer}");
        Assert.Equal([signer, signer, signer], signers.Good().Split(' '));
    }

    [Fact]
    public async Task Upgrade_ends_well()
    {
        Programs.Require("kubelet", NewRelease);
        await Begin("NodeUpgrade", "next", $"version: {NewRelease}, hosts: [c0, c1, c2], acknowledge: [Backup]");

        await LoseAndReplace(during: "kube-apiserver");

        // c2 has the old apiserver still, and no controller manager may be newer than that.
        Assert.Contains(OldRelease, await lab.Ssh(Lost, "kube-controller-manager --version"), StringComparison.Ordinal);
        await AwaitPhase("nodeupgrade/next", "{.status.phase}", "Complete");
        var versions = await Task.WhenAll(Controllers(machine => lab.Ssh(machine, "kube-apiserver --version; kube-scheduler --version")));
        Assert.All(versions, version => Assert.Equal($"Kubernetes {NewRelease}\nKubernetes {NewRelease}\n", version));
    }

    private static IEnumerable<Task<string>> Controllers(Func<string, Task<string>> ask) => [ask("c0"), ask("c1"), ask("c2")];

    private static string Object(string kind, string name, string spec) =>
        $"{{apiVersion: daytwo.dev/v1alpha1, kind: {kind}, metadata: {{name: {name}}}, spec: {{{spec}}}}}";

    private async Task Begin(string kind, string name, string spec)
    {
        Programs.Require("kubelet", OldRelease);
        await lab.RequireUp();
        await lab.AwaitAgents();
        await lab.Apply(Object(kind, name, spec));
    }

    /// <param name="during">A part of the spec of the machine's task.</param>
    private async Task LoseAndReplace(string during)
    {
        string[] read = ["get", "hosttask", Lost, "-o", "jsonpath={.spec}"];
        var hasTask = await new Poll(TimeProvider.System, TestLab.Breath, TimeSpan.FromMinutes(8)).Until(
            async () => (await lab.Kubectl(read)).Output.Contains(during, StringComparison.Ordinal),
            CancellationToken.None);
        Assert.True(hasTask, (await lab.Kubectl("get", "certrotations,nodeupgrades", "-o", "wide")).Output);
        await lab.LoseAndReplace(Lost);
    }

    /// <summary>In less time than a failed step waits for its next try.</summary>
    private Task<string> AwaitPhase(string what, string field, string phase) => lab.Until(
        what,
        field + " {.status.conditions[?(@.type=='Ready')].status}: {.status.conditions[*].message}",
        status => status.StartsWith(phase + " True", StringComparison.Ordinal),
        minutes: 12);

    public sealed class OlderLab() : TestLab("r", "--kubernetes", OldRelease);
}
