using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

public sealed class MachineSealingTests
{
    private static readonly string Large = new('x', FileCollection.MaxFileBytes + 1);

    [Fact]
    public async Task File_that_outgrows_the_limit_is_reported_until_the_next_setup()
    {
        using var machine = new TestMachine();
        await machine.Adopt("prod");
        machine.Write("/opt/site/table.csv", Large);
        machine.Write("/opt/site/ca.pem", "small");
        var sealing = new MachineSealing(machine.Machine);
        var endorsement = new Endorsement("identity", sealing.SigningKey(), []);
        var choice = new SealingChoice("prod", "c0", RecoveryKey.PublicPart(RecoveryKey.Create()), endorsement, ["/opt/site"]);
        sealing.Set(choice);

        var atSetup = await NewlyLeftOut();
        machine.Write("/opt/site/ca.pem", Large);
        var (grown, later) = (await NewlyLeftOut(), await NewlyLeftOut());
        sealing.Set(choice);

        Assert.Equal((null, "/opt/site/ca.pem has more than 128 KiB", grown, null), (atSetup, grown, later, await NewlyLeftOut()));

        async Task<string?> NewlyLeftOut() => (await sealing.Current(TestContext.Current.CancellationToken)).NewlyLeftOut;
    }
}
