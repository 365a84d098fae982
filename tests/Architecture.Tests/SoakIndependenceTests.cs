using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace Daytwo.Architecture.Tests;

/// <summary>The checker of the soak test shares no code with Daytwo: a mistake that both had would go unseen.</summary>
public sealed class SoakIndependenceTests
{
    private static readonly string Soak = Source.Folder("tests/Soak");

    [Fact]
    public void Soak_takes_nothing_but_packages_and_its_own_files()
    {
        var project = XDocument.Load(Path.Combine(Soak, "Soak.csproj"));

        Assert.Equal(["PackageReference", "InternalsVisibleTo"], project.Descendants("ItemGroup").Elements().Select(Name).Distinct());
        Assert.Equal(["PropertyGroup", "ItemGroup"], project.Root!.Elements().Select(Name).Distinct());
        Assert.DoesNotContain(new DirectoryInfo(Soak).EnumerateFileSystemInfos("*", SearchOption.AllDirectories), IsLink);

        static string Name(XElement element) => element.Name.LocalName;
        static bool IsLink(FileSystemInfo entry) => entry.LinkTarget is not null;
    }

    /// <summary>The lock file also shows what settings for all projects have added.</summary>
    [Fact]
    public void Soak_is_restored_with_independent_clients_and_no_project()
    {
        var restored = JsonNode.Parse(File.ReadAllText(Path.Combine(Soak, "packages.lock.json")))!["dependencies"]!["net11.0"]!.AsObject();

        Assert.DoesNotContain(restored, entry => (string?)entry.Value!["type"] == "Project");
        Assert.All(["KubernetesClient", "dotnet-etcd", "BouncyCastle.Cryptography"], name => Assert.True(restored.ContainsKey(name), name));
    }
}
