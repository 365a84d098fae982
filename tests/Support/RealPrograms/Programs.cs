using System.Collections.Concurrent;
using Daytwo.Downloads;
using Daytwo.TestPrograms;

namespace Daytwo.Tests.Support.RealPrograms;

/// <summary>The real programs of this machine. A test that needs one that is missing or too old is skipped, and says so.</summary>
internal static class Programs
{
    private static readonly ConcurrentDictionary<(string Name, string? Release), ProgramLookup> Known = new();

    public static ProgramCatalog Catalog { get; } = ProgramCatalog.FromEnvironment();

    /// <param name="release">The folder of a release other than the default, such as <c>v1.35.4</c> or <c>etcd-v3.5</c>.</param>
    public static FoundProgram Require(string name, string? release = null)
    {
        var lookup = LookUp(name, release);
        Assert.SkipWhen(lookup.Found is null, NeededPrograms.Named(name, release).Absence(lookup));
        return lookup.Found;
    }

    /// <summary>For fixtures, which cannot skip.</summary>
    public static FoundProgram? Find(string name, string? release = null) => LookUp(name, release).Found;

    /// <summary>An S3 server that keeps objects as files, so that tests can damage them.</summary>
    public static FoundProgram RequireS3() => Require("versitygw");

    private static ProgramLookup LookUp(string name, string? release) => Known.GetOrAdd(
        (name, release), _ => NeededPrograms.Named(name, release).Find(Catalog, Environment.GetEnvironmentVariable("PATH")));
}
