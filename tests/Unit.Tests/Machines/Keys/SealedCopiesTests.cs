using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.Keys;

/// <summary>After the recovery key was set once, a machine has a sealed copy of whatever keys it has.</summary>
public sealed class SealedCopiesTests : IAsyncLifetime
{
    private readonly TestMachine _machine = new("c0");
    private string _recoveryKey = RecoveryKey.Create();
    private HostSession _c0 = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _c0 = await _machine.Connect();
        await _c0.Ask(Verbs.CreateKeys, "prod", Ct);
    }

    [Fact]
    public async Task Without_a_recovery_key_nothing_is_sealed() => Assert.Null((await _c0.Ask(Verbs.CopyKeys, Nothing.Value, Ct)).Copy);

    [Fact]
    public async Task Copy_stays_the_same_until_a_key_changes()
    {
        var first = await StoreByHand();
        Assert.Equal(first with { IsStored = true }, await Copy(_c0));

        _machine.Write(KeyPaths.EncryptionConfiguration, "another key");
        var second = await Copy(_c0);

        Assert.NotEqual(first.Contents, second.Contents);
        Assert.False(second.IsStored);
        using var recovered = await Recover(second, first.Identity);
        Assert.Equal("another key", recovered.Files.Read(KeyPaths.EncryptionConfiguration));
    }

    /// <summary>That release has sealed the copy by itself, after a key had changed.</summary>
    [Fact]
    public async Task Copy_of_ecf459d7_opens_and_its_machine_still_counts_it_as_stored()
    {
        using var old = new TestMachine("c0");
        foreach (var (path, text) in JsonSerializer.Deserialize(Released("machine.json"), HostsJson.Default.DictionaryStringString)!)
        {
            old.Write(path, text);
        }

        await using var session = await old.Connect();
        var copy = await Copy(session);
        _recoveryKey = Released("recovery.pem");
        using var recovered = await Recover(copy with { Text = Released("copy.json") }, Released("identity"));

        Assert.True(copy.IsStored);
        Assert.Equal("another key", recovered.Files.Read(KeyPaths.EncryptionConfiguration));

        static string Released(string name) =>
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Machines", "Keys", "testdata", "ecf459d7", name));
    }

    /// <summary>Each machine notes for itself when it retired a key.</summary>
    [Fact]
    public async Task Machine_that_joins_seals_the_same_keys_for_the_same_recovery_key()
    {
        var first = await StoreByHand();
        using var joined = new TestMachine("c1");
        await using var c1 = await joined.Connect();
        await c1.Ask(Verbs.InstallKeys, await _c0.Ask(Verbs.SealKeys, await c1.Ask(Verbs.OpenBox, Nothing.Value, Ct), Ct), Ct);
        joined.Write(KeyPaths.RingOf(KeyPaths.EncryptionConfiguration), "retired a moment later");

        var copy = await Copy(c1);

        Assert.Equal((first.Contents, true), (copy.Contents, copy.IsStored));
    }

    [Fact]
    public async Task Another_recovery_key_gets_a_copy_of_its_own()
    {
        var first = await StoreByHand();
        var other = RecoveryKey.Create();

        Assert.False(await SetRecoveryKey(_recoveryKey));
        Assert.True(await SetRecoveryKey(other));

        var second = await Copy(_c0);
        Assert.Equal((RecoveryKey.Fingerprint(other), false), (KeyBackup.Parse(second.Text).RecoveryKey, second.IsStored));
        await Assert.ThrowsAsync<FormatException>(() => Recover(second, first.Identity));
    }

    [Fact]
    public async Task Identity_that_was_written_down_works_until_its_CA_is_distrusted()
    {
        var written = (await StoreByHand()).Identity;
        var old = _machine.Files.Read(KeyPaths.ClusterAuthority)!;
        var successor = await _c0.Ask(Verbs.PrepareAuthority, Authority.Cluster, Ct);
        await _c0.Ask(Verbs.Trust, new TrustOrder(Authority.Cluster, [old, successor.Certificate], successor.Cross), Ct);
        await _c0.Ask(Verbs.SwitchAuthority, new AuthoritySwitch(Authority.Cluster, AuthorityId.Of(successor.Certificate)), Ct);
        var overlapping = await Copy(_c0);

        Assert.Equal((KeyIdentity.Of(successor.Certificate), false), (overlapping.Identity, overlapping.HasNewIdentity));
        using (var recovered = await Recover(overlapping, written))
        {
            // The replacement goes on there, and the copy that the keys came from counts as stored.
            Assert.Equal(new TrustStore(_machine.Files).Next(Authority.Cluster), new TrustStore(recovered.Files).Next(Authority.Cluster));
            await using var session = await recovered.Connect();
            var copy = await Copy(session);
            Assert.Equal((overlapping.Contents, true), (copy.Contents, copy.IsStored));
        }

        await _c0.Ask(Verbs.Trust, new TrustOrder(Authority.Cluster, [successor.Certificate], null), Ct);
        var complete = await Copy(_c0);

        Assert.True(complete.HasNewIdentity);
        var refused = await Assert.ThrowsAsync<HostException>(() => Recover(complete, written));
        Assert.Contains($"have the identity {complete.Identity}, and not {written}", refused.Message, StringComparison.Ordinal);
        (await Recover(complete, complete.Identity)).Dispose();
        await StoreByHand();
        Assert.False((await Copy(_c0)).HasNewIdentity);
    }

    /// <summary>
    /// A worker has a certificate from the cluster's CA for its own key, and every Host shows the cross certificate of a successor.
    /// </summary>
    [Theory]
    [InlineData("a worker's certificate")]
    [InlineData("the certificate of the real successor")]
    [InlineData("its own certificate")]
    public async Task Foreign_CA_is_not_vouched_for_by(string voucher)
    {
        var written = (await StoreByHand()).Identity;
        using var foreign = CertificateAuthority.Create("prod kubernetes CA 2", DateTimeOffset.UtcNow, TimeSpan.FromDays(9));
        using var key = ECDsa.Create();
        key.ImportFromPem(foreign.ExportKeyPem());
        var request = new SigningRequest("w", Authority.Cluster, new CertificateProfile { CommonName = "prod kubernetes CA 2" }.Request(key));
        var cross = voucher switch
        {
            "a worker's certificate" => (await _c0.Ask(Verbs.Sign, [request], Ct))["w"],
            "its own certificate" => foreign.CertificatePem,
            _ => (await _c0.Ask(Verbs.PrepareAuthority, Authority.Cluster, Ct)).Cross,
        };
        _machine.Write(KeyPaths.ClusterAuthority, foreign.CertificatePem + "\n" + _machine.Files.Read(KeyPaths.ClusterAuthority));
        _machine.Write(KeyPaths.KeyOf(KeyPaths.ClusterAuthority), foreign.ExportKeyPem());
        _machine.Write(KeyPaths.CrossOf(Authority.Cluster), cross);
        var forged = await Copy(_c0);

        var refused = await Assert.ThrowsAsync<HostException>(() => Recover(forged, written));

        Assert.Contains($"and not {written}", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>A CA's certificate and key are two files, and a crash can fall between them.</summary>
    [Fact]
    public async Task Change_of_keys_that_was_interrupted_is_sealed_as_a_whole()
    {
        await StoreByHand();
        using var next = CertificateAuthority.Create("next", DateTimeOffset.UtcNow, TimeSpan.FromDays(9));
        var change = new Dictionary<string, string>
        {
            [KeyPaths.ClusterAuthority] = next.CertificatePem,
            [KeyPaths.KeyOf(KeyPaths.ClusterAuthority)] = next.ExportKeyPem(),
        };
        _machine.Write("/var/lib/daytwo/cluster-keys.json", JsonSerializer.Serialize(change, HostsJson.Default.DictionaryStringString));
        _machine.Write(KeyPaths.ClusterAuthority, next.CertificatePem);

        using var recovered = await Recover(await Copy(_c0), KeyIdentity.Of(next.CertificatePem));

        using var pair = X509Certificate2.CreateFromPem(
            recovered.Files.Read(KeyPaths.ClusterAuthority), recovered.Files.Read(KeyPaths.KeyOf(KeyPaths.ClusterAuthority)));
        Assert.Equal("CN=next", pair.Subject);
    }

    [Fact]
    public async Task Missing_key_is_named_and_nothing_is_sealed_without_it()
    {
        await StoreByHand();
        _machine.Files.Delete(KeyPaths.EncryptionConfiguration);

        var refused = await Assert.ThrowsAsync<HostException>(() => Copy(_c0));

        Assert.StartsWith("c0: /etc/kubernetes/encryption.yaml is missing", refused.Message, StringComparison.Ordinal);
    }

    public async ValueTask DisposeAsync()
    {
        await _c0.DisposeAsync();
        _machine.Dispose();
    }

    private static async Task<SealedCopy> Copy(HostSession session) => (await session.Ask(Verbs.CopyKeys, Nothing.Value, Ct)).Copy!;

    private Task<bool> SetRecoveryKey(string key) =>
        _c0.Ask(Verbs.SetRecoveryKey, new RecoveryKeyChoice("prod", RecoveryKey.PublicPart(key), DateTimeOffset.UnixEpoch), Ct);

    private async Task<SealedCopy> StoreByHand()
    {
        await SetRecoveryKey(_recoveryKey);
        var copy = await Copy(_c0);
        await _c0.Ask(Verbs.NoteStoredKeys, new CopyReceipt(copy.Contents, copy.Identity), Ct);
        return copy;
    }

    /// <returns>A new machine with the keys of the copy.</returns>
    private async Task<TestMachine> Recover(SealedCopy copy, string identity)
    {
        var machine = new TestMachine("c0");
        try
        {
            await using var session = await machine.Connect();
            var box = await session.Ask(Verbs.OpenBox, Nothing.Value, Ct);
            var keys = RecoveryKey.Reseal(_recoveryKey, KeyBackup.Parse(copy.Text).Keys, box);
            await session.Ask(Verbs.RecoverKeys, new KeyRecovery(keys, identity), Ct);
            return machine;
        }
        catch
        {
            machine.Dispose();
            throw;
        }
    }
}
