using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster;

namespace Daytwo.Cluster.Tests.Cli;

public sealed class ToolPackageTests(ControlPlane plane)
{
    private static readonly string Dotnet = Path.Combine(DaytwoProgram.DotnetFolder, "dotnet");

    [Fact]
    public async Task Program_installed_as_a_dotnet_tool_takes_a_backup()
    {
        Assert.SkipUnless(Directory.Exists(Path.Combine(DaytwoProgram.DotnetFolder, "sdk")), "needs the .NET SDK");
        using var scene = await BackupScene.OnFiles(plane, TestContext.Current.CancellationToken);
        using var folder = new ScratchFolder();
        var (packages, tools) = (Path.Combine(folder.Path, "packages"), Path.Combine(folder.Path, "tools"));
        // The program that was built with these tests: bin/CONFIGURATION/net11.0.
        var configuration = Path.GetFileName(Path.GetDirectoryName(AppContext.BaseDirectory.TrimEnd('/')))!;

        await Run(Dotnet, "pack", Repository.Path("src", "Cli"), "--no-build", "-c", configuration, "-o", packages, "-nodeReuse:false");
        await Run(Dotnet, "tool", "install", "daytwo", "--source", packages, "--tool-path", tools);
        var taken = await Run(Path.Combine(tools, "daytwo"), ["backup", "now", .. scene.Source, .. scene.Store, "-o", "json"]);

        Assert.Equal([(string)JsonNode.Parse(taken)!["id"]!], await scene.Listed());
        Assert.Single(Directory.GetFiles(packages));
    }

    private static async Task<string> Run(string program, params string[] words) =>
        (await DaytwoProgram.Run(program, new Dictionary<string, string> { ["DOTNET_ROOT"] = DaytwoProgram.DotnetFolder }, null, words))
            .Good();
}
