using System.Diagnostics;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>
/// What the scripts do to the machine that they run on, which may belong to a cluster. Only the programs in a folder of the test exist for
/// them; apt-get, dpkg-deb and systemctl there write down what they were asked for.
/// </summary>
public sealed class ScriptsTests : IDisposable
{
    private const string Upgrade = "Inst libc6 [2.36-9] (2.36-10 Debian:12)";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-scripts-");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private string Programs => Path.Combine(_folder.FullName, "bin");

    private string Log => Path.Combine(_folder.FullName, "log");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Etcd_is_unpacked_and_no_service_is_touched()
    {
        var said = await Run("unpack_from_debian etcd etcd-server; command -v etcd");

        Assert.Contains("unpacking Debian's package etcd-server", said, StringComparison.Ordinal);
        Assert.EndsWith("debian/usr/bin/etcd\n", said, StringComparison.Ordinal);
        Assert.Equal(["apt-get download -qq etcd-server", "dpkg-deb --extract"], await Asked());
    }

    [Fact]
    public async Task Programs_that_are_there_are_used_as_they_are()
    {
        await Run(Lacking() + "provide_test_programs cluster");

        Assert.Equal(["fetch cluster"], await Asked());
    }

    [Fact]
    public async Task Official_etcd_is_tried_before_that_of_the_distribution()
    {
        await Run(Lacking("etcd") + "provide_test_programs cluster");

        Assert.Equal(["fetch cluster", "apt-get download -qq etcd-server", "dpkg-deb --extract"], await Asked());
    }

    [Fact]
    public async Task User_without_root_is_told_the_command_for_a_missing_package()
    {
        var said = await Run(Lacking("lua", "groff") + "id() { echo 1000; }; provide_test_programs cluster");

        Assert.Contains("sudo apt-get install lua5.4 groff-base", said, StringComparison.Ordinal);
        Assert.Equal(["fetch cluster"], await Asked());
    }

    [Theory]
    [InlineData("true", Upgrade, false)]
    [InlineData("true", "Remv etcd-server [3.4]", false)]
    [InlineData("true", "Inst gcc (12 Debian:12)", true)]
    [InlineData("false", Upgrade, true)]
    public async Task Nothing_that_is_installed_changes_where_services_run(string services, string plan, bool installs)
    {
        var said = await Run($"runs_services() {{ {services}; }}; from_debian 'a linker' gcc", plan);

        Assert.StartsWith("a linker: not found; installing from Debian: gcc\n", said, StringComparison.Ordinal);
        Assert.Equal(!installs, said.Contains("to do it yourself: apt-get install gcc", StringComparison.Ordinal));
        Assert.Equal(installs, (await Asked()).Contains("apt-get install -y -qq --no-install-recommends gcc"));
    }

    [Fact]
    public async Task Tool_from_conda_forge_is_installed_once_and_put_on_the_path()
    {
        await StandIn("micromamba", """
            echo "micromamba ${*:6}" >> "$LOG"
            mkdir -p "$5/bin" && touch "$5/bin/helm" && chmod +x "$5/bin/helm"
            """);

        var said = await Run("for _ in 1 2; do from_conda_forge helm kubernetes-helm=4; done; command -v helm");

        Assert.EndsWith("conda-forge/helm/bin/helm\n", said, StringComparison.Ordinal);
        Assert.Equal(["micromamba --channel conda-forge kubernetes-helm=4"], await Asked());
    }

    /// <summary>Stands in for tools/TestPrograms, which finds these missing and cannot download them.</summary>
    private static string Lacking(params string[] programs) => $$"""
        test_programs() { case $1 in missing) for one in {{string.Join(' ', programs)}}; do echo $one; done;; fetch) echo "$*" >> "$LOG";; esac; }

        """;

    /// <param name="plan">What apt-get says it would do.</param>
    /// <returns>All that was printed.</returns>
    private async Task<string> Run(string commands, string plan = "")
    {
        Directory.CreateDirectory(Programs);
        foreach (var tool in new[] { "awk", "mkdir", "mktemp", "rm", "touch", "chmod" })
        {
            File.CreateSymbolicLink(Path.Combine(Programs, tool), $"/usr/bin/{tool}");
        }

        await StandIn("id", "echo 0");
        await StandIn("systemctl", "echo \"systemctl $*\" >> \"$LOG\"");
        await StandIn("apt-get", $"""
            case "$*" in *--simulate*) echo '{plan}'; exit;; esac
            echo "apt-get $*" >> "$LOG"
            case "$1" in download) touch etcd-server.deb;; esac
            """);
        await StandIn("dpkg-deb", """
            echo "dpkg-deb $1" >> "$LOG"
            mkdir -p "$3/usr/bin" && touch "$3/usr/bin/etcd" && chmod +x "$3/usr/bin/etcd"
            """);
        var start = new ProcessStartInfo("/bin/bash", ["-c", $"set -euo pipefail; . \"$SCRIPTS\"; {{ {commands}; }} 2>&1"])
        {
            RedirectStandardOutput = true,
        };
        start.Environment.Clear();
        start.Environment["PATH"] = Programs;
        start.Environment["HOME"] = start.Environment["TMPDIR"] = _folder.FullName;
        start.Environment["LOG"] = Log;
        start.Environment["SCRIPTS"] = Path.Combine(Repository.Root, "eng", "programs.sh");
        using var process = Process.Start(start)!;
        var said = await process.StandardOutput.ReadToEndAsync(Ct);
        await process.WaitForExitAsync(Ct);
        Assert.Equal(0, process.ExitCode);
        return said;
    }

    private async Task<IReadOnlyList<string>> Asked() => File.Exists(Log) ? await File.ReadAllLinesAsync(Log, Ct) : [];

    private async Task StandIn(string name, string script)
    {
        Directory.CreateDirectory(Programs);
        var file = Path.Combine(Programs, name);
        await File.WriteAllTextAsync(file, $"#!/bin/bash\n{script}\n", Ct);
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }
}
