using System.Text.RegularExpressions;
using Daytwo.Hosts.Commands;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Services;
using Daytwo.Waiting;

namespace Daytwo.Hosts.Packages;

/// <summary>The package manager of Debian and Ubuntu, with the machine's own sources, keys, pins and holds.</summary>
/// <param name="variables">For the environment of its programs, as <c>NAME=VALUE</c>. Tests name another root with them.</param>
internal sealed class Apt(MachineFiles files, IServices services, TimeProvider time, params string[] variables)
{
    public const string Log = MachineFiles.Own + "packages.log";
    private const string Unit = "daytwo-packages.service";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LockLimit = TimeSpan.FromMinutes(5);

    /// <summary>Less than the hour after which the operator gives a task up.</summary>
    private static readonly TimeSpan InstallLimit = TimeSpan.FromMinutes(50);

    /// <summary>Nobody answers questions, and needrestart would restart etcd and kubelet by itself.</summary>
    private readonly string[] _environment =
    [
        "LC_ALL=C", "DEBIAN_FRONTEND=noninteractive", "UCF_FORCE_CONFFOLD=1", "APT_LISTCHANGES_FRONTEND=none", "NEEDRESTART_SUSPEND=1",
        .. variables,
    ];

    public static bool IsOn(MachineFiles files) => files.Exists("/usr/bin/apt-get") && files.Exists("/var/lib/dpkg/status");

    /// <summary>Whether dpkg has ended without closing its journal. apt then refuses to work.</summary>
    public bool HasOpenJournal() => files.HasFolder("/var/lib/dpkg/updates")
        && Directory.EnumerateFiles(files.Locate("/var/lib/dpkg/updates")).Any(file => Path.GetFileName(file).All(char.IsAsciiDigit));

    public async Task<string> Architecture(CancellationToken ct) => (await Run(["dpkg", "--print-architecture"], ct)).Trim();

    public async Task<Dictionary<string, InstalledPackage>> Installed(CancellationToken ct) => AptOutput
        .Installed(await Run(["dpkg-query", "--show", "--showformat=" + AptOutput.InstalledFormat], ct), await Architecture(ct))
        .ToDictionary(package => package.Name, StringComparer.Ordinal);

    /// <summary>By default apt only warns of a source that it cannot reach, and the machine would seem up to date.</summary>
    public Task Refresh(CancellationToken ct) => WhenUnlocked(["apt-get", "update", "--quiet", "-oAPT::Update::Error-Mode=any"], ct);

    /// <summary>A suite that has no packages yet counts, too. apt does not list it, but keeps its release file.</summary>
    public async Task<bool> HasSecuritySource(CancellationToken ct) => AptOutput.HasSecuritySource(await Run(["apt-cache", "policy"], ct))
        || (files.HasFolder("/var/lib/apt/lists") && Directory.EnumerateFiles(files.Locate("/var/lib/apt/lists"), "*_dists_*security_*Release").Any());

    /// <inheritdoc cref="AptOutput.Newer(string, string)"/>
    public async Task<ILookup<string, OfferedVersion>> Newer(IEnumerable<string> packages, CancellationToken ct) =>
        AptOutput.Newer(await Run(["apt-cache", "policy"], ct), await Run(["apt-cache", "policy", "--", .. packages], ct));

    public static async Task<bool> IsLower(string version, string than, CancellationToken ct) =>
        await Command.Complaint("dpkg", ["--compare-versions", "--", version, "lt", than], ct) is null;

    /// <returns>All that would be unpacked, with new dependencies.</returns>
    /// <exception cref="HostException">apt would have to remove, downgrade or change a held package, or lacks a dependency.</exception>
    public async Task<Dictionary<string, string>> Simulate(IReadOnlyDictionary<string, string> wanted, CancellationToken ct) =>
        AptOutput.Unpacked(await Run(Installation(wanted, "--simulate"), ct));

    public Task Download(IReadOnlyDictionary<string, string> wanted, CancellationToken ct) =>
        WhenUnlocked(Installation(wanted, "--download-only"), ct);

    /// <summary>Only <see cref="Installed"/> tells how it went.</summary>
    public async Task Install(IReadOnlyDictionary<string, string> wanted, CancellationToken ct)
    {
        // apt takes a package that is named for one that its owner wants, and autoremove would keep it for ever.
        string[] dependencies = [.. (await Run(["apt-mark", "showauto"], ct)).Split('\n').Where(wanted.ContainsKey)];
        await RunInUnit(Installation(wanted, "-oDpkg::Options::=--force-confold", "-oDpkg::Use-Pty=0", "-oDPkg::Lock::Timeout=300"), ct);
        if (dependencies.Length > 0)
        {
            await Run(["apt-mark", "auto", "--", .. dependencies], ct);
        }
    }

    /// <inheritdoc cref="Install"/>
    public Task ConfigurePending(CancellationToken ct) => RunInUnit(["dpkg", "--force-confold", "--configure", "--pending"], ct);

    /// <summary>Waits for an installation, also one that an earlier agent began. Killing it would leave it half done.</summary>
    public async Task AwaitUnit(CancellationToken ct)
    {
        // systemd does not answer while it is upgraded itself.
        var states = await new Poll(time, PollInterval, InstallLimit)
            .Run(() => services.Read([Unit], ct), found => !found[Unit].Active, e => e is HostException, ct);
        if (states[Unit].Active)
        {
            throw new HostException($"apt still runs after {InstallLimit.TotalMinutes:0} min; see 'systemctl status {Unit}' and {Log}");
        }
    }

    /// <summary>Whether apt's daily job is set up to install updates.</summary>
    public async Task<bool> IsUnattended(CancellationToken ct)
    {
        var settings = await Run(["apt-config", "shell", "on", "APT::Periodic::Enable", "days", "APT::Periodic::Unattended-Upgrade"], ct);
        return settings.Contains("days=", StringComparison.Ordinal) && !settings.Contains("='0'", StringComparison.Ordinal);
    }

    /// <summary>What the owner has excluded from unattended-upgrades, whose work Daytwo takes over.</summary>
    /// <returns>Patterns for the beginning of a package's name.</returns>
    public async Task<Regex[]> Excluded(CancellationToken ct)
    {
        const string Setting = "Unattended-Upgrade::Package-Blacklist";
        var patterns = await Run(["apt-config", "dump", "--format", "%v%n", Setting], ct);
        try
        {
            return [.. patterns.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(pattern => new Regex($"^({pattern})"))];
        }
        catch (RegexParseException e)
        {
            throw new HostException($"{Setting} in /etc/apt/apt.conf.d takes regular expressions; correct it: {e.Message}", e);
        }
    }

    /// <summary>The options also overrule what the machine's configuration allows.</summary>
    private static string[] Installation(IReadOnlyDictionary<string, string> wanted, params string[] options) =>
    [
        "apt-get", "install", "--quiet", "--yes", "--only-upgrade", "--fix-broken", "--no-remove", "--no-auto-remove", "--no-force-yes",
        "--no-install-recommends", "--no-install-suggests", "--no-allow-downgrades", "--no-allow-change-held-packages",
        "--no-allow-unauthenticated", "--reinstall", .. options, "--", .. wanted.Select(package => $"{package.Key}={package.Value}"),
    ];

    private async Task RunInUnit(string[] words, CancellationToken ct)
    {
        await services.RunDetached(Unit, ["env", .. _environment, .. words], files.Locate(Log), ct);
        await AwaitUnit(ct);
    }

    /// <summary>apt's daily job also refreshes and downloads.</summary>
    private Task<string> WhenUnlocked(string[] words, CancellationToken ct) => new Poll(time, TimeSpan.FromSeconds(5), LockLimit)
        .Retry(() => Run(words, ct), e => e is HostException && e.Message.Contains("Could not get lock", StringComparison.Ordinal), ct);

    private async Task<string> Run(string[] words, CancellationToken ct)
    {
        try
        {
            return await Command.Run("env", [.. _environment, .. words], ct);
        }
        catch (HostException e)
        {
            throw new HostException(e.Message.Replace("env failed", $"'{words[0]} {words[1]}' failed", StringComparison.Ordinal), e);
        }
    }
}
