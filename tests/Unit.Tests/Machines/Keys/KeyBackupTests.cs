using System.Security.Cryptography;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.Keys;

public sealed class KeyBackupTests : IDisposable
{
    private readonly TestMachine _lost = new("c0");
    private readonly TestMachine _new = new("c0");

    [Fact]
    public async Task New_controller_gets_the_keys_of_a_lost_one_from_their_backup_alone()
    {
        var recoveryKey = RecoveryKey.Create();
        await using var lost = await _lost.Connect();
        var identity = await lost.Ask(Verbs.CreateKeys, "prod", CancellationToken.None);
        var written = new KeyBackup
        {
            Cluster = "prod",
            CreatedAt = DateTimeOffset.UnixEpoch,
            Identity = identity.Digest,
            RecoveryKey = RecoveryKey.Fingerprint(recoveryKey),
            // The public part is all that a backup needs.
            Keys = await lost.Ask(Verbs.SealKeys, RecoveryKey.Address(RecoveryKey.PublicPart(recoveryKey)), CancellationToken.None),
        }.ToJson();

        var received = await Install(KeyBackup.Parse(written), recoveryKey);

        Assert.Equal(identity.Digest, received.Digest);
        Assert.Equal(_lost.Tree("/etc/kubernetes"), _new.Tree("/etc/kubernetes"));
        Assert.DoesNotContain("PRIVATE KEY", written, StringComparison.Ordinal);
    }

    /// <summary>The files were made by another program, as docs/reference/keys.md describes them, and stay readable for ever.</summary>
    [Fact]
    public async Task Backup_of_the_first_format_can_be_opened()
    {
        var backup = KeyBackup.Parse(Recorded("keys.json"));

        var received = await Install(backup, Recorded("recovery.pem"));

        Assert.Equal(("prod", backup.Identity), (backup.Cluster, received.Digest));
        Assert.Equal(backup.RecoveryKey, RecoveryKey.Fingerprint(Recorded("recovery.pem")));
        Assert.Equal("kind: EncryptionConfiguration\n", _new.Files.Read(KeyPaths.EncryptionConfiguration));
    }

    /// <summary>
    /// Whoever has the public part of the recovery key can seal keys of his own, and name the cluster's identity beside them.
    /// </summary>
    [Fact]
    public async Task Keys_that_somebody_else_sealed_are_refused()
    {
        var recoveryKey = RecoveryKey.Create();
        await using var cluster = await _lost.Connect();
        using var elsewhere = new TestMachine("c0");
        await using var forger = await elsewhere.Connect();
        var identity = KeyIdentity.Of((await cluster.Ask(Verbs.CreateKeys, "prod", CancellationToken.None)).Authorities[Authority.Cluster]);
        await forger.Ask(Verbs.CreateKeys, "prod", CancellationToken.None);
        // The certificate is no secret either, but without its key it is worth nothing.
        var address = RecoveryKey.Address(RecoveryKey.PublicPart(recoveryKey));
        var other = await forger.Ask(Verbs.SealKeys, address, CancellationToken.None);
        elsewhere.Write(KeyPaths.ClusterAuthority, _lost.Files.Read(KeyPaths.ClusterAuthority)!);
        var mixed = await forger.Ask(Verbs.SealKeys, address, CancellationToken.None);

        var refused = await Assert.ThrowsAsync<HostException>(() => Recover(other, recoveryKey, identity));
        await Assert.ThrowsAsync<HostException>(() => Recover(mixed, recoveryKey, identity));

        Assert.Contains($"and not {identity}: they are from another cluster", refused.Message, StringComparison.Ordinal);
        Assert.Empty(_new.Tree("/etc/kubernetes"));
        await Recover(await cluster.Ask(Verbs.SealKeys, address, CancellationToken.None), recoveryKey, identity);
    }

    /// <summary>Stored by daytwo 0.1.0, which printed no identity. It can be had from a kubeconfig.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Keys_stored_before_there_were_identities_can_be_installed(bool isKnown)
    {
        var backup = KeyBackup.Parse(Recorded("stored-by-0.1.0.json"));
        var identity = KeyIdentity.OfEach(Recorded("stored-by-0.1.0.crt")).Single();

        var received = await Recover(backup.Keys, Recorded("recovery.pem"), isKnown ? identity : null);

        Assert.Equal(backup.Identity, received.Digest);
        Assert.Equal(identity, KeyIdentity.Of(received.Authorities[Authority.Cluster]));
    }

    [Fact]
    public void Wrong_files_are_refused_with_the_cause()
    {
        var (backup, key) = (Recorded("keys.json"), Recorded("recovery.pem"));
        using var larger = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP384);
        var machine = RecoveryKey.Address(key);

        Assert.StartsWith("not a key backup", Refused(() => KeyBackup.Parse(key)), StringComparison.Ordinal);
        Assert.StartsWith("not a key backup", Refused(() => KeyBackup.Parse("{}")), StringComparison.Ordinal);
        Assert.StartsWith(
            "these keys were stored by a later version of daytwo (format 2",
            Refused(() => KeyBackup.Parse(backup.Replace("\"formatVersion\": 1", "\"formatVersion\": 2", StringComparison.Ordinal))),
            StringComparison.Ordinal);
        Assert.StartsWith("not a recovery key: it must be", Refused(() => RecoveryKey.Address(backup)), StringComparison.Ordinal);
        Assert.StartsWith("not a recovery key: it must use the curve", Refused(() => RecoveryKey.Address(larger.ExportPkcs8PrivateKeyPem())), StringComparison.Ordinal);
        Assert.All(
            [RecoveryKey.Create(), RecoveryKey.PublicPart(key)],
            other => Assert.StartsWith(
                "the recovery key does not open these keys", Refused(() => RecoveryKey.Reseal(other, KeyBackup.Parse(backup).Keys, machine)), StringComparison.Ordinal));

        static string Refused(Func<object> work) => Assert.Throws<FormatException>(work).Message;
    }

    public void Dispose()
    {
        _lost.Dispose();
        _new.Dispose();
    }

    private static string Recorded(string name) => File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Machines", "Keys", "testdata", name));

    private async Task<ClusterIdentity> Recover(SealedKeys keys, string recoveryKey, string? identity)
    {
        await using var machine = await _new.Connect();
        var box = await machine.Ask(Verbs.OpenBox, Nothing.Value, CancellationToken.None);
        var order = new KeyRecovery(RecoveryKey.Reseal(recoveryKey, keys, box), identity);
        return await machine.Ask(Verbs.RecoverKeys, order, CancellationToken.None);
    }

    private async Task<ClusterIdentity> Install(KeyBackup backup, string recoveryKey)
    {
        await using var machine = await _new.Connect();
        var box = await machine.Ask(Verbs.OpenBox, Nothing.Value, CancellationToken.None);
        return await machine.Ask(Verbs.InstallKeys, RecoveryKey.Reseal(recoveryKey, backup.Keys, box), CancellationToken.None);
    }
}
