using Daytwo.Unit.Tests.Objects.Writing;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class ClusterReferenceTests : IDisposable
{
    private const string Priority = "apiVersion: scheduling.k8s.io/v1\nkind: PriorityClass\nmetadata: {name: gold}\nvalue: 10";
    private const string Template = "{template: {spec: {priorityClassName: gold}}}";

    private static readonly string Deployment = Saved("apps/v1", "Deployment", "spec: " + Template);

    private readonly EmbeddedRecovery _cluster = new();

    public void Dispose() => _cluster.Dispose();

    [Theory]
    [InlineData("apps/v1", "Deployment", "spec: " + Template, "priorityclasses")]
    [InlineData("batch/v1", "CronJob", "spec: {jobTemplate: {spec: " + Template + "}}", "priorityclasses")]
    [InlineData("v1", "Pod", "spec: {runtimeClassName: gold}", "runtimeclasses")]
    [InlineData("v1", "PersistentVolumeClaim", "spec: {storageClassName: gold, volumeName: lost}", "storageclasses")]
    [InlineData("networking.k8s.io/v1", "Ingress", "spec: {ingressClassName: gold}", "ingressclasses")]
    [InlineData("rbac.authorization.k8s.io/v1", "RoleBinding", "roleRef: {kind: ClusterRole, name: gold}", "clusterroles")]
    public async Task Plan_names_what_the_cluster_lacks(string apiVersion, string kind, string fields, string lacking) =>
        Assert.EndsWith($"recover {lacking}/gold", Assert.Single(await Hints(Saved(apiVersion, kind, fields))), StringComparison.Ordinal);

    [Fact]
    public async Task Class_that_is_recovered_too_or_exists_is_not_named()
    {
        Assert.Empty(await Hints(Deployment, Priority));
        await _cluster.Apply(Priority);
        Assert.Empty(await Hints(Deployment));
    }

    [Fact]
    public async Task Class_that_the_user_may_not_read_is_not_called_absent()
    {
        _cluster.Forbids = request => request.Path.Contains("priorityclasses", StringComparison.Ordinal);

        Assert.Empty(await Hints(Deployment));
    }

    private static string Saved(string apiVersion, string kind, string fields) =>
        $"apiVersion: {apiVersion}\nkind: {kind}\nmetadata: {{name: web, uid: old}}\n{fields}";

    private async Task<IEnumerable<string>> Hints(params string[] saved) => (await _cluster.Plan(saved)).Steps
        .SelectMany(step => step.Notes)
        .Where(note => note.StartsWith("the cluster has no", StringComparison.Ordinal));
}
