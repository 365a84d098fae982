using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Procedures.Facts;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Packages;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>Finds and installs updates of the operating system.</summary>
/// <remarks>
/// Guarantees: nothing is downgraded, nothing but old kernels is removed, and nothing is installed in another version than the agreed one.
/// After a power cut the same order finishes what dpkg had begun. Success is what dpkg's database says afterwards.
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

        new KernelHistory(machine.Files).Note();
        await apt.AwaitUnit(ct);
        await apt.Refresh(ct);
        var system = await SystemPrefix(apt, ct);
        var agreed = Own(search.Agreed, system);
        var choice = await UpdateChoice.Read(machine, agreed, ct);
        if (search.OnlySecurity && !choice.HasSourceOfFixes)
        {
            throw new HostException(
                "none of its package sources has 'security' in its suite or label, or is one that unattended-upgrades takes, so it would "
                + "never get an update: add the distribution's security suite, or set spec.system.updates to All");
        }

        var selection = await UpdateSelection.Make(apt, choice, agreed, search.OnlySecurity, ct);
        var refused = selection.Left.Where(one => one.IsRefusedFix);
        PackageTroubles.NoteRefusedFixes(machine.Files, refused.Select(fix => (choice.Installed[fix.Package], fix.Reason)));
        var old = await Prepare(apt, choice, selection.Changes, ct);
        string[] left =
        [
            .. selection.Left.Select(one => $"{one.Package} ({one.Reason})"),
            .. old.Refusals.Select(refusal => $"the removal of kernel {refusal}"),
        ];
        return new FoundUpdates(
            selection.Changes.ToDictionary(change => system + change.Key, change => change.Value, StringComparer.Ordinal),
            IsOutdated: selection.Changes.Count > 0 || old.Packages.Length > 0 || choice.HasUnfinishedWork,
            Note("leaves out", left));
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
        if (machine.Files.Exists(Intent))
        {
            await new MachineReboot(machine).CheckQuorum(ct);
        }
        else
        {
            if (await Refusal(apt, agreed, ct) is { } refusal)
            {
                return refusal;
            }

            machine.Files.Delete(Apt.Log);
            machine.Files.Write(Intent, "", MachineFiles.Private);
        }

        try
        {
            await Change(apt, agreed, ct);
        }
        catch (HostException) when (!ct.IsCancellationRequested)
        {
            machine.Files.Delete(Intent);
            throw;
        }

        machine.Files.Delete(Intent);
        var uncleaned = await apt.DeleteDownloads(ct) is { } complaint ? $"keeps its downloads in {Apt.Folder}: {complaint.Trim()}" : null;
        var kept = AptLog.KeptFiles(machine.Files.Read(Apt.Log) ?? "");
        var edited = Note("keeps edited files whose packages have a new version, in FILE.dpkg-dist:", kept);
        return new InstalledUpdates(Refusal: null, edited ?? uncleaned);
    }

    private static Dictionary<string, string> Own(IReadOnlyDictionary<string, string> versions, string system) => versions
        .Where(package => package.Key.StartsWith(system, StringComparison.Ordinal))
        .ToDictionary(package => package.Key[system.Length..], package => package.Value, StringComparer.Ordinal);

    private static string? Note(string what, string[] names) => names.Length == 0 ? null : $"{what} {string.Join(", ", names)}";

    /// <summary>What to ask apt for, and the versions that the machine gets by it.</summary>
    internal static async Task<(Installation Order, Dictionary<string, string> Changes)> Plan(
        UpdateChoice choice, Dictionary<string, string> agreed, CancellationToken ct)
    {
        var order = choice.Installation(await choice.Lacking(agreed, ct), choice.Permitted(agreed));
        var forecast = await choice.Forecast(order, ct);
        if (forecast.Refusal is { } refusal)
        {
            throw new HostException($"apt refuses the updates of this run: {refusal}");
        }

        foreach (var (name, version) in forecast.Unpacked)
        {
            if (agreed.GetValueOrDefault(name) != version)
            {
                throw new HostException($"the updates need {name} {version} now, which is not among the versions of this run");
            }
        }

        return (order, forecast.Unpacked);
    }

    /// <summary>All that comes before the first change. The check does it, too, so that a drained machine waits for no download.</summary>
    private async Task<OldKernels> Prepare(Apt apt, UpdateChoice choice, Dictionary<string, string> versions, CancellationToken ct)
    {
        var (order, changes) = await Plan(choice, versions, ct);
        if (order.Upgrades.Count > 0 && !apt.HasOpenJournal())
        {
            await apt.Download(order, ct);
        }

        var old = await OldKernels.Find(machine, choice, ct);
        await new UpdateRoom(machine.Files, choice).Require(apt, changes, old, ct);
        return old;
    }

    private async Task<InstalledUpdates?> Refusal(Apt apt, Dictionary<string, string> agreed, CancellationToken ct)
    {
        try
        {
            await Prepare(apt, await ReadChoice(apt, agreed, ct), agreed, ct);
        }
        catch (HostException e)
        {
            return new InstalledUpdates(e.Message, Note: null) { NeedsCheck = true };
        }

        try
        {
            // The scripts of packages restart whatever they like, the network included.
            await new MachineReboot(machine).CheckQuorum(ct);
            return null;
        }
        catch (HostException e)
        {
            return new InstalledUpdates(e.Message, Note: null);
        }
    }

    private async Task Change(Apt apt, Dictionary<string, string> agreed, CancellationToken ct)
    {
        var choice = await ReadChoice(apt, agreed, ct);
        var wasInterrupted = choice.HasUnfinishedWork;
        if (wasInterrupted)
        {
            await apt.ConfigurePending(ct);
            choice = await UpdateChoice.Read(machine, agreed, ct);
        }

        // First, because a new kernel needs their room.
        var old = (await OldKernels.Find(machine, choice, ct)).Packages;
        if (old.Length > 0)
        {
            await apt.Remove(old, ct);
            choice = await UpdateChoice.Read(machine, agreed, ct);
        }

        if (old.Any(choice.Installed.ContainsKey))
        {
            throw Failure("apt did not remove the old kernels");
        }

        await apt.Install((await Plan(choice, agreed, ct)).Order, ct);
        var after = await UpdateChoice.Read(machine, agreed, ct);
        if (after.HasUnfinishedWork || (await after.Lacking(agreed, ct)).Count > 0)
        {
            throw Failure("apt did not install all updates");
        }

        var need = new RebootNeed(machine);
        // A machine that lost its power has booted with half of the update.
        if (wasInterrupted || need.UsesReplacedLibraries())
        {
            need.Mark();
        }
    }

    /// <summary>The lists are missing if somebody has cleaned /var/cache, or an earlier release of the agent has made the check.</summary>
    private async Task<UpdateChoice> ReadChoice(Apt apt, Dictionary<string, string> agreed, CancellationToken ct)
    {
        if (!apt.HasLists())
        {
            await apt.Refresh(ct);
        }

        return await UpdateChoice.Read(machine, agreed, ct);
    }

    private HostException Failure(string what) => new($"{what}. From {Apt.Log}: {AptLog.FirstCause(machine.Files.Read(Apt.Log) ?? "")}");

    /// <summary>Such as <c>debian-12-amd64/</c>. Versions can be compared only within one system.</summary>
    private async Task<string> SystemPrefix(Apt apt, CancellationToken ct)
    {
        var facts = new FactsReader(machine);
        return $"{facts.Release("ID")}-{facts.Release("VERSION_ID")}-{await apt.Architecture(ct)}/";
    }
}
