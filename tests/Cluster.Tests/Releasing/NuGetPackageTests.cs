using System.IO.Compression;
using System.Xml.Linq;

namespace Daytwo.Cluster.Tests.Releasing;

public sealed class NuGetPackageTests
{
    [Theory]
    [InlineData("Crds", new string[0])]
    [InlineData("Entities", new[] { "Daytwo.Crds", "KubernetesClient" })]
    public async Task Package_has_its_assembly_docs_and_dependencies_and_gets_a_checksum(string project, string[] dependencies)
    {
        Assert.SkipUnless(Directory.Exists(Path.Combine(DaytwoProgram.DotnetFolder, "sdk")), "needs the .NET SDK");
        using var release = new ReleaseFolder();
        var file = $"Daytwo.{project}.{ReleaseFolder.Version}.nupkg";
        var dotnet = Path.Combine(DaytwoProgram.DotnetFolder, "dotnet");
        // What was built with these tests: bin/CONFIGURATION/net11.0.
        var configuration = Path.GetFileName(Path.GetDirectoryName(AppContext.BaseDirectory.TrimEnd('/')))!;

        await release.Shell($"'{dotnet}' pack '{Repository.Path("src", project)}' --no-build -c {configuration} -o . -nodeReuse:false");
        var checksums = (await release.Run("checksums")).Good();

        await using var package = await ZipFile.OpenReadAsync(release[file]);
        Assert.Empty(
            new[] { $"lib/net11.0/Daytwo.{project}.dll", $"lib/net11.0/Daytwo.{project}.xml", "README.md" }
                .Except(package.Entries.Select(entry => entry.FullName)));
        await using var manifest = await package.GetEntry($"Daytwo.{project}.nuspec")!.OpenAsync();
        var listed = XDocument.Load(manifest).Descendants().Where(element => element.Name.LocalName == "dependency");
        Assert.Equal(dependencies, listed.Select(dependency => dependency.Attribute("id")!.Value));
        Assert.Contains(file, checksums, StringComparison.Ordinal);
    }
}
