using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Upgrades;

/// <summary>The answer of one machine to whether later releases take its settings.</summary>
public sealed record TriedSettings
{
    /// <summary>The machine.</summary>
    [Required]
    public string Host { get => field ?? ""; init; }

    /// <summary>Hash of the releases and the machine's flags and boot ID. A change repeats the check.</summary>
    [Required]
    public string Fingerprint { get => field ?? ""; init; }

    /// <summary>When the machine answered.</summary>
    public DateTimeOffset? TriedAt { get; init; }

    /// <summary>Settings that the new releases refuse.</summary>
    public IReadOnlyList<UpgradeBlocker>? Findings { get; init; }

    /// <summary>Why the check did not run.</summary>
    public string? Error { get; init; }
}
