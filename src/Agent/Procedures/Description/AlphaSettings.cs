using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Trials;

namespace Daytwo.Agent.Procedures.Description;

/// <summary>Finds the alpha feature gates and APIs that a program has switched on. Kubernetes does not emulate them.</summary>
internal static class AlphaSettings
{
    public static async Task<string[]> Of(ServiceProcess service, MachineFiles files, CancellationToken ct)
    {
        var apis = SwitchedOn(service, "runtime-config").Where(api => api == "api/all" || api.Contains("alpha", StringComparison.Ordinal));
        string[] gates = [.. SwitchedOn(service, "feature-gates").Select(gate => gate.Split(':')[^1])];

        // The new release of a trial may have made a gate beta, which is alpha in the one that it emulates.
        var tried = new TrialFiles(files).Read()?.Find(service.Name);
        var file = files.Locate(tried is null ? service.NextProgram : ProgramStore.PathOf(tried.Former));
        if (gates.Length == 0 || !service.HasBinary || !FileTrail.IsSafeToRun(files, file))
        {
            return [.. apis];
        }

        // A gate whose stage is unknown counts, too.
        var help = (await ProgramAnswer.Of("LC_ALL=C", file, ["--help"], ct))?.Text;
        return [.. apis, .. gates.Where(gate => help?.Contains($":{gate}=true|false (ALPHA", StringComparison.Ordinal) != false)];
    }

    private static IEnumerable<string> SwitchedOn(ServiceProcess service, string flag) => ProgramFlags.Each(service.Arguments)
        .Where(given => given.Name == flag)
        .SelectMany(given => given.Value.Split(',', StringSplitOptions.RemoveEmptyEntries))
        .Select(setting => setting.Split('=', StringSplitOptions.TrimEntries))
        .Where(setting => setting is not [_, ['f' or 'F' or '0', ..]])
        .Select(setting => setting[0]);
}
