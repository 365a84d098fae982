using Daytwo.Agent.Machines.Keys;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

public sealed class KeyCopyTests
{
    [Fact]
    public async Task Every_controller_that_answers_learns_the_recovery_key_and_the_others_are_named()
    {
        var ct = TestContext.Current.CancellationToken;
        using var cluster = new TestCluster();
        await cluster.Apply();
        cluster.Unreachable.Add("c0");
        var machines = new KeyCopy(cluster.Spec, cluster.Open, TimeProvider.System);

        var taken = await machines.Seal(RecoveryKey.Create(), ct);
        Assert.False((await CopyOf("c2"))!.IsStored);
        var faults = await machines.Confirm(taken, ct);

        Assert.StartsWith("c0: ", Assert.Single(faults), StringComparison.Ordinal);
        Assert.Null(await CopyOf("c0"));
        Assert.All([await CopyOf("c1"), await CopyOf("c2")], copy => Assert.Equal((taken.Copy.Contents, true), (copy!.Contents, copy.IsStored)));
        Assert.DoesNotContain("PRIVATE", cluster["c1"].Files.Read(SealedCopies.RecoveryKeyPath), StringComparison.Ordinal);

        async Task<SealedCopy?> CopyOf(string name)
        {
            await using var session = await cluster[name].Connect();
            return (await session.Ask(Verbs.CopyKeys, Nothing.Value, ct)).Copy;
        }
    }
}
