using System.Text.Json.Serialization;

namespace Daytwo.Kubernetes.Discovery;

/// <summary>The apiserver's version.</summary>
/// <param name="GitVersion">Such as <c>v1.36.3</c>.</param>
public sealed record ServerVersion(string? Major, string? Minor, string? GitVersion)
{
    /// <summary>The minor release that it behaves as, which <c>--emulated-version</c> lowers. Absent before v1.33.</summary>
    public string? EmulationMinor { get; init; }

    /// <summary>Such as <c>1.36</c>; null unless it behaves as another release than its own.</summary>
    [JsonIgnore]
    public string? Emulated => EmulationMinor is [_, ..] && EmulationMinor != Minor?.TrimEnd('+') ? $"{Major}.{EmulationMinor}" : null;
}
