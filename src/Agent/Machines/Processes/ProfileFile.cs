using System.Text.Json;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>Reads the <see cref="HostProfile"/> of a machine, which says in which units its programs run.</summary>
public static class ProfileFile
{
    public static HostProfile? Read(MachineFiles files) =>
        files.Read(HostProfile.Path) is { } text ? JsonSerializer.Deserialize(text, ProfileJson.Default.HostProfile) : null;

    public static bool IsAdopted(MachineFiles files) => Read(files)?.Adopted == true;

    public static string ProgramOf(string unit, MachineFiles files)
    {
        if (Read(files) is { } profile)
        {
            return profile.ProgramOf(unit);
        }

        return ClusterProcesses.ProgramOf(unit, files) ?? Path.GetFileNameWithoutExtension(unit);
    }

    public static string UnitOf(string program, MachineFiles files) => Read(files)?.UnitOf(program) ?? program + ".service";
}
