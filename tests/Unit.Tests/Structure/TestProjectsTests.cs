using System.Xml.Linq;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>What several test projects need is in tests/Support, and is compiled once.</summary>
public sealed class TestProjectsTests
{
    [Fact]
    public void No_test_project_links_a_source_file()
    {
        var projects = Directory.GetDirectories(Source.Folder("tests")).SelectMany(folder => Directory.GetFiles(folder, "*.csproj"));

        Assert.Empty(
            from file in projects.Append(Path.Combine(Source.Root, "eng/Tests.targets"))
            from linked in Included(file, "Compile")
            select $"{Path.GetFileName(file)} links {linked}: move it to tests/Support");
    }

    [Fact]
    public void Support_does_not_make_every_test_build_the_programs() =>
        Assert.DoesNotContain(
            Included(Path.Combine(Source.Root, "tests/Support/Support.csproj"), "ProjectReference"),
            project => Path.GetFileNameWithoutExtension(project) is "Agent" or "Cli" or "Operator" or "Webhooks");

    private static IEnumerable<string> Included(string file, string item) =>
        XDocument.Load(file).Descendants(item).Attributes("Include").Select(attribute => attribute.Value);
}
