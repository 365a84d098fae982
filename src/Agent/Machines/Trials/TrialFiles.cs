using System.Text.Json;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Machines.Trials;

/// <summary>The record of a trial, and the drop-ins that give its programs their flags.</summary>
/// <remarks>
/// Units are not edited: a tool that writes them anew would end the emulation. A drop-in has to repeat the whole command, so it follows
/// each change of its unit.
/// </remarks>
internal sealed class TrialFiles(MachineFiles files)
{
    public const string Record = MachineFiles.Own + "upgrade-trial.json";

    /// <returns>Null when the machine has never had a trial.</returns>
    public TrialRecord? Read() => files.Read(Record) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.TrialRecord) : null;

    /// <summary>systemd has to read its units afterwards.</summary>
    public void Write(TrialRecord trial)
    {
        foreach (var leaving in (Read()?.Programs ?? []).Where(program => trial.Find(program.Name) is null))
        {
            Update(leaving with { Flags = "" });
        }

        files.Write(Record, JsonSerializer.Serialize(trial, HostsJson.Default.TrialRecord), MachineFiles.Private);
        UpdateDropIns();
    }

    public bool AreDropInsOutdated() => Read()?.Programs.Any(program => Wanted(program) != files.Read(PathOf(program))) == true;

    public void UpdateDropIns() => Array.ForEach(Read()?.Programs ?? [], Update);

    private static string PathOf(TriedProgram program) => $"/etc/systemd/system/{program.Unit}.d/{UnitFiles.TrialDropIn}";

    private void Update(TriedProgram program)
    {
        var (path, text) = (PathOf(program), Wanted(program));
        if (text == files.Read(path))
        {
            return;
        }

        if (text is null)
        {
            files.Delete(path);
            files.DeleteEmptyFolders(Path.GetDirectoryName(path)!);
        }
        else
        {
            files.Write(path, text, MachineFiles.Public);
        }
    }

    private string? Wanted(TriedProgram program)
    {
        if (program.Flags.Length == 0)
        {
            return null;
        }

        // A command copied from 'systemctl cat' already has the trial's flags, and a duplicate flag makes the program exit.
        var units = new UnitFiles(files);
        var flags = string.Join(' ', program.Flags.Split(' ').Except(units.OwnersCommandOf(program.Unit).Words));
        // A unit that no longer shows its command must not end the emulation.
        if (units.StartWith(program.Unit, program.Name, flags) is not { } command)
        {
            return files.Read(PathOf(program));
        }

        return $"""
            # Written by daytwo for the trial of an upgrade, and removed at its end. Edit the unit: this copy follows within seconds.
            # Leave out {program.Flags} there.
            [Service]
            ExecStart=
            ExecStart={command}

            """;
    }
}
