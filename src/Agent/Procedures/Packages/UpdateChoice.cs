using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Packages;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>Which versions a machine may install, by what it has and what its sources offer.</summary>
/// <remarks>
/// Guarantee: a name or a version from an order is installed only if dpkg has that package or an update depends on it, and apt itself lists
/// that version as a newer one that the machine's pins allow.
/// </remarks>
internal sealed partial class UpdateChoice
{
    /// <summary>That of an installed version. apt does not upgrade to one with less.</summary>
    private const int LeastPriority = 100;

    private readonly Apt _apt;
    private readonly Dictionary<string, PackageSource> _sources;
    private readonly Dictionary<string, PackagePolicy> _policies = new(StringComparer.Ordinal);

    private UpdateChoice(
        Apt apt, Dictionary<string, InstalledPackage> installed, Dictionary<string, PackageSource> sources, UnattendedSettings settings)
    {
        (_apt, Installed, _sources, Settings) = (apt, installed, sources, settings);
        HasUnfinishedWork = installed.Values.Any(package => !package.IsFinished) || apt.HasOpenJournal();
    }

    public IReadOnlyDictionary<string, InstalledPackage> Installed { get; }

    public UnattendedSettings Settings { get; }

    public bool HasUnfinishedWork { get; }

    public bool HasSourceOfFixes => _sources.Values.Any(HasFixes) || _apt.HasSecuritySuite();

    /// <param name="agreed">The versions of the run, which may name packages that are new to the machine.</param>
    public static async Task<UpdateChoice> Read(Machine machine, IReadOnlyDictionary<string, string> agreed, CancellationToken ct)
    {
        var apt = machine.Packages!;
        var choice = new UpdateChoice(apt, await apt.Installed(ct), await apt.Sources(ct), await UnattendedSettings.Read(machine, apt, ct));
        await choice.LookUp(choice.Installed.Keys.Union(agreed.Keys.Where(name => PackageName().IsMatch(name))), ct);
        return choice;
    }

    /// <summary>Asks apt about packages, so that <see cref="Newest"/> knows them.</summary>
    public async Task LookUp(IEnumerable<string> packages, CancellationToken ct)
    {
        foreach (var policy in await _apt.Policies([.. packages.Where(name => !_policies.ContainsKey(name))], _sources, ct))
        {
            _policies[policy.Name] = policy;
        }
    }

    /// <returns>Null when the machine's pins allow no newer version.</returns>
    public string? Newest(string package, bool onlyFixes) =>
        Allowed(package).FirstOrDefault(offer => !offer.IsPhased && (!onlyFixes || offer.Sources.Any(HasFixes)))?.Version;

    /// <summary>Whether a source has a newer version, whatever the pins say.</summary>
    public bool HasNewerFix(string package) =>
        _policies.GetValueOrDefault(package)?.Newer.Any(offer => !offer.IsPhased && offer.Sources.Any(HasFixes)) == true;

    /// <returns>Null for a package that Daytwo may change.</returns>
    public string? WhyKept(string package)
    {
        if (Installed.GetValueOrDefault(package) is { IsHeld: true })
        {
            return "held";
        }

        if (ClusterPackage().IsMatch(package))
        {
            // Kubernetes and etcd have rules for their versions that apt does not know.
            return "part of the cluster";
        }

        return Settings.Excludes(package) ? "in Package-Blacklist" : null;
    }

    /// <summary>Those of these versions that the machine may install.</summary>
    public Dictionary<string, string> Permitted(IReadOnlyDictionary<string, string> versions) => versions
        .Where(one => WhyKept(one.Key) is null && Allowed(one.Key).Any(offer => offer.Version == one.Value))
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>Those of the agreed versions that this machine still lacks.</summary>
    /// <exception cref="HostException">It cannot get one of them.</exception>
    public async Task<Dictionary<string, string>> Lacking(IReadOnlyDictionary<string, string> agreed, CancellationToken ct)
    {
        // dpkg cannot finish a package that it was unpacking. That needs its file again, or that of an update.
        var lacking = Installed.Values.Where(package => package.State == "half-installed" && !Allowed(package.Name).Any())
            .ToDictionary(package => package.Name, package => package.Version, StringComparer.Ordinal);
        var permitted = Permitted(agreed);
        foreach (var (name, version) in agreed.Where(one => Installed.ContainsKey(one.Key) && WhyKept(one.Key) is null))
        {
            if (permitted.ContainsKey(name))
            {
                lacking[name] = version;
            }
            else if (Installed[name].Version != version && await Apt.IsLower(Installed[name].Version, version, ct))
            {
                var offered = Newest(name, onlyFixes: false) ?? "no update";
                throw new HostException(
                    $"all machines get {name} {version} in this run, but the sources and pins of this one offer {offered}. "
                    + $"If that stays so, give all machines the same sources, or run 'apt-mark hold {name}' on the one that differs");
            }
        }

        return lacking;
    }

    /// <summary>What apt is asked for. Packages that must stay are pinned, so that apt looks for a way without them.</summary>
    public Installation Installation(IReadOnlyDictionary<string, string> upgrades, IReadOnlyDictionary<string, string> ifNeeded)
    {
        var pins = new Dictionary<string, string>(ifNeeded, StringComparer.Ordinal);
        foreach (var kept in Installed.Values.Where(package => WhyKept(package.Name) is not null))
        {
            pins[kept.Name] = kept.Version;
        }

        return new Installation(upgrades, pins);
    }

    /// <returns>The versions that would be new to the machine. It refuses all that takes more than upgrades and new dependencies.</returns>
    public async Task<AptForecast> Forecast(Installation installation, CancellationToken ct)
    {
        var forecast = await _apt.Simulate(installation, ct);
        var changes = forecast.Unpacked.Where(change => Installed.GetValueOrDefault(change.Key)?.Version != change.Value)
            .ToDictionary(StringComparer.Ordinal);
        if (changes.Keys.FirstOrDefault(name => WhyKept(name) is not null) is { } kept)
        {
            return forecast with { Refusal = $"it needs {kept} {changes[kept]}, which is {WhyKept(kept)}" };
        }

        return forecast with { Unpacked = changes };
    }

    private bool HasFixes(PackageSource source) => !source.IsDatabase && (source.IsSecurity || Settings.Allows(source));

    /// <summary>Newest first: apt's candidate and what lies below it, and what unattended-upgrades would take.</summary>
    private IEnumerable<OfferedVersion> Allowed(string package)
    {
        if (_policies.GetValueOrDefault(package) is not { } policy)
        {
            yield break;
        }

        var (unattended, isAboveCandidate) = (Settings.Choice(policy), true);
        foreach (var offer in policy.Newer)
        {
            isAboveCandidate &= offer.Version != policy.Candidate;
            var isWithinPins = !isAboveCandidate && (offer.Priority >= LeastPriority || offer.Version == policy.Candidate);
            if (isWithinPins || offer.Version == unattended)
            {
                yield return offer;
            }
        }
    }

    [GeneratedRegex("^(kubelet|kubeadm|kube-(apiserver|controller-manager|scheduler|proxy)|kubernetes-(master|node)|etcd|etcd-server)$")]
    private static partial Regex ClusterPackage();

    [GeneratedRegex(@"^[a-z0-9][a-z0-9+.-]*(:[a-z0-9-]+)?\z")]
    private static partial Regex PackageName();
}
