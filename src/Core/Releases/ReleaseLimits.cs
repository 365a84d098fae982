namespace Daytwo.Releases;

/// <summary>How large the files of a release may be. They are written to disk before their checksum can be compared.</summary>
public static class ReleaseLimits
{
    public const int MaxChecksumsBytes = 1 << 20;

    /// <summary>Of a program, and of an archive.</summary>
    public const int MaxProgramBytes = 512 << 20;

    public const string Remedy = "no official release has such a file, so check the mirror, and any proxy before it";
}
