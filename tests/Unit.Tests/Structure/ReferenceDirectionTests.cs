using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>References point down the layers only.</summary>
public sealed partial class ReferenceDirectionTests
{
    /// <summary>The table in docs/internals/architecture.md, from the top.</summary>
    private static readonly string[][] Layers =
    [
        .. File.ReadLines(Path.Combine(Source.Folder("docs"), "internals/architecture.md"))
            .SkipWhile(line => !line.StartsWith("| layer |", StringComparison.Ordinal))
            .Skip(2)
            .TakeWhile(line => line.StartsWith('|'))
            .Select(row => Name().Matches(row.Split('|')[2]).Select(name => name.Value).ToArray()),
    ];

    public static TheoryData<string> Projects => [.. Source.Projects.Keys];

    [Theory]
    [MemberData(nameof(Projects))]
    public void Project_in_src_refers_to_lower_layers_only(string project)
    {
        var own = LayerOf(project);
        foreach (var reference in References(project))
        {
            Assert.True(LayerOf(reference) > own, $"{project} refers to {reference}, which is not in a lower layer");
        }
    }

    [Theory]
    [InlineData("Kubernetes")]
    [InlineData("Cel")]
    [InlineData("Etcd")]
    [InlineData("Storage")]
    [InlineData("Cloud")]
    public void Protocol_project_refers_to_nothing_but_the_basics(string project) =>
        Assert.Empty(References(project).Except(["Aws", "Pki", "Platforms", "Protobuf", "Streams", "Waiting"]));

    private static int LayerOf(string project)
    {
        var layer = Array.FindIndex(Layers, l => l.Contains(project));
        Assert.True(layer >= 0, $"{project} is in no layer: say in docs/internals/architecture.md where it belongs");
        return layer;
    }

    private static IEnumerable<string> References(string project) =>
        XDocument.Load(Path.Combine(Source.Projects[project], project + ".csproj"))
            .Descendants("ProjectReference")
            .Select(r => Path.GetFileNameWithoutExtension(r.Attribute("Include")!.Value.Replace('\\', '/')));

    [GeneratedRegex(@"(?<=`)\w+(?=`)")]
    private static partial Regex Name();
}
