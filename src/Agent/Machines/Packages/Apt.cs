using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.Waiting;

namespace Daytwo.Agent.Machines.Packages;

/// <summary>What apt is asked to install, as versions by package.</summary>
/// <param name="Upgrades">Of packages that the machine has.</param>
/// <param name="IfNeeded">The versions that apt takes if the upgrades need these packages. Of others it takes its own candidates.</param>
internal sealed record Installation(IReadOnlyDictionary<string, string> Upgrades, IReadOnlyDictionary<string, string> IfNeeded);

/// <summary>The package manager of Debian and Ubuntu, with the machine's own sources, keys, pins and holds.</summary>
/// <remarks>
/// Lists and downloads are kept apart from the machine's own. Its daily jobs refresh and clean those, and a run would lose its versions.
/// </remarks>
/// <param name="variables">For the environment of its programs, as <c>NAME=VALUE</c>. Tests name another root with them.</param>
internal sealed class Apt(MachineFiles files, IServices services, TimeProvider time, params string[] variables)
{
    public const string Log = MachineFiles.Own + "packages.log";

    /// <summary>Not in Daytwo's private folder, because apt downloads as a user without rights.</summary>
    public const string Folder = "/var/cache/daytwo-apt";

    private const string Lists = Folder + "/lists";
    private const string Downloads = Folder + "/archives";
    private const string Pins = Folder + "/preferences";
    private const string Refreshed = Folder + "/refreshed";
    private const string Unit = "daytwo-packages.service";

    private const int AptRefuses = 100;

    /// <summary>Above every pin of the machine.</summary>
    private const int FirmPriority = 30_000;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LockLimit = TimeSpan.FromMinutes(5);

    /// <summary>Less than the hour after which the operator gives a task up.</summary>
    private static readonly TimeSpan InstallLimit = TimeSpan.FromMinutes(50);

    private static readonly string[] Unattended = ["-oDpkg::Options::=--force-confold", "-oDpkg::Use-Pty=0", "-oDPkg::Lock::Timeout=300"];

    /// <summary>Nobody answers questions, and needrestart would restart etcd and kubelet by itself.</summary>
    private readonly string[] _environment =
    [
        "LC_ALL=C", "DEBIAN_FRONTEND=noninteractive", "UCF_FORCE_CONFFOLD=1", "APT_LISTCHANGES_FRONTEND=none", "NEEDRESTART_SUSPEND=1",
        .. variables,
    ];

    public static bool IsOn(MachineFiles files) => files.Exists("/usr/bin/apt-get") && files.Exists(DpkgDatabase.Status);

    public async Task<string> Architecture(CancellationToken ct) => (await Run(["dpkg", "--print-architecture"], ct)).Trim();

    public async Task<Dictionary<string, InstalledPackage>> Installed(CancellationToken ct) =>
        DpkgDatabase.Read(files, await Architecture(ct));

    public bool HasOpenJournal() => DpkgDatabase.HasOpenJournal(files);

    /// <summary>Whether a refresh has succeeded. One that fails leaves some lists, or none.</summary>
    public bool HasLists() => files.HasFolder(Lists) && files.Exists(Refreshed);

    public async Task Refresh(CancellationToken ct)
    {
        CreateFolders();
        // By default apt only warns of a source that it cannot reach, and the machine would seem up to date.
        await WhenUnlocked(Own("apt-get", "update", "--quiet", "-oAPT::Update::Error-Mode=any"), ct);
        await File.WriteAllTextAsync(files.Locate(Refreshed), "", ct);
        await Run(Own("apt-get", "autoclean", "--quiet"), ct);
    }

    /// <summary>Reads the sources that can be read, and keeps the lists of all others.</summary>
    /// <param name="options">They may name other sources than the machine's.</param>
    /// <returns>What apt says if a source has failed; null when none has.</returns>
    public Task<string?> TryRefresh(string[] options, CancellationToken ct)
    {
        CreateFolders();
        var words = Own("apt-get", ["update", "--quiet", "-oAPT::Update::Error-Mode=any", "-oAPT::Get::List-Cleanup=0", .. options]);
        return Command.Complaint("env", [.. _environment, .. words], ct);
    }

    /// <inheritdoc cref="AptOutput.Offers"/>
    public async Task<(string Version, string Archive)[]> Offers(string package, string[] options, CancellationToken ct) =>
        AptOutput.Offers(await Run(Own("apt-cache", ["madison", .. options, "--", package]), ct));

    /// <summary>The same by the machine's own lists, which are still there when a source can no longer be read.</summary>
    public async Task<(string Version, string Archive)[]> OffersKnownToMachine(string package, CancellationToken ct) =>
        AptOutput.Offers(await Run(["apt-cache", "madison", "--", package], ct));

    /// <summary>Runs one of apt's programs that installs nothing.</summary>
    public Task<string> Ask(string program, string[] words, CancellationToken ct) => WhenUnlocked(Own(program, words), ct);

    /// <summary>Runs apt-get to its end, also if this process does not live to see that.</summary>
    public Task Change(string[] words, CancellationToken ct) => RunInUnit(Own("apt-get", [.. Unattended, .. words]), ct);

    /// <returns>Why they stay; null when they are gone.</returns>
    public Task<string?> DeleteDownloads(CancellationToken ct) => Command.Complaint("env", [.. _environment, .. Own("apt-get", "clean")], ct);

    public async Task<Dictionary<string, PackageSource>> Sources(CancellationToken ct) =>
        AptOutput.Sources(await Run(Own("apt-cache", "policy"), ct));

    /// <summary>apt does not list a suite that has no packages yet, but keeps its release file.</summary>
    public bool HasSecuritySuite() => Directory.EnumerateFiles(files.Locate(Lists), "*_dists_*security_*Release").Any();

    /// <summary>Leaves out the names that apt does not know.</summary>
    public async Task<PackagePolicy[]> Policies(string[] packages, Dictionary<string, PackageSource> sources, CancellationToken ct) =>
        packages.Length == 0 ? [] : [.. AptOutput.Policies(await Run(Own("apt-cache", ["policy", "--", .. packages]), ct), sources)];

    /// <summary>All packages that could fulfil a dependency of these versions.</summary>
    public async Task<string[]> Dependencies(IReadOnlyDictionary<string, string> versions, CancellationToken ct)
    {
        var names = AptOutput.Dependencies(await Run(Own("apt-cache", ["depends", "--important", "--", .. Words(versions)]), ct));
        string[] provided = [.. names.Where(name => name.StartsWith('<')).Select(name => name.Trim('<', '>'))];
        // 'depends' would name a provider only if its newest version is one.
        var providers = provided.Length == 0 ? "" : await Run(Own("apt-cache", ["showpkg", "--", .. provided]), ct);
        return [.. names.Where(name => !name.StartsWith('<')).Union(AptOutput.Providers(providers))];
    }

    /// <inheritdoc cref="AptOutput.InstalledSizes"/>
    public async Task<Dictionary<string, long>> InstalledSizes(IReadOnlyDictionary<string, string> versions, CancellationToken ct) =>
        versions.Count == 0 ? [] : AptOutput.InstalledSizes(await Run(Own("apt-cache", ["show", "--", .. Words(versions)]), ct));

    public static async Task<bool> IsLower(string version, string than, CancellationToken ct) =>
        await Command.Complaint("dpkg", ["--compare-versions", "--", version, "lt", than], ct) is null;

    /// <summary>apt refuses if it would have to remove, downgrade or change a held package, or lacks a dependency.</summary>
    public Task<AptForecast> Simulate(Installation installation, CancellationToken ct) => Forecast(Prepare(installation, "--simulate"), ct);

    public Task Download(Installation installation, CancellationToken ct) => WhenUnlocked(Prepare(installation, "--download-only"), ct);

    /// <summary>Only <see cref="Installed"/> tells how it went.</summary>
    public async Task Install(Installation installation, CancellationToken ct)
    {
        // apt takes a package that is named for one that its owner wants, and autoremove would keep it for ever.
        string[] dependencies = [.. (await Run(Own("apt-mark", "showauto"), ct)).Split('\n').Where(installation.Upgrades.ContainsKey)];
        await RunInUnit(Prepare(installation, Unattended), ct);
        if (dependencies.Length > 0)
        {
            await Run(Own("apt-mark", ["auto", "--", .. dependencies]), ct);
        }
    }

    /// <summary>It removes the packages that came as dependencies, and that nothing needs any more.</summary>
    public Task<AptForecast> SimulateAutoremove(CancellationToken ct) => Forecast(Own("apt-get", "autoremove", "--simulate"), ct);

    public Task<AptForecast> SimulateRemoval(string[] packages, CancellationToken ct) => Forecast(Removal(packages, "--simulate"), ct);

    /// <inheritdoc cref="Install"/>
    public Task Remove(string[] packages, CancellationToken ct) => RunInUnit(Removal(packages, Unattended), ct);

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

    /// <summary>The settings of a group in /etc/apt/apt.conf.d, by their names within it. A list has several values.</summary>
    public async Task<ILookup<string, string>> Settings(string group, CancellationToken ct) =>
        (await Run(["apt-config", "dump", "--no-empty", "--format", "%f %v%n", group], ct)).Split('\n')
            .Select(line => line.Split(' ', 2))
            .Where(words => words.Length == 2)
            .ToLookup(words => words[0].Split("::").ElementAtOrDefault(1) ?? "", words => words[1], StringComparer.OrdinalIgnoreCase);

    private static IEnumerable<string> Words(IReadOnlyDictionary<string, string> versions) =>
        versions.Select(package => $"{package.Key}={package.Value}");

    private void CreateFolders()
    {
        Directory.CreateDirectory(files.Locate(Lists + "/partial"));
        Directory.CreateDirectory(files.Locate(Downloads + "/partial"));
    }

    /// <summary>A command that uses Daytwo's lists and downloads, and takes no name of a package for a pattern.</summary>
    private string[] Own(string program, params string[] words) =>
    [
        program, $"-oDir::State::lists={files.Locate(Lists)}", $"-oDir::Cache={files.Locate(Folder)}",
        $"-oDir::Cache::archives={files.Locate(Downloads)}", "-oDir::Cache::pkgcache=pkgcache.bin", "-oDir::Cache::srcpkgcache=srcpkgcache.bin",
        "-oAcquire::Languages=none", "-oAPT::Cmd::Pattern-Only=true", .. words,
    ];

    /// <summary>Writes the pins, and gives the command. Its options also overrule what the machine's configuration allows.</summary>
    private string[] Prepare(Installation installation, params string[] options)
    {
        // Of two pins for one version, the first counts. apt also reads preferences.d, afterwards.
        var pins = installation.IfNeeded.Select(pin => $"Package: {pin.Key}\nPin: version {pin.Value}\nPin-Priority: {FirmPriority}\n\n");
        File.WriteAllText(files.Locate(Pins), string.Concat(pins) + files.Read("/etc/apt/preferences"));
        return Own("apt-get", [
            "install", "--quiet", "--yes", "--only-upgrade", "--fix-broken", "--no-remove", "--no-auto-remove", "--no-force-yes",
            "--no-install-recommends", "--no-install-suggests", "--no-allow-downgrades", "--no-allow-change-held-packages",
            "--no-allow-unauthenticated", "--reinstall", $"-oDir::Etc::Preferences={files.Locate(Pins)}", .. options,
            "--", .. Words(installation.Upgrades)]);
    }

    private string[] Removal(string[] packages, params string[] options) => Own("apt-get", [
        "remove", "--quiet", "--yes", "--no-auto-remove", "--no-force-yes", "--no-allow-change-held-packages", .. options, "--", .. packages]);

    private async Task<AptForecast> Forecast(string[] words, CancellationToken ct)
    {
        var (code, output, error) = await Kernel.Current.Run("env", [.. _environment, .. words], null, ct);
        // Anything else, such as a kill for lack of memory, says nothing about the packages.
        return code is 0 or AptRefuses
            ? AptOutput.Forecast(code, output, error)
            : throw new HostException($"'{Name(words)}' failed ({code}): {error.Trim()}");
    }

    private static string Name(string[] words) => $"{words[0]} {words.Skip(1).First(word => !word.StartsWith("-o", StringComparison.Ordinal))}";

    private async Task RunInUnit(string[] words, CancellationToken ct)
    {
        await services.RunDetached(Unit, ["env", .. _environment, .. words], files.Locate(Log), ct);
        await AwaitUnit(ct);
    }

    /// <summary>A task that was given up may have left its apt running.</summary>
    private Task<string> WhenUnlocked(string[] words, CancellationToken ct) => new Poll(time, TimeSpan.FromSeconds(5), LockLimit)
        .Retry(() => Run(words, ct), e => e is HostException { Reason: HostFailure.PackagesLocked }, ct);

    private async Task<string> Run(string[] words, CancellationToken ct)
    {
        var (code, output, error) = await Kernel.Current.Run("env", [.. _environment, .. words], null, ct);
        if (code == 0)
        {
            return output;
        }

        // apt has one exit code for all failures.
        var said = Command.LastLines(error, output);
        var reason = said.Contains("Could not get lock", StringComparison.Ordinal) ? HostFailure.PackagesLocked : HostFailure.Other;
        throw new HostException($"'{Name(words)}' failed ({code}): {said}") { Reason = reason };
    }
}
