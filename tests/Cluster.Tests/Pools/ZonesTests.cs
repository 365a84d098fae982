using Daytwo.Cloud;

namespace Daytwo.Cluster.Tests.Pools;

public sealed class ZonesTests
{
    [Fact, Trait("tier", "long")]
    public async Task Other_subnets_need_routes_which_come_and_go_with_workers_up_to_the_quota()
    {
        await using var scene = await PoolScene.Start();
        await Pool(0, "", "m7g.large");
        await scene.Until(() => Reports("ProgramMissing"));
        await Pool(0, "");
        await scene.Until(() => Reports("no worker starts in subnet-b"));

        scene.Ec2.LimitRoutes(2);
        await Pool(3, ", routeTables: [rtb-1]");
        await scene.Until(async () => await Reports("RouteTableFull") && (await Joined()).Length == 2);
        Assert.Equal(await Joined(), (await Routes()).Select(route => $"{route.Range} {route.InstanceId}").Order());
        Assert.Equal(["a", "b"], scene.Ec2.Instances.Select(instance => instance.Zone).Distinct().Order());

        // The worker without a route is not replaced.
        await scene.Kubectl.Succeeds("delete", "nodeclaim", (await scene.Claims()).Single(claim => claim.Status.ReadyAt is null).Metadata.Name);
        await scene.Kubectl.Succeeds("delete", "nodepool", "general");
        await scene.Kubectl.Succeeds("delete", "nodeclaims", "--all", "--timeout=2m");
        Assert.Empty(await Routes());
        Assert.Equal(3, scene.Ec2.Instances.Count);

        Task Pool(int min, string more, string type = "m7i.large") => scene.Apply($$"""
            {apiVersion: daytwo.dev/v1alpha1, kind: NodePool, metadata: {name: general},
             spec: {min: {{min}}, max: 9, instances: {types: [{{type}}]}, ec2: { {{scene.Access}} {{more}} } } }
            """);

        async Task<bool> Reports(string text) =>
            (await scene.Kubectl.Succeeds("get", "nodepool", "general", "-o", "jsonpath={.status.conditions}")).Contains(text, StringComparison.Ordinal);

        async Task<string[]> Joined() =>
            [.. (await scene.Claims()).Where(claim => claim.Status.ReadyAt is not null).Select(claim => $"{claim.Spec.PodRange} {claim.Status.InstanceID}").Order()];

        Task<IReadOnlyList<CloudRoute>> Routes() => scene.Ec2.Routes.InTables(["rtb-1"], TestContext.Current.CancellationToken);
    }
}
