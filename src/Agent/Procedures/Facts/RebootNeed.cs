using System.Collections.Concurrent;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Services;

namespace Daytwo.Agent.Procedures.Facts;

/// <summary>Whether an update needs a reboot, as each distribution says it.</summary>
internal sealed class RebootNeed(Machine machine)
{
    /// <summary>Of Debian and Ubuntu; of SUSE; of systems that are updated as an image.</summary>
    private static readonly string[] Markers = ["/run/reboot-required", "/run/reboot-needed", "/run/ostree/staged-deployment"];

    /// <summary>RHEL, Fedora and Amazon Linux leave no file. The first of these commands that is installed is asked.</summary>
    private static readonly string[][] Questions = [["needs-restarting", "-r"], ["dnf", "needs-restarting", "-r", "--disablerepo=*"]];

    private static readonly string[] PackageDatabases = ["/var/lib/rpm/rpmdb.sqlite", "/var/lib/rpm/Packages"];

    /// <summary>Asking takes seconds, so an answer counts for this long, or until packages change.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(15);

    private static readonly ConcurrentDictionary<string, (bool IsNeeded, long At, FileStamps Packages)> Known = new();

    /// <param name="kernel">The release that runs.</param>
    public async Task<bool> Read(string kernel, CancellationToken ct)
    {
        var files = machine.Files;
        if (Markers.Any(files.Exists) || HasNewKernelPackage())
        {
            return true;
        }

        // Arch Linux replaces the files of the running kernel.
        if (files.Exists("/etc/arch-release") && files.HasFolder("/usr/lib/modules"))
        {
            return !files.HasFolder("/usr/lib/modules/" + kernel);
        }

        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Where(folder => folder.StartsWith('/')).ToArray();
        foreach (var question in Questions)
        {
            if (folders.Select(folder => files.Locate($"{folder}/{question[0]}")).FirstOrDefault(File.Exists) is { } program)
            {
                return await Ask(program, question[1..], ct);
            }
        }

        return false;
    }

    /// <summary>Says that the machine needs a reboot, as its packages do.</summary>
    public void Mark() => machine.Files.Write(Markers[0], "*** System restart required ***\n", MachineFiles.Public);

    /// <summary>Whether a service still runs with the old version of a library, and so with its faults.</summary>
    public bool UsesReplacedLibraries() => ProcessTable.Read(machine.Files.Locate(""))
        .Select(process => machine.Files.Locate($"/proc/{process.Id}/"))
        .Where(folder => ProcessTable.Text(folder + "cgroup").Contains(".service\n", StringComparison.Ordinal))
        .SelectMany(folder => ProcessTable.Text(folder + "maps").Split('\n'))
        .Any(line => line.Split(' ') is [_, "r-xp", .., var file, "(deleted)"] && file.Split('/') is ["", "lib", ..] or ["", "usr", "lib", ..]);

    /// <summary>On Debian only a hook of unattended-upgrades leaves a marker after a new kernel, and that package is optional.</summary>
    private bool HasNewKernelPackage()
    {
        var files = machine.Files;
        if (!files.HasFolder("/boot") || ProcessStart.Of(1, files) is not { } booted)
        {
            return false;
        }

        return Directory.EnumerateFiles(files.Locate("/boot"), "vmlinuz-*", new EnumerationOptions())
            .Select(kernel => $"/var/lib/dpkg/info/linux-image-{Path.GetFileName(kernel)["vmlinuz-".Length..]}.list")
            .Any(unpacked => StartFiles.IsNewer(unpacked, booted, files));
    }

    private async Task<bool> Ask(string program, string[] arguments, CancellationToken ct)
    {
        if (Known.TryGetValue(program, out var known) && machine.Time.GetElapsedTime(known.At) < MaxAge && !known.Packages.HaveChanged)
        {
            return known.IsNeeded;
        }

        var packages = new FileStamps(PackageDatabases, machine.Files);
        // Errors end with 1 as well, and print something else.
        var isNeeded = await ProgramAnswer.Of("LC_ALL=C", program, arguments, ct) is { ExitCode: 1, Text: var text }
            && (text.Length == 0 || text.Contains("Reboot is", StringComparison.OrdinalIgnoreCase));
        Known[program] = (isNeeded, machine.Time.GetTimestamp(), packages);
        return isNeeded;
    }
}
