using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Machines.KeyRotation;

public sealed class EncryptionReadingTests
{
    private const string Start = "kind: EncryptionConfiguration\nresources: ";

    [Theory]
    [InlineData(Start + "[{resources: [secrets], providers: [{identity: {}}]}]", true, true)]
    [InlineData(Start + "[null, {providers: [null, {identity: {}, aescbc: null}]}]", true, true)]
    [InlineData(Start + "[]\n---\n" + Start + "[]", true, false)]
    [InlineData(Start + "[secrets]", true, false)]
    [InlineData(Start + "[{resources: secrets, providers: [{identity: {}}]}]", true, false)]
    [InlineData(Start + "[{providers: []}]", true, false)]
    [InlineData(Start + "[{providers: [{identity: {}, kms: {name: vault}}]}]", true, false)]
    [InlineData(Start + "[{providers: [{identity: {}}, {aescbc: {keys: [key1]}}]}]", true, false)]
    [InlineData(Start + "[{providers: [{aescbc: {keys: [{name: key1, secret: short}]}}]}]", false, true)]
    [InlineData("resources: []", false, true)]
    [InlineData(Start + "[", false, false)]
    public void Restore_needs_usable_keys_and_rotation_a_file_that_it_can_write_back(string text, bool restores, bool rotates)
    {
        using var machine = new TestMachine();
        machine.Write("/etc/encryption.yaml", text);

        Assert.Equal(restores, Accepts(() => new StoredSecrets(text)));
        Assert.Equal(rotates, Accepts(() => EncryptionDocument.Read(machine.Files, "/etc/encryption.yaml")));
    }

    private static bool Accepts(Func<object> read)
    {
        try
        {
            read();
            return true;
        }
        catch (HostException)
        {
            return false;
        }
    }
}
