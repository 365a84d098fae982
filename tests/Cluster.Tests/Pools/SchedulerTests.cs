using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Cluster.Tests.Pools;

/// <summary>What pools buy, judged by the real scheduler.</summary>
public sealed class SchedulerTests
{
    [Fact]
    public Task Every_pod_that_can_run_gets_a_machine_and_no_other_does() => Try(first: 0, mixes: 10);

    [Theory, Trait("tier", "long")]
    [InlineData(10), InlineData(50), InlineData(90), InlineData(130), InlineData(170)]
    public async Task Two_hundred_mixes_do_the_same(int first)
    {
        await Try(first, mixes: 20);
        await Try(first + 20, mixes: 20);
    }

    [Fact]
    public async Task Operator_can_only_add_its_toleration_to_a_waiting_pod()
    {
        await using var scene = await PoolScene.Start();
        await scene.Apply(string.Join("\n---\n", new PodMix(1).Objects().Prepend("")));
        await scene.Until(async () => await IsRefused("/spec/containers/0/image", "\"other\""));

        Assert.True(await IsRefused("/metadata/labels/app", "\"other\""));
        Assert.True(await IsRefused("/spec/tolerations/-", """{"operator": "Exists"}"""));
        await scene.Kubectl.Succeeds(Patch("/spec/tolerations/-", """{"key": "daytwo.dev/joining", "value": "w9", "effect": "NoSchedule"}"""));

        async Task<bool> IsRefused(string path, string value) =>
            (await scene.Kubectl.Run(Patch(path, value))).Error.Contains("may only add a toleration", StringComparison.Ordinal);

        static string[] Patch(string path, string value) =>
        [
            "--as=system:serviceaccount:daytwo-system:daytwo", "--as-group=system:masters", "-n", "mix-1", "patch", "pod", "fits-0",
            "--dry-run=server", "--type=json", "-p", $$"""[{"op": "add", "path": "{{path}}", "value": {{value}} }]""",
        ];
    }

    private static async Task Try(int first, int mixes)
    {
        await using var scene = await PoolScene.Start();
        scene.Ec2.LimitRoutes(500);
        var all = Enumerable.Range(first, mixes).Select(seed => new PodMix(seed)).ToArray();
        await scene.Apply("---\n" + string.Join("\n---\n", all.SelectMany(mix => mix.Objects())));
        await scene.Until(async () => !(await scene.Kubectl.Succeeds("get", "pvc", "-A")).Contains("Pending", StringComparison.Ordinal));
        await scene.Apply(string.Join("\n---\n", all.Select(mix => mix.Pool(scene.Access))));

        PlacedPod[] pods = [];
        await scene.Until(async () =>
        {
            var listed = await scene.Client.List(PlacedPod.Resource, new ListRequest(), TestContext.Current.CancellationToken);
            pods = [.. listed.Required().Readable.Where(pod => pod.Metadata.Name.StartsWith("fits", StringComparison.Ordinal))];
            return pods.All(pod => pod.Spec?.NodeName is not null);
        });

        var claims = await scene.Claims();
        Assert.All(claims, claim => Assert.NotEmpty(claim.Spec.Pods ?? []));
        Assert.Empty(claims.SelectMany(claim => claim.Spec.Pods!).Except(pods.Select(pod => pod.Metadata.Uid)));
        Assert.Distinct(claims.Select(claim => claim.Spec.PodRange));
        var wasteful = claims.GroupBy(claim => claim.Spec.Pool).Where(pool =>
            pool.Any(claim => pods.All(pod => pod.Spec!.NodeName != claim.Metadata.Name))
            || pool.SelectMany(claim => claim.Spec.Pods!).CountBy(pod => pod).Any(bought => bought.Value > 1));
        Assert.False(wasteful.Any(), "a machine got no pod, or a pod two machines:\n" + string.Join('\n', wasteful.SelectMany(pool => pool).Select(Describe)));

        string Describe(NodeClaim claim) =>
            $"{claim.Metadata.Name}, {claim.Status.Attempt?.Offering.Type} in {claim.Status.Attempt?.Offering.Zone}: "
            + $"created {claim.Metadata.CreationTimestamp:mm:ss}, reserved {claim.Status.ReservedAt:mm:ss}, ready {claim.Status.ReadyAt:mm:ss}; "
            + $"for {Names(pod => claim.Spec.Pods!.Contains(pod.Metadata.Uid))}; got {Names(pod => pod.Spec!.NodeName == claim.Metadata.Name)}";

        string Names(Func<PlacedPod, bool> which) => string.Join(", ", pods.Where(which).Select(pod =>
            $"{pod.Metadata.Name} ({string.Join(' ', pod.Spec!.Containers![0].Resources!.Requests!.Values)})"));
    }
}
