using System.Text.Json.Nodes;

namespace Daytwo.Cluster.Tests.Crds;

/// <summary>The apiserver itself refuses orders to machines that nobody could carry out.</summary>
public sealed class MachineInputTests(InstalledKinds kinds)
{
    private const string Digest = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
    private const string OneOf = "give exactly one of restart, swap, upgrade, renew, authority";

    [Theory]
    [InlineData("HostTask", "{}", "spec", OneOf)]
    [InlineData("HostTask", """{"restart":{"unit":"a.service"},"swap":{"unit":"a.service","programs":[{"name":"a","sha256":"DIGEST"}]}}""", "spec", OneOf)]
    [InlineData("HostTask", """{"restart":{"unit":"kubelet"}}""", "spec.restart.unit", "'kubelet' is not the unit of a service: write it with its ending")]
    [InlineData("HostTask", """{"restart":{}}""", "spec.restart.unit", "Required value")]
    [InlineData("HostTask", """{"swap":{"unit":"kubelet.service","programs":[]}}""", "spec.swap.programs", "at least 1 items")]
    [InlineData("HostTask", """{"swap":{"unit":"a.service","programs":[{"name":"a","sha256":"v1.37.1"}]}}""", "spec.swap.programs[0].sha256", "64")]
    [InlineData("HostTask", """{"restart":{"unit":"kubelet.service"},"restoreEpoch":-1}""", "spec.restoreEpoch", "greater than or equal to 0")]
    [InlineData("HostTask", """{"renew":{"certificates":[]}}""", "spec.renew.certificates", "at least 1 items")]
    [InlineData("HostTask", """{"authority":{"name":"Etcd","step":"Trust"}}""", "spec.authority", "Trust needs certificates")]
    [InlineData("HostTask", """{"authority":{"name":"etcd","step":"Prepare"}}""", "spec.authority.name", "supported values: \"Cluster\", \"Etcd\", \"FrontProxy\"")]
    [InlineData("NodeUpgrade", """{"version":"1.36"}""", "spec.version", "'1.36' is not a release: write it in full, such as v1.36.3")]
    [InlineData("NodeUpgrade", """{"version":"v1.36.3","maxUnavailable":0}""", "spec.maxUnavailable", "write a number from 1, or a percentage")]
    [InlineData("NodeUpgrade", """{"version":"v1.36.3","maxUnavailable":"200%"}""", "spec.maxUnavailable", "write a number from 1, or a percentage")]
    [InlineData(
        "NodeUpgrade",
        """{"reboot":"Always","drain":{"keepLocalData":true,"deleteLocalData":true}}""",
        "spec.drain.keepLocalData",
        "remove keepLocalData")]
    [InlineData("NodeUpgrade", """{"reboot":"Always","repeat":true}""", "spec.window", "repeat needs a window")]
    [InlineData("NodeUpgrade", """{"version":"v1.36.3","minReleaseAge":"7d"}""", "spec.minReleaseAge", "write version without one")]
    [InlineData("NodePool", """{"min":2,"max":1,"instances":{"types":["m7i.large"]},"ec2":{"region":"a","subnets":["b"],"image":"c"}}""", "spec.min", "min is larger than max")]
    [InlineData("NodePool", """{"max":1,"instances":{"minCpu":2},"ec2":{"region":"a","subnets":["b"],"image":"c"}}""", "spec.instances", "say which instances: types")]
    [InlineData("NodePool", """{"max":1,"limits":{"pricePerHour":"$5"},"instances":{"types":["m7i.large"]},"ec2":{"region":"a","subnets":["b"],"image":"c"}}""", "spec.limits.pricePerHour", "'$5' is not a price")]
    [InlineData("CertRotation", """{"validity":"12m"}""", "spec.validity", "'12m' means minutes")]
    [InlineData("NodeUpgrade", """{"version":"v1.36","minReleaseAge":"1m"}""", "spec.minReleaseAge", "'1m' means minutes")]
    [InlineData("NodeUpgrade", """{"version":"v1.37.1","trial":"1m"}""", "spec.trial", "'1m' means minutes")]
    [InlineData("CertRotation", """{"validity":"0d9m"}""", "spec.validity", "'0d9m' is too short")]
    [InlineData("CertRotation", """{"renewAfterPercent":100}""", "spec.renewAfterPercent", "less than or equal to 95")]
    [InlineData("CertRotation", """{"window":{"schedule":"0 25 * * *","duration":"4h"}}""", "spec.window.schedule", "'25' of '0 25 * * *' is not an hour")]
    [InlineData("CertRotation", """{"key":"Encryption","distrustOld":true}""", "spec.distrustOld", "goes by itself")]
    [InlineData("CertRotation", """{"key":"Encryption","authority":"Etcd"}""", "spec.key", "exclude each other")]
    [InlineData("CertRotation", """{"key":"Encryption","hosts":["c0"]}""", "spec.hosts", "leave out hosts")]
    [InlineData("CertRotation", """{"undo":true}""", "spec.undo", "undo needs authority")]
    [InlineData("CertRotation", """{"distrustOld":true}""", "spec.distrustOld", "distrustOld needs authority")]
    [InlineData("CertRotation", """{"authority":"Etcd","distrustOld":true,"undo":true}""", "spec.undo", "exclude each other")]
    public async Task Bad_order_is_refused_with_field_value_and_remedy(string kind, string spec, string field, string says)
    {
        var answer = await Create(kind, spec);

        Assert.True(answer.Code == 422, $"{answer.Code} {answer.Body}");
        Assert.Contains(field, answer.Fields);
        Assert.Contains(says, answer.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("HostTask", """{"restart":{"unit":"kubelet.service"}}""")]
    [InlineData("HostTask", """{"swap":{"unit":"my-kube@1.service","programs":[{"name":"kubelet","sha256":"DIGEST"}]},"holder":"me"}""")]
    [InlineData("HostTask", """{"authority":{"name":"Etcd","step":"Prepare"}}""")]
    [InlineData("CertRotation", "{}")]
    [InlineData("CertRotation", """{"validity":"0h10m"}""")]
    [InlineData("CertRotation", """{"validity":"0.01d","window":{"schedule":"0 0 * * 6","duration":"2d"}}""")]
    [InlineData("NodeUpgrade", """{"version":"v1.36.3","maxBackupAge":"1d","canary":{"hosts":["w0"],"soak":"2d12h"}}""")]
    [InlineData("NodePool", """{"max":1,"instances":{"families":["m7i"]},"ec2":{"region":"a","subnets":["b"],"image":"c"}}""")]
    [InlineData("NodeUpgrade", """{"reboot":"Always","drain":{"keepLocalData":false,"deleteLocalData":true}}""")]
    [InlineData("NodeUpgrade", """{"version":"v1.36.3","maxUnavailable":2}""")]
    [InlineData("NodeUpgrade", """{"version":"v1.36.3","maxUnavailable":"25%"}""")]
    [InlineData("CertRotation", """{"authority":"Cluster","undo":true}""")]
    public async Task Good_order_is_taken(string kind, string spec)
    {
        var answer = await Create(kind, spec);

        Assert.True(answer.Accepted, answer.Message);
    }

    private async Task<Answer> Create(string kind, string spec) => await (await kinds.Get()).Create(new JsonObject
    {
        ["apiVersion"] = "daytwo.dev/v1alpha1",
        ["kind"] = kind,
        ["metadata"] = new JsonObject { ["name"] = "w0" },
        ["spec"] = JsonNode.Parse(spec.Replace("DIGEST", Digest, StringComparison.Ordinal)),
    });
}
