using Daytwo.Agent.Machines.Commands;
using Daytwo.Display;
using Daytwo.Lab.Base;
using Daytwo.Waiting;

namespace Daytwo.Lab.Machines;

/// <summary>The machines of a lab: Debian with systemd and sshd, each in its own network, with its own processes and cgroups.</summary>
public sealed class LabMachines(LabPlace place, TimeProvider time)
{
    private static readonly TimeSpan BootLimit = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Boots a machine unless it runs, and returns when it answers ssh. A machine that was there before finds its disk as it left it.
    /// </summary>
    /// <param name="shared">A folder whose files the machine sees, such as programs; may be null.</param>
    public async Task Start(LabMachine machine, string? shared, CancellationToken ct)
    {
        var folder = place.Of(machine.Name);
        if (Running().Contains(machine.Name))
        {
            return;
        }

        foreach (var part in new[] { "disk", "work", "root", "containerd" })
        {
            Directory.CreateDirectory($"{folder}/{part}");
        }

        if (!Mounts().Contains($"{folder}/root"))
        {
            var debian = DebianBase.FolderOf(DebianRelease.Of(place));
            MachineSetup.Write($"{folder}/disk", machine.Files);
            await Command.Run(
                "mount",
                [
                    "-t", "overlay", place.NetworkOf(machine.Name), "-o",
                    $"lowerdir={(shared is null ? "" : shared + ":")}{debian},upperdir={folder}/disk,workdir={folder}/work",
                    $"{folder}/root",
                ],
                ct);
        }

        Boot(machine.Name);
        await AwaitSsh(machine.Name, ct);
    }

    /// <summary>The machines whose system runs, or is between two boots.</summary>
    public IReadOnlyList<string> Running()
    {
        var arguments = ProcessTable.Read().SelectMany(process => process.Words).ToHashSet(StringComparer.Ordinal);
        return [.. Names().Where(name => arguments.Contains(Argument(name)))];
    }

    /// <summary>All machines that were made.</summary>
    public IReadOnlyList<string> Names() => Directory.Exists(place.File("machines"))
        ? [.. Directory.GetDirectories(place.File("machines")).Select(folder => Path.GetFileName(folder)!).Order()]
        : [];

    /// <summary>Ends machines as a power cut does. Their disks stay.</summary>
    public async Task CutPower(IReadOnlyCollection<string> names, CancellationToken ct) => await new Poll(time, PollInterval).Until(
        () =>
        {
            // Again and again, because a machine between two boots has no process that could be ended yet.
            foreach (var id in names.SelectMany(name => Detached.Find(Argument(name))))
            {
                MachineProcess.CutPower(id);
            }

            return !Running().Intersect(names).Any();
        },
        ct);

    /// <summary>A machine that hangs does not react.</summary>
    internal void AskToReboot(string name)
    {
        foreach (var id in Detached.Find(Argument(name)))
        {
            MachineProcess.AskToReboot(id);
        }
    }

    /// <summary>Ends all machines at once and removes their mounts and cgroups.</summary>
    public Task Remove(CancellationToken ct) => Remove(Names(), ct);

    /// <summary>Ends machines at once and removes everything of them.</summary>
    public async Task Remove(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        await CutPower(names, ct);
        foreach (var name in names)
        {
            foreach (var mount in Mounts().Where(mount => mount.StartsWith(place.Of(name) + "/", StringComparison.Ordinal)))
            {
                await Command.Run("umount", [mount], ct);
            }

            Cgroups.Remove(place.NetworkOf(name));
            Directory.Delete(place.Of(name), recursive: true);
        }
    }

    /// <summary>What is mounted below the lab's folder, the innermost first.</summary>
    private string[] Mounts() =>
    [
        .. File.ReadLines("/proc/mounts")
            .Select(line => line.Split(' ')[1])
            .Where(path => path.StartsWith(place.Folder + "/", StringComparison.Ordinal))
            .Reverse(),
    ];

    private void Boot(string name) => BootLoop.Start(
        $"{place.Of(name)}/console.log",
        place.NetworkOf(name),
        [
            "--quiet", Argument(name), "--machine=" + place.NetworkOf(name), "--hostname=" + name, "--register=no", "--keep-unit",
            "--network-namespace-path=/run/netns/" + place.NetworkOf(name), "--boot", "--capability=all",
            "--system-call-filter=@keyring bpf @module", "--resolv-conf=off", "--timezone=off", "--link-journal=no", "--console=pipe",
            // Images are unpacked as overlays, which cannot lie on another.
            $"--bind={place.Of(name)}/containerd:/var/lib/containerd",
            .. Cgroups.AreUnified ? [] : DebianRelease.Of(place).CgroupV1Arguments,
        ]);

    private string Argument(string name) => "--directory=" + place.RootOf(name);

    /// <summary>Looks at the machine's sockets. sshd locks out an address that connects often without logging in.</summary>
    private bool ListensForSsh(string name) => Detached.Find(Argument(name)).Any(id => MachineProcess.Listens(id, 22));

    private async Task AwaitSsh(string name, CancellationToken ct)
    {
        // A process shows no arguments while it becomes another program, so one look does not prove that the machine is gone.
        const int EnoughMisses = 5;
        var misses = 0;
        await new Poll(time, PollInterval, BootLimit).Until(
            () =>
            {
                misses = Running().Contains(name) ? 0 : misses + 1;
                return misses == EnoughMisses || ListensForSsh(name);
            },
            ct);
        if (!ListensForSsh(name))
        {
            var console = $"{place.Of(name)}/console.log";
            var what = misses == EnoughMisses ? "ended while it booted" : $"did not boot within {Human.Duration(BootLimit)}";
            throw new LabException($"{name} {what}; its console, {console}, ends with: {ProcessTable.Text(console).Trim().Split('\n')[^1]}");
        }
    }
}
