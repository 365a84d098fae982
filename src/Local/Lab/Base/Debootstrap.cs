using Daytwo.Agent.Machines.Commands;

namespace Daytwo.Lab.Base;

/// <summary>Runs debootstrap, which takes minutes, and says how far it is.</summary>
internal static class Debootstrap
{
    /// <summary>How the first line of each phase begins, and the words that Daytwo prints for it.</summary>
    private static readonly (string Start, string Phase)[] Phases =
    [
        ("I: Retrieving", "downloading packages"), ("I: Extracting", "installing the required packages"),
        ("I: Unpacking the base system", "unpacking the other packages"), ("I: Configuring the base system", "configuring them"),
    ];

    /// <exception cref="LabException">It has failed.</exception>
    public static async Task Run(IEnumerable<string> arguments, Action<string> progress, CancellationToken ct)
    {
        using var process = Command.Start("debootstrap", arguments);
        await using var interruption = ct.Register(() => process.Kill(entireProcessTree: true));
        process.StandardInput.Close();
        var errors = process.StandardError.ReadToEndAsync(ct);
        var (begun, last) = (0, "");
        while (await process.StandardOutput.ReadLineAsync(ct) is { } line)
        {
            last = line;
            if (begun < Phases.Length && line.StartsWith(Phases[begun].Start, StringComparison.Ordinal))
            {
                progress($"Debian, step {begun + 1} of {Phases.Length}: {Phases[begun].Phase} …");
                begun++;
            }
        }

        await process.WaitForExitAsync(ct);
        if (process.ExitCode != 0)
        {
            throw new LabException($"debootstrap failed ({process.ExitCode}): {$"{last} {await errors}".Trim().ReplaceLineEndings("; ")}");
        }
    }
}
