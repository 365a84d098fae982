using System.Text.RegularExpressions;

namespace Daytwo.Hosts.Packages;

/// <summary>Which versions a machine may install, by what it has and what its sources offer.</summary>
/// <remarks>
/// Guarantee: a name or a version from an order reaches apt only if dpkg has that package, and apt itself lists that version as a newer
/// one that the machine's pins allow.
/// </remarks>
internal sealed partial class UpdateChoice(
    Apt apt, IReadOnlyDictionary<string, InstalledPackage> installed, ILookup<string, OfferedVersion> newer, Regex[] excluded)
{
    public bool HasUnfinishedWork { get; } = installed.Values.Any(package => package.State != "installed") || apt.HasOpenJournal();

    public static async Task<UpdateChoice> Read(Apt apt, CancellationToken ct)
    {
        var installed = await apt.Installed(ct);
        return new UpdateChoice(apt, installed, await apt.Newer(installed.Keys, ct), await apt.Excluded(ct));
    }

    /// <summary>The newest version of each package, also of those that <see cref="Stays"/> keeps.</summary>
    public Dictionary<string, string> Newest(bool onlySecurity) => newer
        .SelectMany(
            package => package.Where(offer => offer is { IsAllowed: true, IsPhased: false } && (offer.IsSecurity || !onlySecurity)).Take(1),
            (package, offer) => (Name: package.Key, offer.Version))
        .Where(update => installed.ContainsKey(update.Name))
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>Kubernetes and etcd have rules for their versions that apt does not know.</summary>
    public bool Stays(string package) => installed.GetValueOrDefault(package) is { IsHeld: true }
        || ClusterPackage().IsMatch(package)
        || excluded.Any(pattern => pattern.IsMatch(package));

    /// <summary>Those of the agreed versions that this machine still lacks.</summary>
    /// <exception cref="HostException">It cannot get one of them.</exception>
    public async Task<Dictionary<string, string>> Lacking(IReadOnlyDictionary<string, string> agreed, CancellationToken ct)
    {
        // dpkg cannot finish a package that it was unpacking. That needs its file again, or that of an update.
        var lacking = installed.Values.Where(package => package.State == "half-installed" && !newer[package.Name].Any())
            .ToDictionary(package => package.Name, package => package.Version, StringComparer.Ordinal);
        foreach (var (name, version) in agreed.Where(one => installed.ContainsKey(one.Key) && !Stays(one.Key)))
        {
            if (newer[name].Any(offer => offer.Version == version && offer.IsAllowed))
            {
                lacking[name] = version;
            }
            else if (installed[name].Version != version && await Apt.IsLower(installed[name].Version, version, ct))
            {
                var offered = newer[name].FirstOrDefault(offer => offer.IsAllowed)?.Version ?? "no update";
                throw new HostException(
                    $"all machines get {name} {version} in this run, but the sources and pins of this one offer {offered}. "
                    + $"If that stays so, give all machines the same sources, or run 'apt-mark hold {name}' on the one that differs");
            }
        }

        return lacking;
    }

    /// <returns>The versions that are new to the machine when these are installed, with dependencies.</returns>
    /// <exception cref="HostException">It would take more than upgrades and new dependencies.</exception>
    public async Task<Dictionary<string, string>> WithDependencies(IReadOnlyDictionary<string, string> wanted, CancellationToken ct)
    {
        var changes = (await Simulate(wanted, ct))
            .Where(change => installed.GetValueOrDefault(change.Key)?.Version != change.Value)
            .ToDictionary(StringComparer.Ordinal);
        if (changes.Keys.FirstOrDefault(Stays) is { } kept)
        {
            throw new HostException($"the updates need another version of {kept}, which is held or is a part of the cluster");
        }

        return changes;
    }

    private async Task<Dictionary<string, string>> Simulate(IReadOnlyDictionary<string, string> wanted, CancellationToken ct)
    {
        try
        {
            return await apt.Simulate(wanted, ct);
        }
        catch (HostException e) when (installed.Values.Where(one => one.IsHeld && newer[one.Name].Any()).ToArray() is [_, ..] held)
        {
            // apt's own error names no package.
            throw new HostException($"{e.Message} (held here, with an update: {string.Join(", ", held.Select(one => one.Name))})", e);
        }
    }

    [GeneratedRegex("^(kubelet|kubeadm|kube-(apiserver|controller-manager|scheduler|proxy)|kubernetes-(master|node)|etcd|etcd-server)$")]
    private static partial Regex ClusterPackage();
}
