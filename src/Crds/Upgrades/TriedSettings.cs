using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Upgrades;

/// <summary>The answer of one machine to whether later releases take its settings.</summary>
public sealed record TriedSettings
{
    /// <summary>The machine.</summary>
    [Required]
    public string Host { get => field ?? ""; init; }

    /// <summary>Stands for the releases, and the flags and boot of the machine. It is asked again when that changes.</summary>
    [Required]
    public string Fingerprint { get => field ?? ""; init; }

    /// <summary>When it answered.</summary>
    public DateTimeOffset? TriedAt { get; init; }

    /// <summary>What the programs refuse.</summary>
    public IReadOnlyList<UpgradeBlocker>? Findings { get; init; }

    /// <summary>Why nothing was tried, as with an older agent. Only Daytwo's own list of removed settings counts then.</summary>
    public string? Error { get; init; }
}
