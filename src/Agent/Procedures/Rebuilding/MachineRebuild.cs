using System.Text;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.AgentApi.State;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>Turns a stock system into a machine of an adopted cluster, from its sealed copy.</summary>
/// <remarks>Guarantees: only an empty machine is written to. Every step can be repeated after an interruption.</remarks>
internal sealed class MachineRebuild(Machine machine, ProgramStore programs)
{
    private const string Journal = RebuildJournal.Path;

    /// <summary>They need no etcd, and the control plane may need them.</summary>
    private static readonly string[] Helpers = ["containerd", "haproxy"];

    /// <summary>In which programs need each other.</summary>
    private static readonly string[] Order = [.. Helpers, .. ComponentPrograms.OfKubernetesAndEtcd, "daytwo"];

    private readonly MachineFiles _files = machine.Files;

    public static bool IsUnfinished(MachineFiles files) => files.Exists(Journal);

    /// <summary>A stock system may have HAProxy, containerd and a kubelet without a cluster, whose packages start them.</summary>
    public async Task<RebuildState> Read(CancellationToken ct)
    {
        if (_files.Read(Journal) is { } text)
        {
            return new RebuildState(null, JsonSerializer.Deserialize(text, HostsJson.Default.RebuildJournal));
        }

        // 'daytwo install' cannot tell a new load balancer from one with an unknown proxy, so it may have an agent by now.
        if (ProfileFile.Read(_files) is { } profile && (!profile.Adopted || _files.Exists(MachineSealing.ChoicePath)))
        {
            return new RebuildState($"it is {profile.Name} of the cluster '{profile.Cluster}'", null);
        }

        var running = await machine.ReadProcesses(ct);
        var service = running.Services.Concat(running.Stopped).FirstOrDefault(one => !Helpers.Contains(one.Name) && !HasNeverJoined(one));
        return new RebuildState(service is null ? null : $"it has {service.Unit}", null);

        bool HasNeverJoined(ServiceProcess one) =>
            one.Name == "kubelet" && !_files.Exists(one.Flags.GetValueOrDefault("kubeconfig", "/")) && !KubeadmInstall.HasSetUpKubelet(_files)
            && KubeadmInstall.Installed(_files).ContainsKey("kubelet");
    }

    public async Task<string[]> Lacked(SavedProgram[] wanted, CancellationToken ct) =>
        [.. programs.Missing((await NotInPlace(wanted, ct)).Select(program => program.Digest))];

    /// <exception cref="HostException">The machine is not empty, or lacks a program; nothing was changed.</exception>
    public async Task Place(RebuildOrder order, Action<string> progress, CancellationToken ct)
    {
        var (state, saved) = (await Read(ct), order.Saved);
        var journal = new RebuildJournal(order.Cluster, order.Machine, order.Copy, IsPlaced: false, saved.OtherUnits);
        if (state.Occupant is not null || (state.Begun is { } other && (other.Cluster, other.Machine) != (order.Cluster, order.Machine)))
        {
            throw new HostException($"only an empty machine is rebuilt, and {state.Occupant ?? $"this one is becoming {state.Begun!.Machine}"}");
        }

        if (state.Begun is null && saved.DataFolder is { } folder && _files.HasFolder(folder + "/member"))
        {
            RemoveIfEmpty(folder + "/member");
        }

        if (state.Begun is { IsPlaced: true } begun && begun.Copy == order.Copy)
        {
            return;
        }

        var notInPlace = await NotInPlace(saved.Programs, ct);
        var lacked = programs.Missing(notInPlace.Select(program => program.Digest));
        if (saved.Programs.FirstOrDefault(program => !program.IsOptional && lacked.Contains(program.Digest)) is { } missing)
        {
            throw new HostException($"{missing.Name} with the SHA-256 {missing.Digest} has not been sent to this machine");
        }

        Write(journal);
        var profile = PlaceProfile(saved);
        await new RebuildBlocks(machine, profile).Set(saved.DataFolder, ct);
        await PlaceAccountsAndNames(saved, ct);
        progress($"write {saved.Files.Count(file => file.Kind == SavedKind.File)} files");
        var placing = new FilePlacing(_files);
        var pods = (saved.Pods ?? []).ToDictionary(pod => pod.Manifest, StringComparer.Ordinal);
        saved.Files.Where(file => file.Path != HostProfile.Path && !pods.ContainsKey(file.Path)).ToList().ForEach(placing.Place);
        foreach (var file in saved.Files.Where(file => pods.ContainsKey(file.Path)))
        {
            placing.PlaceStopped(file, pods[file.Path].Program);
        }

        foreach (var program in notInPlace.Where(program => !lacked.Contains(program.Digest)))
        {
            await using var content = File.OpenRead(_files.Locate(ProgramStore.PathOf(program.Digest)));
            placing.Write(program.Place, content);
        }

        if (new UnitFiles(_files).CommandOf(OwnNames.AgentUnit).Words is [var agent, ..])
        {
            programs.Install(new WantedProgram("daytwo", order.Agent), agent);
        }

        await machine.Services.ReadUnits(ct);
        Write(journal with { IsPlaced = true });
    }

    /// <summary>They are restarted, since a package may have started them with its own configuration.</summary>
    public async Task StartHelpers(Action<string> progress, CancellationToken ct)
    {
        var (journal, profile) = await Placed(ct);

        // A restore needs whatever starts its components. kubelet starts none yet, since their manifests are still aside.
        var components = UnitsOf(profile, Order).Select(unit => machine.Components[unit]).ToArray();
        string[] helpers = [.. Helpers.Union(components.Select(component => component.StartedBy).OfType<string>())];
        foreach (var unit in journal.OtherUnits.Concat(UnitsOf(profile, helpers)))
        {
            progress("start " + unit);
            await machine.Components[unit].Restart(ct);
        }

        foreach (var image in components.Select(component => component.NextCommand.Image).OfType<string>())
        {
            await TryPull(image, progress, ct);
        }
    }

    /// <inheritdoc cref="MemberJoin.Run"/>
    public async Task Join(string[] members, Action<string> progress, CancellationToken ct)
    {
        await Placed(ct);
        await new MemberJoin(machine).Run(members, progress, ct);
    }

    /// <exception cref="HostException">A service does not work.</exception>
    public async Task Finish(Action<string> progress, CancellationToken ct)
    {
        var (_, profile) = await Placed(ct);
        await new RebuildBlocks(machine, profile).Lift(ct);
        foreach (var unit in UnitsOf(profile, Order))
        {
            // An agent that is older than the rebuild would keep the key that it has started with.
            if (unit == OwnNames.AgentUnit || !(await machine.Components[unit].ReadState(ct)).Active)
            {
                progress("start " + unit);
                await machine.Components[unit].Restart(ct);
            }

            if (await new ServiceHealth(machine).Await(unit, ct) is { } fault)
            {
                throw new HostException($"{unit} does not work: {fault}; '{ComponentCommands.Of(unit).Log}' there shows more");
            }

            // It has started with the certificates that were renewed.
            new RestartJournal(_files).Done(unit);
        }

        _files.Delete(Journal);
    }

    /// <summary>kubelet may have a login for the registry that ctr lacks.</summary>
    private async Task TryPull(string image, Action<string> progress, CancellationToken ct)
    {
        try
        {
            await machine.Containers.PullIfMissing(image, ct);
        }
        catch (HostException e)
        {
            progress($"leave it to kubelet to pull {image}: {e.Message}");
        }
    }

    /// <exception cref="HostException">No rebuild has got that far.</exception>
    private async Task<(RebuildJournal Journal, HostProfile Profile)> Placed(CancellationToken ct) =>
        (await Read(ct)).Begun is { IsPlaced: true } journal && ProfileFile.Read(_files) is { } profile
            ? (journal, profile)
            : throw new HostException("this machine is not being rebuilt");

    private IEnumerable<string> UnitsOf(HostProfile profile, string[] names) =>
        names.Where(name => profile.Components.Any(component => component.Program == name)).Select(profile.UnitOf)
            .Where(unit => machine.Components[unit].NextCommand.Words.Count > 0);

    /// <summary>etcd is kept from starting only for as long as that folder is missing.</summary>
    private void RemoveIfEmpty(string folder)
    {
        if (Directory.EnumerateFiles(_files.Locate(folder), "*", SearchOption.AllDirectories).Any())
        {
            throw new HostException($"only an empty machine is rebuilt, and this one has {folder}: move that folder elsewhere");
        }

        Directory.Delete(_files.Locate(folder), recursive: true);
    }

    private async Task<List<SavedProgram>> NotInPlace(SavedProgram[] wanted, CancellationToken ct)
    {
        var lacking = new List<SavedProgram>();
        foreach (var program in wanted)
        {
            if (!await IsInPlace(program, ct))
            {
                lacking.Add(program);
            }
        }

        return lacking;
    }

    /// <summary>Another build of the release will do, if root has put it there: the old one may have been lost with the machines.</summary>
    private async Task<bool> IsInPlace(SavedProgram program, CancellationToken ct) => _files.Exists(program.Place.Path)
        && (program.IsOfSystem
            || MachineSurvey.DigestOf(program.Place.Path, _files) == program.Digest
            || (program is { IsOptional: false, Version: { } release } && "v" + await ProgramVersion.Of(program.Place.Path, _files, ct) == release));

    /// <summary>With the id of this installation, by which later commands tell the machine from a copy of its disk.</summary>
    private HostProfile PlaceProfile(SavedMachine saved)
    {
        var text = saved.Files.FirstOrDefault(file => file.Path == HostProfile.Path)?.Content
            ?? throw new HostException($"the copy has no {HostProfile.Path}");
        var profile = JsonSerializer.Deserialize(Encoding.UTF8.GetString(text), ProfileJson.Default.HostProfile)!;
        profile = profile with { MachineId = (_files.Read("/etc/machine-id") ?? "").Trim() };
        _files.Write(HostProfile.Path, profile.ToJson(), MachineFiles.Private);
        return profile;
    }

    private async Task PlaceAccountsAndNames(SavedMachine saved, CancellationToken ct)
    {
        foreach (var account in saved.Accounts)
        {
            await new Accounts(_files).Create(account, ct);
        }

        var present = _files.Read("/etc/hosts") ?? "";
        var lines = saved.Hosts.Where(line => !line.StartsWith('#')).Except(present.Split('\n', StringSplitOptions.TrimEntries)).ToArray();
        if (lines.Length > 0)
        {
            // In place, because a container has this file mounted.
            _files.Append("/etc/hosts", (present.EndsWith('\n') ? "" : "\n") + string.Join('\n', lines));
        }

        // Units and kubelets go by it.
        if (saved.HostName.Length > 0 && _files.Read("/proc/sys/kernel/hostname")?.Trim() != saved.HostName)
        {
            await File.WriteAllTextAsync(_files.Locate("/etc/hostname"), saved.HostName + "\n", ct);
            await Command.Run("hostname", ["--", saved.HostName], ct);
        }
    }

    private void Write(RebuildJournal journal) =>
        _files.Write(Journal, JsonSerializer.Serialize(journal, HostsJson.Default.RebuildJournal), MachineFiles.Private);
}
