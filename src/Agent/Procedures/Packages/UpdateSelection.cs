using Daytwo.Agent.Machines.Packages;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>An update that a machine does not get.</summary>
/// <param name="IsRefusedFix">Whether it is a security fix that apt refuses. What the owner holds back is not.</param>
internal sealed record LeftOut(string Package, string Reason, bool IsRefusedFix);

/// <summary>Selects as many updates as apt can install together.</summary>
/// <remarks>
/// Guarantees: the agreed versions stay as they are. An update is left out only after apt has refused it by itself, next to all that were
/// selected.
/// </remarks>
internal sealed class UpdateSelection
{
    private readonly Apt _apt;
    private readonly UpdateChoice _choice;
    private readonly Dictionary<string, string> _required;
    private readonly Dictionary<string, string> _agreed;
    private readonly Dictionary<string, string> _refusals = new(StringComparer.Ordinal);

    private UpdateSelection(Apt apt, UpdateChoice choice, Dictionary<string, string> required, Dictionary<string, string> agreed) =>
        (_apt, _choice, _required, _agreed) = (apt, choice, required, agreed);

    /// <summary>The versions that are new to the machine, with dependencies.</summary>
    public Dictionary<string, string> Changes { get; private set; } = [];

    public IReadOnlyList<LeftOut> Left { get; private set; } = [];

    /// <exception cref="HostException">The machine cannot get the agreed versions.</exception>
    public static async Task<UpdateSelection> Make(
        Apt apt, UpdateChoice choice, IReadOnlyDictionary<string, string> agreed, bool onlyFixes, CancellationToken ct)
    {
        var selection = new UpdateSelection(apt, choice, await choice.Lacking(agreed, ct), choice.Permitted(agreed));
        if (!onlyFixes)
        {
            await selection.AddNewest(onlyFixes: false, ct);
        }

        // Where the newest version is refused, the older one with the fix may not be.
        await selection.AddNewest(onlyFixes: true, ct);
        if (await selection.Add([], [], ct) is { } refusal)
        {
            throw new HostException($"apt refuses the updates of this run: {refusal}");
        }

        selection.Left = [.. selection.Unselected().Select(package => selection.Explain(package, onlyFixes)).OfType<LeftOut>()];
        return selection;
    }

    private static Dictionary<string, string> Overlay(params IEnumerable<KeyValuePair<string, string>>[] layers)
    {
        var all = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, version) in layers.SelectMany(layer => layer))
        {
            all[name] = version;
        }

        return all;
    }

    /// <summary>In the order in which unattended-upgrades tries them, which decides between updates that exclude each other.</summary>
    private IEnumerable<string> Unselected() => _choice.Installed.Keys
        .Where(name => !Changes.ContainsKey(name) && !_required.ContainsKey(name))
        .Order(StringComparer.Ordinal);

    private KeyValuePair<string, string>[] Newest(IEnumerable<string> packages, bool onlyFixes) =>
    [
        .. from name in packages
           let version = _choice.WhyKept(name) is null ? _choice.Newest(name, onlyFixes) : null
           where version is not null
           select KeyValuePair.Create(name, version),
    ];

    private async Task AddNewest(bool onlyFixes, CancellationToken ct)
    {
        var updates = Newest(Unselected(), onlyFixes);
        if (updates.Length == 0)
        {
            return;
        }

        // With these pins an update brings those that belong to it. So a list can be tried in parts.
        var pins = onlyFixes ? await WithNewDependencies(Overlay(updates), ct) : Overlay(updates);
        await AddInHalves(updates, pins, ct);
        foreach (var update in updates.Where(one => !Changes.ContainsKey(one.Key)))
        {
            await AddAlone(update, pins, ct);
        }
    }

    /// <summary>Left to itself, apt would take the newest version of a new dependency, and a fix may need exactly its own.</summary>
    private async Task<Dictionary<string, string>> WithNewDependencies(Dictionary<string, string> fixes, CancellationToken ct)
    {
        var seen = _choice.Installed.Keys.ToHashSet(StringComparer.Ordinal);
        var (all, found) = (fixes, fixes);
        while (found.Count > 0)
        {
            string[] dependencies = [.. (await _apt.Dependencies(found, ct)).Where(seen.Add)];
            await _choice.LookUp(dependencies, ct);
            found = Overlay(Newest(dependencies, onlyFixes: true));
            all = Overlay(all, found);
        }

        return all;
    }

    private async Task AddInHalves(KeyValuePair<string, string>[] updates, Dictionary<string, string> pins, CancellationToken ct)
    {
        if (await Add(Overlay(updates), pins, ct) is not null && updates.Length > 1)
        {
            await AddInHalves(updates[..(updates.Length / 2)], pins, ct);
            await AddInHalves(updates[(updates.Length / 2)..], pins, ct);
        }
    }

    private async Task AddAlone(KeyValuePair<string, string> update, Dictionary<string, string> pins, CancellationToken ct)
    {
        var alone = Overlay([update]);
        if (await Add(alone, pins, ct) is not { } refusal || await Add(alone, [], ct) is null)
        {
            return;
        }

        // It may need more than the fix of a package that is selected already.
        var own = await _choice.Forecast(_choice.Installation(alone, _agreed), ct);
        if (own.Refusal is not null || await Add(own.Unpacked, pins, ct) is not null)
        {
            _refusals[update.Key] = refusal;
        }
    }

    /// <summary>Selects these versions, if apt can install them with all that is selected.</summary>
    /// <returns>apt's reason, if it cannot.</returns>
    private async Task<string?> Add(Dictionary<string, string> versions, Dictionary<string, string> pins, CancellationToken ct)
    {
        var wanted = Overlay(Changes, versions, _required);
        var upgrades = Overlay(wanted.Where(one => _choice.Installed.ContainsKey(one.Key)));
        var forecast = await _choice.Forecast(_choice.Installation(upgrades, Overlay(pins, wanted, _agreed)), ct);
        if (forecast.Refusal is null)
        {
            Changes = forecast.Unpacked;
        }

        return forecast.Refusal;
    }

    private LeftOut? Explain(string package, bool onlyFixes)
    {
        if (_refusals.TryGetValue(package, out var refusal))
        {
            return new LeftOut(package, refusal, IsRefusedFix: _choice.Newest(package, onlyFixes: true) is not null);
        }

        var hasUpdate = _choice.HasNewerFix(package) || _choice.Newest(package, onlyFixes) is not null;
        return hasUpdate ? new LeftOut(package, _choice.WhyKept(package) ?? "pinned", IsRefusedFix: false) : null;
    }
}
