using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Hosts;

/// <summary>The units, configuration and keys of an adopted machine, sealed for the recovery key of its kit.</summary>
public sealed record HostSealedFiles
{
    /// <summary>The copy, as it is stored. Only the kit opens it.</summary>
    [Length(0, HostKeyCopy.MaxLength)]
    public string? Sealed { get; init; }

    /// <summary>When the copy was made, by the machine's clock.</summary>
    public DateTimeOffset? SealedAt { get; init => field = Reported.Date(value); }

    /// <summary>Whether all services of the machine have worked with these files.</summary>
    public bool? HasRun { get; init; }

    /// <summary>The store that the kit names, as s3://BUCKET/PREFIX.</summary>
    [Length(0, HostKeyCopy.MaxProblemLength)]
    public string? KitStore { get; init; }

    /// <summary>Names the backup key that the kit has, as an EtcdSnapshot's encryptionKeyID does.</summary>
    [Length(0, 64)]
    public string? KitKeyID { get; init; }

    /// <summary>What the copy lacks, such as files above 128 KiB.</summary>
    [Length(0, HostKeyCopy.MaxProblemLength)]
    public string? LeftOut { get; init; }

    /// <summary>What of that was not left out yet at the last 'daytwo backup setup'.</summary>
    [Length(0, HostKeyCopy.MaxProblemLength)]
    public string? NewlyLeftOut { get; init; }

    /// <summary>True while the machine is half rebuilt from such a copy, and no command is at work there.</summary>
    public bool? RebuildUnfinished { get; init; }

    /// <summary>Why the machine has no copy of its files.</summary>
    [Length(0, HostKeyCopy.MaxProblemLength)]
    public string? Problem { get; init; }
}
