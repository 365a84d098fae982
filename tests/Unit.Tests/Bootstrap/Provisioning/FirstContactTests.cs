using Daytwo.AgentApi;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Provisioning;

namespace Daytwo.Unit.Tests.Bootstrap.Provisioning;

public sealed class FirstContactTests
{
    [Fact]
    public async Task Machine_that_boots_is_asked_until_it_answers()
    {
        using var machine = new TestMachine("lb");
        var (tries, scene) = (0, new CloudScene());
        var contact = new FirstContact(
            scene.Spec,
            (_, _) => ++tries < 5 ? throw new HostException("lb: the connection was lost: Connection refused") : machine.Connect(),
            scene.Clock,
            (name, what) => scene.Progress.Add($"{name}: {what}"));

        await contact.Run(["lb"], default);

        Assert.Equal(["lb: wait until it answers ssh"], scene.Progress);
    }

    [Fact]
    public async Task Machine_that_never_answers_is_named_with_what_to_check()
    {
        var scene = new CloudScene();
        var contact = new FirstContact(scene.Spec, (host, _) => throw new HostException($"{host.Name}: Permission denied"), scene.Clock, (_, _) => { });

        var refusal = await Assert.ThrowsAsync<BootstrapException>(() => contact.Run(["lb", "c0"], default));

        Assert.Equal(2, refusal.Message.Split('\n').Length);
        Assert.StartsWith("lb: Permission denied; it was started 10 minutes ago: check ec2.keyPair", refusal.Message, StringComparison.Ordinal);
    }
}
