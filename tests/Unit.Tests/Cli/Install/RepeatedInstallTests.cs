using System.Text.Json.Nodes;
using Daytwo.Cli;
using Daytwo.Cli.Version;
using Daytwo.Crds;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Install;

/// <summary>What a second <c>daytwo install</c> keeps of the first.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class RepeatedInstallTests
{
    private static readonly string Release = VersionInfo.Current.Version;

    [Fact]
    public Task Image_and_kinds_stay_until_others_are_named() => Scene.Play(async cluster =>
    {
        await Install(cluster, "--image example.com/daytwo:mine --kinds AdmissionRule");

        Assert.Equal(("example.com/daytwo:mine", "AdmissionRule,RuleException"), await Install(cluster, "--notify-secret chat"));
        Assert.Equal(("example.com/daytwo:mine", null), await Install(cluster, "--kinds all"));
        Assert.Equal((DaytwoImage.Reference, null), await Install(cluster, $"--image {DaytwoImage.Reference}"));
    });

    [Theory]
    [InlineData("daytwo.dev/daytwo:0.0.9", "daytwo.dev/daytwo:RELEASE")]
    [InlineData("example.com:5000/daytwo:RELEASE", "example.com:5000/daytwo:RELEASE")]
    [InlineData("example.com/daytwo:vRELEASE@sha256:0123", "example.com/daytwo:vRELEASE@sha256:0123")]
    public Task Image_of_this_release_is_known_by_its_name(string before, string after) => Scene.Play(async cluster =>
    {
        await Install(cluster, "--kinds Host");
        await SetImage(cluster, before.Replace("RELEASE", Release, StringComparison.Ordinal));

        Assert.Equal(after.Replace("RELEASE", Release, StringComparison.Ordinal), (await Install(cluster, "--kinds Host")).Image);
    });

    [Theory]
    [InlineData("example.com:5000/daytwo:0.0.9"), InlineData("example.com:5000/daytwo"), InlineData("example.com:5000/daytwo@sha256:0123")]
    public Task Image_of_another_or_an_unknown_release_is_refused_with_what_to_pass(string image) => Scene.Play(async cluster =>
    {
        await Install(cluster, "--image example.com/daytwo:mine");
        await SetImage(cluster, image);

        var ran = await cluster.Run("install LOGIN");

        Assert.Contains($"--image example.com:5000/daytwo:{Release}", ran.Error, StringComparison.Ordinal);
        Assert.Equal((ExitCode.Usage, image), (ran.Code, Deployment(cluster).Image));
    });

    [Fact]
    public Task Pods_are_replaced_when_the_nodes_get_another_build_under_the_same_tag_and_only_then() => Scene.Play(async cluster =>
    {
        var first = await Pods("sha256:1");

        Assert.Equal([first, first], [await Pods("sha256:1"), await Pods(imported: null)]);
        Assert.NotEqual(first, await Pods("sha256:2"));

        async Task<string> Pods(string? imported)
        {
            var client = new KubernetesClient(cluster);
            await new Installer(client, TimeProvider.System) { ImportedDigests = imported }.Apply(KindSelection.All, image: null, default);
            var deployments = DynamicObject.Resource(Installer.Deployments);
            var found = await client.Get(deployments, Kinds.SecretsNamespace, Kinds.OperatorName, default);
            return found.Required().Json["spec"]!["template"]!.ToJsonString();
        }
    });

    private static async Task<(string? Image, string? Kinds)> Install(StandInCluster cluster, string options)
    {
        var ran = await cluster.Run($"install LOGIN {options}");
        Assert.True(ran.Code == 0, ran.Error);
        return (Deployment(cluster).Image, Deployment(cluster).KindNames);
    }

    private static async Task SetImage(StandInCluster cluster, string image)
    {
        JsonPatchOperation[] patch = [JsonPatchOperation.Add("/spec/template/spec/containers/0/image", JsonValue.Create(image))];
        (await new KubernetesClient(cluster).JsonPatch(
            OperatorDeployment.Resource, Kinds.SecretsNamespace, Kinds.OperatorName, patch, null, default)).Required();
    }

    private static OperatorDeployment Deployment(StandInCluster cluster) =>
        cluster.Api.Find(OperatorDeployment.Resource, Kinds.OperatorName, Kinds.SecretsNamespace)!;
}
