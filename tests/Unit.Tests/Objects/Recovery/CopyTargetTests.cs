using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class CopyTargetTests
{
    private const string Target = "Namespace copy", Secret = "Secret copy/db";

    [Theory]
    [InlineData("Secret", "secrets")]
    [InlineData("ConfigMap", "configmaps")]
    [InlineData("Pod", "pods")]
    [InlineData("Service", "services")]
    [InlineData("PersistentVolumeClaim", "persistentvolumeclaims")]
    [InlineData("Deployment", "deployments")]
    [InlineData("StatefulSet", "statefulsets")]
    [InlineData("DaemonSet", "daemonsets")]
    [InlineData("CronJob", "cronjobs")]
    public async Task Only_objects_of_the_namespace_itself_show_that_it_is_in_use(string kind, string plural)
    {
        Assert.Null(await Use(new CannedCluster(Target, $"{kind} blog/theirs")));
        Assert.EndsWith($"{plural}/theirs", await Use(new CannedCluster(Target, $"{kind} copy/theirs")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", Secret, false)]
    [InlineData(Target + " | " + Given.Deleting, Secret, false)]
    [InlineData(Target + " | metadata: {annotations: {daytwo.dev/copy-of: shop}}", Secret, false)]
    [InlineData(Target + " | metadata: {annotations: {daytwo.dev/copy-of: blog}}", Secret, true)]
    [InlineData(Target, "ConfigMap copy/kube-root-ca.crt", false)]
    public async Task Namespace_is_free_when_it_is_absent_going_empty_or_the_same_copy(string target, string content, bool inUse) =>
        Assert.Equal(inUse, await Use(new CannedCluster(target, content)) is not null);

    [Fact]
    public async Task Namespace_that_cannot_be_listed_may_be_in_use() =>
        Assert.Contains("cronjobs", await Use(new CannedCluster(Target) { Forbidden = "cronjobs" }), StringComparison.Ordinal);

    private static Task<string?> Use(CannedCluster cluster) =>
        CopyTarget.Use(cluster.Client, "copy", "shop", TestContext.Current.CancellationToken);
}
