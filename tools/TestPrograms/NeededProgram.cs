using Daytwo.Downloads;
using Daytwo.Releases;

namespace Daytwo.TestPrograms;

/// <summary>A real program that tests run.</summary>
/// <param name="Tier">The tier of <c>./test</c> for which it is fetched; null when its tests run only where it happens to be.</param>
/// <param name="Oldest">An older one on the <c>PATH</c> is passed over; null when none from the <c>PATH</c> will do.</param>
internal sealed record NeededProgram(string Name, string? Tier, Version? Oldest)
{
    /// <summary>As <see cref="Oldest"/>, for a program whose version is no number.</summary>
    public static Version AnyVersion { get; } = new(0, 0);

    /// <summary>The arguments that make it print its version; null for the usual ones.</summary>
    public string[]? Question { get; init; }

    /// <summary>Another program that is asked in its place.</summary>
    public string? AnsweredBy { get; init; }

    /// <summary>Another program on the <c>PATH</c> that does as well.</summary>
    public string? OtherName { get; init; }

    /// <summary>Where it can be downloaded; null when only distributions have it.</summary>
    public PublishedProgram? Published { get; init; }

    /// <summary>How tests name a release other than the default, such as <c>etcd-v3.5</c>.</summary>
    public string? Release { get; init; }

    /// <summary>Whether the official release comes before the <c>PATH</c>, as it does for the demo.</summary>
    public bool IsOfCluster => ProgramFamily.Of(Name) is not null;

    /// <summary>The copy in <c>DAYTWO_ASSETS</c> or the cache.</summary>
    public ProgramLookup Stored(ProgramCatalog catalog)
    {
        var chosen = Release is null ? catalog.LookUpToRun(Name) : new ProgramLookup(catalog.Find(Name, Release), []);
        return chosen.Or(() => new ProgramLookup(IsOfCluster && Release is null ? null : Downloaded(catalog), []));
    }

    public ProgramLookup Find(ProgramCatalog catalog, string? path)
    {
        if (Oldest is null)
        {
            return Stored(catalog);
        }

        var found = Stored(catalog).Or(() => ProgramLookup.OnPath(Name, path, Oldest, Ask));
        return OtherName is null ? found : found.Or(() => ProgramLookup.OnPath(OtherName, path, Oldest, Ask));
    }

    /// <summary>Why a test is skipped.</summary>
    public string Absence(ProgramLookup lookup) => $"needs {this}: "
        + (lookup.PassedOver.Count > 0 ? string.Join("; ", lookup.PassedOver) : "this machine does not have it");

    public override string ToString() => Release is null ? Name : $"{Name} of {Release}";

    private FoundProgram? Downloaded(ProgramCatalog catalog) => Published is null ? null : catalog.Find(Name, Published.Folder);

    private Version? Ask(FoundProgram copy)
    {
        if (Oldest == AnyVersion)
        {
            return AnyVersion;
        }

        return Question is null ? ProgramVersion.Ask(copy) : ProgramVersion.Ask(AnsweredBy ?? copy.Path, Question);
    }
}

/// <summary>The official release that tests use.</summary>
/// <param name="Folder">Where it goes in the cache.</param>
internal sealed record PublishedProgram(string Folder, OfficialRelease Release);
