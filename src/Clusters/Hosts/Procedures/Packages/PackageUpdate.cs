using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Services;

namespace Daytwo.Hosts.Packages;

/// <summary>Finds and installs updates of the operating system.</summary>
/// <remarks>
/// Guarantees: nothing is removed or downgraded, and nothing is installed in another version than the agreed one. After a power cut the
/// same order finishes what dpkg had begun. Success is what dpkg's database says afterwards.
/// </remarks>
internal sealed class PackageUpdate(Machine machine)
{
    private const string NoApt = "has no apt, so it gets reboots but no updates";

    /// <summary>There from before the first change until the end, so that a repeated order knows of the first try.</summary>
    private const string Intent = MachineFiles.Own + "packages-begun";

    public async Task<FoundUpdates> Find(UpdateSearch search, CancellationToken ct)
    {
        if (machine.Packages is not { } apt)
        {
            return new FoundUpdates(new Dictionary<string, string>(), IsOutdated: false, NoApt);
        }

        await apt.AwaitUnit(ct);
        await apt.Refresh(ct);
        if (search.OnlySecurity && !await apt.HasSecuritySource(ct))
        {
            throw new HostException(
                "none of its package sources has 'security' in its suite or label, so it would never get an update: "
                + "add the distribution's security suite, or set spec.system.updates to All");
        }

        var (choice, system) = (await UpdateChoice.Read(apt, ct), await SystemPrefix(apt, ct));
        var newest = choice.Newest(search.OnlySecurity);
        var wanted = await choice.Lacking(Own(search.Agreed, system), ct);
        await AddInstallable(choice, wanted, [.. newest.Where(one => !wanted.ContainsKey(one.Key) && !choice.Stays(one.Key))], ct);
        var changes = await choice.WithDependencies(wanted, ct);
        if (changes.Count > 0 && !apt.HasOpenJournal())
        {
            // Now, so that the archive may move on during the soak, and a drained machine does not wait for it.
            await apt.Download(wanted, ct);
        }

        string[] left = [.. newest.Keys.Except(changes.Keys).Order(StringComparer.Ordinal)];
        return new FoundUpdates(
            changes.ToDictionary(change => system + change.Key, change => change.Value, StringComparer.Ordinal),
            IsOutdated: changes.Count > 0 || choice.HasUnfinishedWork,
            Note("keeps packages that are held, belong to the cluster, or conflict with others", left));
    }

    /// <exception cref="HostException">The machine may have changed, and does not have all versions.</exception>
    public async Task<InstalledUpdates> Install(IReadOnlyDictionary<string, string> versions, CancellationToken ct)
    {
        if (machine.Packages is not { } apt)
        {
            return new InstalledUpdates(Refusal: null, NoApt);
        }

        await apt.AwaitUnit(ct);
        var agreed = Own(versions, await SystemPrefix(apt, ct));
        var choice = await UpdateChoice.Read(apt, ct);
        if (machine.Files.Exists(Intent))
        {
            await new MachineReboot(machine).CheckQuorum(ct);
        }
        else
        {
            if (await Refusal(choice, agreed, ct) is { } refusal)
            {
                return new InstalledUpdates(refusal, Note: null);
            }

            machine.Files.Delete(Apt.Log);
            machine.Files.Write(Intent, "", MachineFiles.Private);
        }

        try
        {
            await Change(apt, choice, agreed, ct);
        }
        catch (HostException) when (!ct.IsCancellationRequested)
        {
            machine.Files.Delete(Intent);
            throw;
        }

        machine.Files.Delete(Intent);
        var kept = AptOutput.KeptFiles(machine.Files.Read(Apt.Log) ?? "");
        return new InstalledUpdates(Refusal: null, Note("keeps edited files whose packages have a new version, in FILE.dpkg-dist", kept));
    }

    private static Dictionary<string, string> Own(IReadOnlyDictionary<string, string> versions, string system) => versions
        .Where(package => package.Key.StartsWith(system, StringComparison.Ordinal))
        .ToDictionary(package => package.Key[system.Length..], package => package.Value, StringComparer.Ordinal);

    private static string? Note(string what, string[] names) => names.Length == 0 ? null : $"{what}: {string.Join(", ", names)}";

    /// <summary>One update that cannot be installed must not keep the others back, so a list that fails is tried in halves.</summary>
    private static async Task AddInstallable(
        UpdateChoice choice, Dictionary<string, string> wanted, KeyValuePair<string, string>[] updates, CancellationToken ct)
    {
        try
        {
            await choice.WithDependencies(wanted.Concat(updates).ToDictionary(), ct);
            Array.ForEach(updates, update => wanted.Add(update.Key, update.Value));
        }
        catch (HostException)
        {
            if (updates.Length > 1)
            {
                await AddInstallable(choice, wanted, updates[..(updates.Length / 2)], ct);
                await AddInstallable(choice, wanted, updates[(updates.Length / 2)..], ct);
            }
        }
    }

    /// <returns>What to ask apt for.</returns>
    private static async Task<Dictionary<string, string>> Plan(UpdateChoice choice, Dictionary<string, string> agreed, CancellationToken ct)
    {
        var wanted = await choice.Lacking(agreed, ct);
        foreach (var (name, version) in await choice.WithDependencies(wanted, ct))
        {
            if (agreed.GetValueOrDefault(name) != version)
            {
                throw new HostException($"the updates need {name} {version} now, which is not among the versions of this run");
            }
        }

        return wanted;
    }

    private async Task<string?> Refusal(UpdateChoice choice, Dictionary<string, string> agreed, CancellationToken ct)
    {
        try
        {
            var wanted = await Plan(choice, agreed, ct);
            if (!machine.Packages!.HasOpenJournal())
            {
                await machine.Packages.Download(wanted, ct);
            }

            // The scripts of packages restart whatever they like, the network included.
            await new MachineReboot(machine).CheckQuorum(ct);
            return null;
        }
        catch (HostException e)
        {
            return e.Message;
        }
    }

    private async Task Change(Apt apt, UpdateChoice choice, Dictionary<string, string> agreed, CancellationToken ct)
    {
        var wasInterrupted = choice.HasUnfinishedWork;
        if (wasInterrupted)
        {
            await apt.ConfigurePending(ct);
            choice = await UpdateChoice.Read(apt, ct);
        }

        await apt.Install(await Plan(choice, agreed, ct), ct);
        var after = await UpdateChoice.Read(apt, ct);
        if (after.HasUnfinishedWork || (await after.Lacking(agreed, ct)).Count > 0)
        {
            var end = (machine.Files.Read(Apt.Log) ?? "").Trim().Split('\n', StringSplitOptions.TrimEntries).TakeLast(8);
            throw new HostException($"apt did not install all updates. The end of {Apt.Log}: {string.Join("; ", end)}");
        }

        var need = new RebootNeed(machine);
        // A machine that lost its power has booted with half of the update.
        if (wasInterrupted || need.UsesReplacedLibraries())
        {
            need.Mark();
        }
    }

    /// <summary>Such as <c>debian-12-amd64/</c>. Versions can be compared only within one system.</summary>
    private async Task<string> SystemPrefix(Apt apt, CancellationToken ct)
    {
        var facts = new FactsReader(machine);
        return $"{facts.Release("ID")}-{facts.Release("VERSION_ID")}-{await apt.Architecture(ct)}/";
    }
}
