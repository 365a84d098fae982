using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Programs;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Agent.Procedures.Swapping;

/// <summary>Fetches a program of another release, and lets it judge the settings of the running one. Nothing stops.</summary>
internal sealed class SettingsTrial(Machine machine, ReleaseSource releases, ProgramStore programs)
{
    /// <returns>What it objects to; empty for nothing.</returns>
    /// <exception cref="HostException">It cannot be had.</exception>
    public async Task<string> Run(SettingsQuestion question, CancellationToken ct)
    {
        // The others come in archives, so their checksums do not tell whether they are in use here.
        if (!question.Program.Name.StartsWith("kube", StringComparison.Ordinal))
        {
            throw new HostException($"only programs of Kubernetes can try settings, and '{question.Program.Name}' is none");
        }

        // One that was here before may be the way back from a restore.
        var wasHere = programs.Missing([(await releases.Find(question.Program, ct)).Sha256]).Count == 0;
        var program = (await releases.Fetch(question.Program, _ => { }, ct)).Single();
        try
        {
            return await machine.Components.ObjectionToFlags(program, ct) ?? "";
        }
        finally
        {
            // The programs of all releases on the way would take gigabytes.
            if (!wasHere && !question.Keeps)
            {
                machine.Files.Delete(ProgramStore.PathOf(program.Digest));
            }
        }
    }
}
