using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>Keeps a copy of the cluster's keys, sealed for the recovery key, and seals a new one whenever they have changed.</summary>
/// <remarks>Guarantee: the recovery key is set over ssh only, so no object in the API decides who can open a copy.</remarks>
internal sealed class SealedCopies(MachineFiles files, TimeProvider time)
{
    public const string RecoveryKeyPath = MachineFiles.Own + "recovery-key.json";
    public const string ReceiptPath = MachineFiles.Own + "stored-keys.json";

    /// <summary>Each sealing gives other bytes. If the copy were not kept, the operator would store one after each report.</summary>
    private const string CopyPath = MachineFiles.Own + "sealed-keys.json";

    private readonly ClusterKeys _keys = new(files, time);

    /// <returns>Whether it has replaced another recovery key.</returns>
    public bool SetRecoveryKey(RecoveryKeyChoice choice)
    {
        _ = _keys.Identity() ?? throw new HostException("this machine has no keys of a cluster");
        var before = Choice();
        files.Write(RecoveryKeyPath, JsonSerializer.Serialize(choice, HostsJson.Default.RecoveryKeyChoice), MachineFiles.Private);
        return before is not null && before.PublicKey != choice.PublicKey;
    }

    /// <summary>The copy of the keys as they are now; null when no recovery key is set.</summary>
    public SealedCopy? Current()
    {
        if (Choice() is not { } choice)
        {
            return null;
        }

        var keys = _keys.ReadAll();
        var contents = Contents(keys, choice);
        var identities = KeyIdentity.AcceptedFor(keys);
        var receipt = files.Read(ReceiptPath) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.CopyReceipt) : null;
        return new SealedCopy(Seal(keys, choice), contents, identities[0], choice.SetAt)
        {
            IsStored = receipt?.Contents == contents,
            HasNewIdentity = receipt is not null && !identities.Contains(receipt.Identity),
        };
    }

    public void NoteStored(CopyReceipt receipt) =>
        files.Write(ReceiptPath, JsonSerializer.Serialize(receipt, HostsJson.Default.CopyReceipt), MachineFiles.Private);

    /// <summary>Keys that came from a stored copy are stored.</summary>
    /// <param name="identity">The one that their owner has named; null when none was.</param>
    public void NoteRecovered(string? identity)
    {
        if (Current() is { } copy)
        {
            NoteStored(new CopyReceipt(copy.Contents, identity ?? copy.Identity));
        }
    }

    private RecoveryKeyChoice? Choice() =>
        files.Read(RecoveryKeyPath) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.RecoveryKeyChoice) : null;

    private string Seal(Dictionary<string, string> keys, RecoveryKeyChoice choice)
    {
        var source = Digest(keys.Where(file => file.Key != ReceiptPath));
        if (files.Read(CopyPath) is { } text
            && JsonSerializer.Deserialize(text, HostsJson.Default.KeptCopy) is { } kept
            && kept.Source == source)
        {
            return kept.Text;
        }

        var now = time.GetUtcNow();
        var backup = new KeyBackup
        {
            Cluster = choice.Cluster,
            CreatedAt = now,
            Identity = ClusterKeys.Digest(keys[KeyPaths.ServiceAccountKey]),
            RecoveryKey = RecoveryKey.Fingerprint(choice.PublicKey),
            Keys = ClusterKeys.Seal(OpenedCopy.Dated(keys, now), RecoveryKey.Address(choice.PublicKey)),
        };
        var made = new KeptCopy(source, backup.ToJson());
        files.Write(CopyPath, JsonSerializer.Serialize(made, HostsJson.Default.KeptCopy), MachineFiles.Private);
        return made.Text;
    }

    /// <summary>Leaves out the files that differ between machines with the same keys.</summary>
    private static string Contents(Dictionary<string, string> keys, RecoveryKeyChoice choice) => Digest(keys
        .Where(file => ClusterKeys.Paths.Contains(file.Key) || ClusterKeys.SuccessorPaths.Contains(file.Key))
        .Append(KeyValuePair.Create(RecoveryKeyPath, choice.PublicKey)));

    private static string Digest(IEnumerable<KeyValuePair<string, string>> texts) => Convert.ToHexStringLower(SHA256.HashData(
        JsonSerializer.SerializeToUtf8Bytes(
            texts.OrderBy(file => file.Key, StringComparer.Ordinal).SelectMany(file => new[] { file.Key, file.Value }).ToArray(),
            HostsJson.Default.StringArray)));
}
