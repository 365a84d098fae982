using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.Swapping;

namespace Daytwo.Agent.Procedures.Swapping;

/// <summary>Asks a program in the machine's store for its release.</summary>
internal static class StoredRelease
{
    /// <returns>Null when the order lacks the program, or it names no release.</returns>
    public static async Task<Version?> Of(string program, SwapOrder order, MachineFiles files, CancellationToken ct)
    {
        if (order.Programs.FirstOrDefault(one => one.Name == program) is not { } stored)
        {
            return null;
        }

        // Some programs are several in one file, and go by the name that they are called by.
        var named = $"{MachineFiles.Own}trial/{program}";
        files.Link(named, files.Locate(ProgramStore.PathOf(stored.Digest)));
        try
        {
            return Version.TryParse(await ProgramVersion.Of(named, files, ct), out var release) ? release : null;
        }
        finally
        {
            files.Delete(named);
        }
    }
}
