namespace Daytwo.Agent.Machines.Packages;

/// <summary>One list of packages, with what its release file says about it.</summary>
/// <param name="Fields">By apt's letters: o for the origin, a suite, n codename, l label and c component. The host's name is <c>site</c>.</param>
internal sealed record PackageSource(int Priority, IReadOnlyDictionary<string, string> Fields)
{
    /// <summary>apt lists dpkg's own database as a source of the installed versions.</summary>
    public bool IsDatabase => this["a"] == "now";

    public bool IsSecurity => $"{this["a"]} {this["n"]} {this["l"]}".Contains("security", StringComparison.OrdinalIgnoreCase);

    public string this[string field] => Fields.GetValueOrDefault(field, "");
}

/// <summary>A version of a package that apt knows.</summary>
/// <param name="IsPhased">Whether the distribution gives it only to some machines so far.</param>
internal sealed record OfferedVersion(string Version, int Priority, bool IsPhased, IReadOnlyList<PackageSource> Sources);

/// <summary>What <c>apt-cache policy</c> says about a package.</summary>
/// <param name="Versions">Newest first, down to the installed one.</param>
internal sealed record PackagePolicy(string Name, string Installed, string Candidate, IReadOnlyList<OfferedVersion> Versions)
{
    public IEnumerable<OfferedVersion> Newer => Versions.Where(offer => offer.Version != Installed);
}
