using Daytwo.Hosts.Commands;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Services;

namespace Daytwo.Hosts.Restoring;

/// <summary>Lets a program read the flags of its unit, which may have been edited since it started. It ends at once.</summary>
internal static class StartFlags
{
    /// <summary>Other complaints may come from this trial: systemd does not show where an argument with spaces ends.</summary>
    private static readonly string[] Unknown = ["unknown flag", "flag provided but not defined", "unrecognized feature gate"];

    /// <returns>What the program does not know; null when it knows all, or cannot be tried.</returns>
    public static async Task<string?> Obstacle(string program, ServiceStart start, MachineFiles files, CancellationToken ct)
    {
        if (start.Words is not [['/', ..] file, ..] || !FileTrail.IsSafeToRun(files, files.Locate(file)))
        {
            return null;
        }

        try
        {
            var complaint = await Command.Complaint(files.Locate(file), [.. start.Words.Skip(1), "--version"], ct) ?? "";
            var line = complaint.Split('\n').FirstOrDefault(line => Unknown.Any(words => line.Contains(words, StringComparison.Ordinal)));
            return line is null ? null : $"{program} would not start with the flags of its unit: {line.Trim()}. Correct the unit first";
        }
        catch (HostException)
        {
            // A program that is missing has an obstacle of its own.
            return null;
        }
    }
}
