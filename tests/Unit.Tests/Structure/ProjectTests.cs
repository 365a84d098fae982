using System.Xml.Linq;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>What the projects of the product may know of each other.</summary>
public sealed class ProjectTests
{
    [Fact]
    public void Custom_resources_need_nothing_else() =>
        Assert.Empty(Included("Crds", "ProjectReference").Concat(Included("Crds", "PackageReference")));

    [Fact]
    public void Classes_for_KubernetesClient_are_no_part_of_the_program()
    {
        Assert.Equal(["Crds", "KubernetesClient"], References("Entities").Concat(Included("Entities", "PackageReference")));
        Assert.DoesNotContain("Entities", Source.Projects.Keys.SelectMany(References));
    }

    [Theory]
    [InlineData("Operator", "Agent"), InlineData("Operator", "Local"), InlineData("Agent", "Local"), InlineData("Webhooks", "Local")]
    public void What_runs_in_a_cluster_cannot_use(string project, string forbidden)
    {
        Assert.Contains("Crds", References(project));
        Assert.DoesNotContain(forbidden, References(project));
    }

    [Fact]
    public void No_project_sees_the_internals_of_another() =>
        Assert.DoesNotContain(
            Source.Projects.Keys.SelectMany(project => Included(project, "InternalsVisibleTo")),
            friend => friend.StartsWith("daytwo", StringComparison.OrdinalIgnoreCase));

    [Fact]
    public void Public_type_is_used_by_another_project() =>
        Findings.AssertNone(
            "Make these internal", Code.Product.NeedlesslyPublic(file => file.Split('/')[1], promised: ["Crds", "Entities"]));

    [Fact]
    public void Needlessly_public_type_is_found()
    {
        const string Library =
            """
            public class Named { public System.Collections.Generic.List<Shown[]> Get() => []; internal Hidden Keep() => new(); }
            public class Shown;
            public class Hidden;
            public static class Extensions { public static int Twice(this int n) => 2 * n; }
            public class Unused;
            """;
        var code = new Code(("a", Library), ("b", "class User : Named { int _n = 1.Twice(); }"), ("c", "public class Promised;"));

        Assert.Equal(["Hidden", "Unused"], code.NeedlesslyPublic(file => file, promised: ["c"]).Order(StringComparer.Ordinal));
    }

    private static IEnumerable<string> References(string project) => Included(project, "ProjectReference")
        .Select(path => Path.GetFileNameWithoutExtension(path))
        .SelectMany(reference => References(reference).Append(reference));

    private static IEnumerable<string> Included(string project, string item) => XDocument
        .Load(Path.Combine(Source.Projects[project], project + ".csproj"))
        .Descendants(item).Attributes("Include").Select(attribute => attribute.Value);
}
