using System.Collections.Concurrent;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Services;

/// <summary>Lets an installed program read the flags of its next start. It ends at once.</summary>
internal static class StartFlags
{
    /// <summary>Other complaints may come from this trial: systemd does not show where an argument with spaces ends.</summary>
    private static readonly string[] Complaints = ["unknown flag", "flag provided but not defined", "unrecognized feature gate"];

    /// <summary>The checks of most jobs ask the same, and each start takes a tenth of a second.</summary>
    private static readonly ConcurrentDictionary<(string File, DateTime Written, string Words), bool> Accepted = new();

    /// <param name="words">The file of the program, and its arguments.</param>
    /// <returns>What it says of a flag that it does not know; null when it knows all, or cannot be tried.</returns>
    public static async Task<string?> Unknown(IReadOnlyList<string> words, MachineFiles files, CancellationToken ct)
    {
        if (words is not [['/', ..] file, ..] || !FileTrail.IsSafeToRun(files, files.Locate(file)))
        {
            return null;
        }

        var real = files.Locate(files.Resolve(file));
        var trial = (real, File.GetLastWriteTimeUtc(real), string.Join('\0', words));
        if (Accepted.ContainsKey(trial))
        {
            return null;
        }

        try
        {
            var said = await Command.Complaint(files.Locate(file), [.. words.Skip(1), "--version"], ct);
            if (said is null)
            {
                Accepted[trial] = true;
                return null;
            }

            var complaint = said.Split('\n').FirstOrDefault(line => Complaints.Any(one => line.Contains(one, StringComparison.Ordinal)));
            // Without the time and process of a log line, which would make each answer a new one.
            return complaint?.Split("\"command failed\" err=")[^1].Trim();
        }
        catch (HostException)
        {
            // The program is missing or damaged, which says nothing about the flags.
            return null;
        }
    }

    /// <summary>Tries other flags than those of its unit on a program of this machine.</summary>
    /// <inheritdoc cref="Unknown(IReadOnlyList{string}, MachineFiles, CancellationToken)" path="/returns"/>
    public static async Task<string?> Unknown(Machine machine, string program, IEnumerable<string> arguments, CancellationToken ct)
    {
        if (ProfileFile.Read(machine.Files) is not { } profile
            || (await machine.Components[profile.UnitOf(program)].ReadStart(ct)).Words is not [var file, ..])
        {
            return null;
        }

        return await Unknown([file, .. arguments], machine.Files, ct);
    }
}
