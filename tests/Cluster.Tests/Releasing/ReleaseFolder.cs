using Daytwo.Cli.Version;
using Daytwo.LocalCluster;

namespace Daytwo.Cluster.Tests.Releasing;

/// <summary>Runs steps of the script that the release workflow runs, with the published binary of these tests.</summary>
internal sealed class ReleaseFolder : IDisposable
{
    private readonly ScratchFolder _folder = new();
    private readonly ScratchFolder _tools = new();

    // Compressing the package would take longer than all other steps together.
    private readonly Dictionary<string, string> _variables = new() { ["DPKG_DEB_COMPRESSOR_TYPE"] = "none" };

    public static string Version => VersionInfo.Current.Version;

    public string this[string file] => Path.Combine(_folder.Path, file);

    public static void RequirePublished() =>
        Assert.SkipWhen(Environment.GetEnvironmentVariable("DAYTWO_PROGRAM") is null, "needs the published binary (DAYTWO_PROGRAM)");

    /// <summary>Puts the tools first on the PATH, where older ones may be, or skips the test.</summary>
    public void Require(params string[] tools)
    {
        foreach (var tool in tools)
        {
            File.CreateSymbolicLink(Path.Combine(_tools.Path, tool), Programs.Require(tool).Path);
        }

        _variables["PATH"] = $"{_tools.Path}:{Environment.GetEnvironmentVariable("PATH")}";
    }

    public Task<ProcessResult> Run(string steps, params string[] options) => DaytwoProgram.Run(
        Repository.Path("eng", "release.sh"), _variables, null, ["--binary", DaytwoProgram.Executable, "--steps", steps, .. options, this[""]]);

    /// <returns>What the commands print in this folder. They must succeed.</returns>
    public async Task<string> Shell(string commands) =>
        (await DaytwoProgram.Run("bash", _variables, null, "-euo", "pipefail", "-c", "cd \"$0\"; " + commands, this[""])).Good().Trim();

    public void Dispose()
    {
        _folder.Dispose();
        _tools.Dispose();
    }
}
