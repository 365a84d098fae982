using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Daytwo.Hosts.Commands;
using Daytwo.Lab.Base;
using Daytwo.Lab.Networks;
using Daytwo.Waiting;

namespace Daytwo.Lab.Machines;

/// <summary>The machines of a lab: Debian with systemd and sshd, each in its own network, with its own processes and cgroups.</summary>
public sealed class LabMachines(LabPlace place, TimeProvider time)
{
    /// <summary>systemd-nspawn ends with this code when its machine restarts.</summary>
    private const string BootAgain = "while \"$@\"; [ $? = 133 ]; do :; done";

    private static readonly TimeSpan BootLimit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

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
        await Answer(machine, ct);
    }

    /// <summary>The machines whose system runs.</summary>
    public IReadOnlyList<string> Running() => [.. Names().Where(name => Detached.Find(Argument(name)).Any())];

    /// <summary>All machines that were made.</summary>
    public IReadOnlyList<string> Names() => Directory.Exists(place.File("machines"))
        ? [.. Directory.GetDirectories(place.File("machines")).Select(folder => Path.GetFileName(folder)!).Order()]
        : [];

    /// <summary>Ends machines as a power cut does. Their disks stay.</summary>
    public async Task CutPower(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        foreach (var id in names.SelectMany(name => Detached.Find(Argument(name))))
        {
            MachineProcess.CutPower(id);
        }

        await new Poll(time, PollInterval).Until(() => !Running().Intersect(names).Any(), ct);
    }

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

    private void Boot(string name) => Detached.Start(
        $"{place.Of(name)}/console.log",
        "sh",
        [
            "-c", BootAgain, "sh", "systemd-nspawn",
            "--quiet", Argument(name), "--machine=" + place.NetworkOf(name), "--hostname=" + name, "--register=no", "--keep-unit",
            "--network-namespace-path=/run/netns/" + place.NetworkOf(name), "--boot", "--capability=all",
            "--system-call-filter=@keyring bpf @module", "--resolv-conf=off", "--timezone=off", "--link-journal=no", "--console=pipe",
            // Images are unpacked as overlays, which cannot lie on another.
            $"--bind={place.Of(name)}/containerd:/var/lib/containerd",
            .. Cgroups.AreUnified ? [] : DebianRelease.Of(place).CgroupV1Arguments,
        ],
        Cgroups.Create(place.NetworkOf(name)),
        new Dictionary<string, string> { ["SYSTEMD_NSPAWN_API_VFS_WRITABLE"] = "network" });

    private string Argument(string name) => "--directory=" + place.RootOf(name);

    private async Task Answer(LabMachine machine, CancellationToken ct)
    {
        var ssh = new IPEndPoint(IPAddress.Parse(machine.Address), 22);
        try
        {
            using var _ = await new Poll(time, PollInterval, BootLimit)
                .Retry(async () => await NetworkNamespace.Connect(place.NetworkOf(machine.Name), ssh, ct), e => e is SocketException, ct);
        }
        catch (SocketException e)
        {
            throw new LabException(string.Create(
                CultureInfo.InvariantCulture,
                $"{machine.Name} did not boot within {BootLimit.TotalSeconds} s; its console is in {place.Of(machine.Name)}/console.log"), e);
        }
    }
}
