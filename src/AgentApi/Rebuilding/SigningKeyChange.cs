using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Daytwo.AgentApi.Rebuilding;

/// <summary>The word of a kit's owner that a machine signs with a new key, and that its earlier keys no longer count.</summary>
/// <remarks>The kit keeps it, and each copy with the new key carries it, for a second copy of the kit that lacks it.</remarks>
/// <param name="At">Of two changes, the later counts.</param>
/// <param name="MachineKey">The public part of the new key, in DER.</param>
/// <param name="Source">The <see cref="SealedFiles.Digest"/> of the copy that rebuilt the machine, which stays good; or empty.</param>
public sealed record SigningKeyChange(DateTimeOffset At, byte[] MachineKey, string Source)
{
    public byte[] Signature { get => field ?? []; init; }

    public SigningKeyChange SignedBy(ECDsa kitKey, string cluster, string machine) =>
        this with { Signature = kitKey.SignData(Statement(cluster, machine), HashAlgorithmName.SHA256) };

    public bool IsBy(ECDsa kitKey, string cluster, string machine) =>
        MachineKey is not null && kitKey.VerifyData(Statement(cluster, machine), Signature, HashAlgorithmName.SHA256);

    private byte[] Statement(string cluster, string machine) => Encoding.UTF8.GetBytes(string.Join(
        '\n',
        "daytwo machine key change 1",
        cluster,
        machine,
        At.UtcDateTime.ToString("O", CultureInfo.InvariantCulture),
        Convert.ToHexStringLower(MachineKey),
        Source));
}
