using Daytwo.Downloads;

namespace Daytwo.Bench.Compare;

/// <summary>What comparisons run with.</summary>
/// <param name="Programs">Where real programs are found.</param>
/// <param name="Daytwo">The published program.</param>
/// <param name="Bench">The published benchmark program, with the bench controller in it.</param>
/// <param name="Runs">How many runs of each side.</param>
/// <param name="Say">Shows a person what is going on.</param>
internal sealed record Setting(ProgramCatalog Programs, string Daytwo, string Bench, int Runs, Action<string> Say)
{
    /// <summary>Finds a program. What <c>./bench</c> built, such as the twin, lies beside this one and comes first.</summary>
    public FoundProgram Require(string name)
    {
        var built = Path.Combine(Path.GetDirectoryName(Bench)!, name);
        return File.Exists(built)
            ? new FoundProgram(name, built, ProgramOrigin.Cache)
            : Programs.Find(name)
                ?? throw new FileNotFoundException($"the comparison needs {name}; put it into a folder and name that in DAYTWO_ASSETS");
    }
}
