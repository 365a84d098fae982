namespace Daytwo.AgentApi.Packages;

/// <param name="Agreed">The versions that other machines get, by system and package.</param>
public sealed record UpdateSearch(bool OnlySecurity, IReadOnlyDictionary<string, string> Agreed);

/// <param name="Packages">The versions that the machine would install, by system and package.</param>
/// <param name="IsOutdated">Whether there are any, or old kernels, or dpkg has unfinished work.</param>
public sealed record FoundUpdates(IReadOnlyDictionary<string, string> Packages, bool IsOutdated, string? Note);

/// <param name="Refusal">Why nothing was changed; null when the machine has all versions now.</param>
public sealed record InstalledUpdates(string? Refusal, string? Note)
{
    /// <summary>Whether the refusal means that the machine's check no longer holds.</summary>
    public bool NeedsCheck { get; init; }
}

/// <param name="ApiService">Null where no pod is tried.</param>
public sealed record TestOrder(string? ApiService, bool Dns);

/// <param name="From">The oldest release that counts, such as <c>v1.36.3</c>.</param>
public sealed record PatchSearch(string From, TimeSpan MinAge);
