using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Packages;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>The kernels that an update removes. unattended-upgrades would, and Daytwo has switched it off.</summary>
/// <remarks>
/// Guarantees: only packages of a kernel go, and only those that apt calls removable, so none that is held or was installed by hand. The
/// running kernel stays, and so do the newest and the one that ran before.
/// </remarks>
/// <param name="Packages">Images, modules and headers.</param>
/// <param name="Refusals">For each kernel that should go and cannot, why.</param>
internal sealed partial record OldKernels(string[] Packages, string[] Refusals)
{
    /// <summary>Such as <c>6.8.0-31-generic</c>; null for a package that is no kernel's image.</summary>
    public static string? ReleaseOf(string package) => Image().Match(package) is { Success: true } image ? image.Groups["release"].Value : null;

    public static IEnumerable<string> Releases(IEnumerable<string> packages) => packages.Select(ReleaseOf).OfType<string>().Distinct();

    public static async Task<OldKernels> Find(Machine machine, UpdateChoice choice, CancellationToken ct)
    {
        var (apt, history) = (machine.Packages!, new KernelHistory(machine.Files));
        string[] releases = [.. Releases(choice.Installed.Keys).Order(StringComparer.Ordinal)];
        if (!choice.Settings.RemovesKernels || history.Running.Length == 0 || releases.Length <= 2)
        {
            return new OldKernels([], []);
        }

        var autoremove = await apt.SimulateAutoremove(ct);
        if (autoremove.Refusal is { } refusal)
        {
            var unprotected = releases.Except(await Protected(releases, history, ct));
            return new OldKernels([], [.. unprotected.Select(release => $"{release} (apt does not say whether it is needed: {refusal})")]);
        }

        string[] unneeded = [.. autoremove.Removed.Where(name => choice.WhyKept(name) is null && KernelPackage().IsMatch(name))];
        string[] old = [.. releases.Intersect(Releases(unneeded)).Except(await Protected(releases, history, ct))];
        var found = new OldKernels([], []);
        foreach (var release in old)
        {
            // Flavours of one version share packages.
            var own = unneeded.Where(name => BelongsTo(name, release) && !releases.Except(old).Any(kept => BelongsTo(name, kept)));
            string[] packages = [.. found.Packages.Union(own)];
            found = Objection(await apt.SimulateRemoval(packages, ct), packages) is { } objection
                ? found with { Refusals = [.. found.Refusals, $"{release} ({objection})"] }
                : found with { Packages = packages };
        }

        return found;
    }

    private static string? Objection(AptForecast forecast, string[] packages)
    {
        string[] others = [.. forecast.Removed.Except(packages), .. forecast.Unpacked.Keys];
        return forecast.Refusal ?? (others.Length > 0 ? $"removing it would also change {string.Join(", ", others)}" : null);
    }

    /// <summary>Where the kernel that ran before is unknown or gone, the next older one takes its place.</summary>
    private static async Task<string[]> Protected(string[] releases, KernelHistory history, CancellationToken ct)
    {
        string? newest = null, older = null;
        foreach (var release in releases)
        {
            if (newest is null || await Apt.IsLower(newest, release, ct))
            {
                newest = release;
            }

            if (await Apt.IsLower(release, history.Running, ct) && (older is null || await Apt.IsLower(older, release, ct)))
            {
                older = release;
            }
        }

        string?[] kept = [history.Running, newest, releases.Contains(history.Previous) ? history.Previous : older];
        return [.. kept.OfType<string>()];
    }

    /// <summary>Headers are named without the flavour, as in <c>linux-headers-6.8.0-31</c>.</summary>
    private static bool BelongsTo(string package, string release) =>
        (package + "-").Contains($"-{Flavour().Replace(release, "")}-", StringComparison.Ordinal);

    [GeneratedRegex("^linux-image-(unsigned-)?(?!.*-dbg)(?<release>[0-9][^:]*?)(-unsigned)?(:.*)?$")]
    private static partial Regex Image();

    /// <summary>As apt's setting VersionedKernelPackages has them.</summary>
    [GeneratedRegex("^(linux-.*|.*-modules|.*-kernel)-[0-9]")]
    private static partial Regex KernelPackage();

    [GeneratedRegex("-[a-z].*")]
    private static partial Regex Flavour();
}
