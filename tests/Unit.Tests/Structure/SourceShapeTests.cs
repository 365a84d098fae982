using System.Text.RegularExpressions;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>Habits that a compiler does not check.</summary>
public sealed partial class SourceShapeTests
{
    /// <summary>As .editorconfig has it for editors, which do not enforce it.</summary>
    private const int LineLength = 140;

    private static IEnumerable<string> Sources => Source.FilesIn("src");

    [Fact]
    public void Source_file_over_four_hundred_lines_does_not_exist() =>
        Assert.Empty(Sources.Where(f => File.ReadLines(f).Count() > 400).Select(f => Path.GetRelativePath(Source.Root, f)));

    [Fact]
    public void Line_over_the_limit_holds_a_text_that_is_not_split() =>
        Assert.Empty(
            new[] { "src", "tests", "benchmarks", "tools" }
                .SelectMany(Source.FilesIn)
                .SelectMany(f => LongLines(File.ReadAllLines(f)).Select(line => $"{Path.GetRelativePath(Source.Root, f)}:{line}")));

    [Fact]
    public void Namespace_follows_the_folder() =>
        Assert.Empty(Sources.Where(f => !HasFittingNamespace(f)).Select(f => Path.GetRelativePath(Source.Root, f)));

    [Fact]
    public void Catch_block_that_swallows_everything_does_not_exist() =>
        Assert.Empty(Sources.Where(f => Swallowed().IsMatch(File.ReadAllText(f))).Select(f => Path.GetRelativePath(Source.Root, f)));

    [Fact]
    public void Readme_of_a_project_names_all_its_folders() =>
        Assert.Empty(
            from folder in Source.Projects.Values
            let readme = File.ReadAllText(Path.Combine(folder, "README.md"))
            from part in FoldersIn(folder).Select(Path.GetFileName)
            where !Regex.IsMatch(readme, $"`{part}[`/]")
            select $"{Path.GetRelativePath(Source.Root, folder)}/README.md lacks {part}");

    private static IEnumerable<int> LongLines(string[] lines)
    {
        var inRawText = false;
        for (var i = 0; i < lines.Length; i++)
        {
            if (lines[i].Length > LineLength && !inRawText && !lines[i].Contains('"', StringComparison.Ordinal))
            {
                yield return i + 1;
            }

            inRawText ^= lines[i].Split("\"\"\"").Length % 2 == 0;
        }
    }

    private static bool HasFittingNamespace(string file)
    {
        var text = File.ReadAllText(file);
        if (!text.Split('\n').Any(line => line.StartsWith("namespace ", StringComparison.Ordinal)))
        {
            return Path.GetFileName(file) == "Program.cs" || text.Contains("[assembly:", StringComparison.Ordinal);
        }

        // A public type keeps the namespace that it was released in, wherever its file moves.
        return Allowed(file).Any(name => text.Contains($"namespace Daytwo.{name};", StringComparison.Ordinal))
            || text.Contains("\npublic ", StringComparison.Ordinal);
    }

    /// <summary>In Hosts a namespace is a topic, which spans the layers: it is named after a folder in any of them.</summary>
    private static IEnumerable<string> Allowed(string file) => Expected(file).Split('.') switch
    {
        ["Hosts", _] => ["Hosts"],
        ["Hosts", _, _] => FoldersIn(Source.Projects["Hosts"]).SelectMany(FoldersIn).Select(topic => "Hosts." + Path.GetFileName(topic)),
        _ => [Expected(file)],
    };

    private static IEnumerable<string> FoldersIn(string folder) =>
        Directory.GetDirectories(folder).Where(part => Path.GetFileName(part) is not ("bin" or "obj"));

    /// <summary>The project's name, and folders in it. Which folder the project is in does not matter.</summary>
    private static string Expected(string file)
    {
        var project = Source.Projects.Values.Single(folder => file.StartsWith(folder + "/", StringComparison.Ordinal));
        return Path.GetRelativePath(Path.GetDirectoryName(project)!, Path.GetDirectoryName(file)!).Replace('/', '.');
    }

    [GeneratedRegex(@"catch\s*(\(Exception\))?\s*\{\s*\}")]
    private static partial Regex Swallowed();
}
