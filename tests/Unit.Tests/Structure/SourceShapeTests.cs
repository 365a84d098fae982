using System.Text.RegularExpressions;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>Habits that a compiler does not check.</summary>
public sealed partial class SourceShapeTests
{
    /// <summary>As .editorconfig has it for editors, which do not enforce it.</summary>
    private const int LineLength = 140;

    /// <summary>The projects whose root namespace is <c>Daytwo</c>.</summary>
    private static readonly string[] Groups = ["Backups", "Clusters", "Core", "Local", "Policies"];

    private static IEnumerable<string> Sources => Source.FilesIn("src");

    [Fact]
    public void Source_file_over_four_hundred_lines_does_not_exist() =>
        Assert.Empty(Sources.Where(f => File.ReadLines(f).Count() > 400).Select(f => Path.GetRelativePath(Repository.Root, f)));

    [Fact]
    public void Line_over_the_limit_holds_a_text_that_is_not_split() =>
        Assert.Empty(
            new[] { "src", "tests", "benchmarks", "tools" }
                .SelectMany(Source.FilesIn)
                .SelectMany(f => LongLines(File.ReadAllLines(f)).Select(line => $"{Path.GetRelativePath(Repository.Root, f)}:{line}")));

    [Fact]
    public void Namespace_follows_the_folder() =>
        Assert.Empty(Sources.Where(f => !HasFittingNamespace(f)).Select(f => Path.GetRelativePath(Repository.Root, f)));

    [Fact]
    public void Catch_block_that_swallows_everything_does_not_exist() =>
        Assert.Empty(Sources.Where(f => Swallowed().IsMatch(File.ReadAllText(f))).Select(f => Path.GetRelativePath(Repository.Root, f)));

    [Fact]
    public void Readme_of_a_project_names_all_its_folders() =>
        Assert.Empty(
            from folder in Source.Projects.Values
            let readme = File.ReadAllText(Path.Combine(folder, "README.md"))
            from part in FoldersIn(folder).Select(Path.GetFileName)
            where !Regex.IsMatch(readme, $"`{part}[`/]")
            select $"{Path.GetRelativePath(Repository.Root, folder)}/README.md lacks {part}");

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
            return Path.GetFileName(file) == "Program.cs";
        }

        // Users' programs name what the custom resources expose, so that keeps its namespace.
        var folder = Path.GetRelativePath(Source.Folder("src"), Path.GetDirectoryName(file)!).Replace("Crds/Kubernetes", "Kubernetes");
        var names = folder.Split('/').Skip(Groups.Contains(folder.Split('/')[0]) ? 1 : 0);
        return text.Contains($"namespace Daytwo.{string.Join('.', names)};", StringComparison.Ordinal);
    }

    private static IEnumerable<string> FoldersIn(string folder) =>
        Directory.GetDirectories(folder).Where(part => Path.GetFileName(part) is not ("bin" or "obj"));

    [GeneratedRegex(@"catch\s*(\(Exception\))?\s*\{\s*\}")]
    private static partial Regex Swallowed();
}
