namespace Daytwo.AgentApi.Restoring;

/// <summary>A snapshot that a machine took of its own data, and keeps for a restore.</summary>
/// <param name="Digest">Its SHA-256, in hexadecimal.</param>
/// <param name="Revision">The last one in it.</param>
public sealed record TakenSnapshot(long Size, string Digest, long Revision);

/// <summary>Asks for a part of a snapshot that a machine took of its own data.</summary>
/// <param name="Restore">The id of the restore that it was taken for.</param>
public sealed record SnapshotPart(string Restore, long Offset)
{
    /// <summary>How many bytes come at once, if there are as many.</summary>
    public const int Largest = 4 << 20;
}
