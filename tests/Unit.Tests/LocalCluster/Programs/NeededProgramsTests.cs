using System.Text.RegularExpressions;
using Daytwo.Downloads;
using Daytwo.LocalCluster;
using Daytwo.TestPrograms;

namespace Daytwo.Unit.Tests.LocalCluster.Programs;

public sealed class NeededProgramsTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    public static TheoryData<string> FromPath =>
    [
        .. NeededPrograms.All.Where(program => program.AnsweredBy is null && program.Oldest > NeededProgram.AnyVersion)
            .Select(program => program.Name),
    ];

    [Theory]
    [MemberData(nameof(FromPath))]
    public void Program_on_the_path_that_is_too_old_skips_its_tests_by_name(string name)
    {
        var (needed, file) = (NeededPrograms.Named(name, null), Path.Combine(_folder.Path, name));
        var catalog = new ProgramCatalog(null, Path.Combine(_folder.Path, "cache"), null);
        File.CreateSymbolicLink(file, Repository.Path("tests", "Unit.Tests", "LocalCluster", "Programs", "answering.sh"));

        File.WriteAllText(file + ".answer", "version 0.9.1");
        var old = needed.Find(catalog, _folder.Path);
        File.WriteAllText(file + ".answer", $"version {needed.Oldest}.0");

        Assert.Null(old.Found);
        Assert.Equal($"needs {name}: {file} is 0.9.1, and {needed.Oldest} or later is needed", needed.Absence(old));
        Assert.Equal(file, needed.Find(catalog, _folder.Path).Found?.Path);
    }

    /// <summary>The catalog would take any version that the demo accepts, and any at all of a tool.</summary>
    [Fact]
    public void No_test_looks_for_programs_past_the_table() => Assert.Equal(
        ["Programs.cs"],
        from file in Directory.EnumerateFiles(Repository.Path("tests"), "*.cs", SearchOption.AllDirectories)
        where Regex.IsMatch(File.ReadAllText(file), @"ProgramCatalog\.FromEnvironment|Programs\.Catalog\.Find\(")
        select Path.GetFileName(file));

    public void Dispose() => _folder.Dispose();
}
