using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Provisioning;

namespace Daytwo.Unit.Tests.Bootstrap.Provisioning;

public sealed class ConsoleKeysTests
{
    private static readonly string Own = Fingerprint('a'), Login = Fingerprint('b'), Other = Fingerprint('c');

    private readonly CloudScene _scene = new();

    [Fact]
    public async Task Machine_is_met_once_its_console_shows_its_key()
    {
        using var machine = new TestMachine("lb");
        await _scene.Creation().Run(default);
        var tries = 0;
        var contact = Contact(Own, () => tries++ == 3, machine);

        await contact.Run(["lb"], default);

        Assert.Equal(4, tries);
    }

    [Theory]
    [InlineData('b'), InlineData('c')]
    public async Task Any_other_key_is_refused_at_once_also_that_of_a_login_or_of_another_instance(char shown)
    {
        await _scene.Creation().Run(default);
        Boot("c0", Other);
        var tries = 0;
        var contact = Contact(Fingerprint(shown), () => ++tries == 1);

        var refusal = await Assert.ThrowsAsync<BootstrapException>(() => contact.Run(["lb"], default));

        Assert.Equal(1, tries);
        Assert.Contains(Own, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Console_without_keys_confirms_none()
    {
        await _scene.Creation().Run(default);

        var refusal = await Assert.ThrowsAsync<BootstrapException>(() => Contact(Own, () => false).Run(["lb"], default));

        Assert.Contains(InstanceOf("lb"), refusal.Message, StringComparison.Ordinal);
    }

    private static string Fingerprint(char letter) => "SHA256:" + new string(letter, 43);

    /// <param name="boots">Asked before each try.</param>
    /// <param name="machine">Null where nothing may be opened.</param>
    private FirstContact Contact(string shown, Func<bool> boots, TestMachine? machine = null)
    {
        var keys = new ConsoleKeys(_scene.Spec, _scene.Model, _scene.Model.Network, _scene.Clock);
        return new FirstContact(
            _scene.Spec,
            async (wanted, ct) =>
            {
                if (boots())
                {
                    Boot(wanted.Name, Own);
                }

                await keys.Require(wanted, shown, ct);
                Assert.NotNull(machine);
                return await machine.Connect();
            },
            _scene.Clock,
            (_, _) => { });
    }

    private string InstanceOf(string machine) => _scene.Alive.Single(instance => ClusterInstances.NameOf(instance) == machine).Id;

    private void Boot(string machine, string key) => _scene.Model.WriteConsole(
        InstanceOf(machine),
        $"""
        ci-info: | ssh-ed25519 | {Login} | - | my-key |
        <14>Jan  5 10:00:01 cloud-init: -----BEGIN SSH HOST KEY FINGERPRINTS-----
        <14>Jan  5 10:00:01 cloud-init: 256 {Fingerprint('e')} root@{machine} (ECDSA)
        <14>Jan  5 10:00:01 cloud-init: 256 {key} root@{machine} (ED25519)
        <14>Jan  5 10:00:01 cloud-init: -----END SSH HOST KEY FINGERPRINTS-----
        """);
}
