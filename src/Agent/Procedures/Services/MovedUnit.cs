using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Agent.Procedures.Services;

/// <summary>Notices that a program has moved to another unit. A job would stop the former one, and the program would run on.</summary>
internal static class MovedUnit
{
    /// <returns>Cause and remedy; null when the machine's profile is right.</returns>
    public static async Task<string?> Objection(string program, Machine machine, CancellationToken ct)
    {
        if (ProfileFile.Read(machine.Files) is not { Adopted: true } profile)
        {
            return null;
        }

        // A unit that has only failed is still the right one, whatever runs beside it, such as the etcd of another application.
        var noted = profile.UnitOf(program);
        if (await machine.Components[noted].ReadState(ct) is { Enabled: true } or { Active: true })
        {
            return null;
        }

        if ((await machine.ReadProcesses(ct))[program] is not { } running || running.Unit == noted)
        {
            return null;
        }

        return $"{program} runs in {running.Unit}, and Daytwo knows it in {noted}: run 'daytwo install --spec cluster.yaml' again, "
            + $"or enable {noted} if that is still the cluster's";
    }
}
