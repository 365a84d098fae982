using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>Sends programs to the machines that will install them and do not have them.</summary>
internal sealed class ProgramDelivery(ClusterSpec spec, ClusterMachines machines, IProgramSource source, Action<string, string> progress)
{
    /// <summary>Gets the programs here, and changes no machine.</summary>
    /// <returns>By machine, those that it will install.</returns>
    /// <exception cref="BootstrapException">One cannot be had, or does not have the digest that the spec names.</exception>
    public async Task<Dictionary<string, ProgramFile[]>> Find(IReadOnlyList<HostPlan> plans, RunningVersions versions, CancellationToken ct)
    {
        var pinned = new PinnedPrograms(spec, source);
        var found = await Task.WhenAll(plans.Select(async plan => (plan.Host, Programs: await Find(plan))));
        return found.ToDictionary(machine => machine.Host, machine => machine.Programs);

        Task<ProgramFile[]> Find(HostPlan plan) => Task.WhenAll(Installed(plan).Select(name =>
            pinned.ForArchitecture(machines.ArchitectureOf(plan.Host)).Find(name, versions.Of(name), ct)));
    }

    /// <returns>By machine, the digest of each program; empty for those that it will not install.</returns>
    public async Task<Dictionary<string, Dictionary<string, string>>> Send(
        IReadOnlyList<HostPlan> plans, RunningVersions versions, CancellationToken ct)
    {
        var found = await Find(plans, versions, ct);
        await Task.WhenAll(found.Select(machine => Send(machines[machine.Key], machine.Value, progress, ct)));
        return found.ToDictionary(machine => machine.Key, machine => ClusterRendering.Programs.ToDictionary(
            name => name, name => machine.Value.FirstOrDefault(program => program.Name == name)?.Digest ?? ""));
    }

    /// <summary>Sends those programs that the machine does not have.</summary>
    public static async Task Send(
        HostSession machine, IReadOnlyList<ProgramFile> programs, Action<string, string> progress, CancellationToken ct)
    {
        foreach (var digest in await machine.Ask(Verbs.MissingPrograms, [.. programs.Select(program => program.Digest)], ct))
        {
            var program = programs.First(program => program.Digest == digest);
            progress(machine.Host, $"send {program.Name} ({new FileInfo(program.Path).Length >> 20} MiB)");
            await using var content = File.OpenRead(program.Path);
            await machine.Ask(Verbs.StoreProgram, digest, ct, attachment: content);
        }
    }

    private static IEnumerable<string> Installed(HostPlan plan) =>
        plan.Changes.Where(change => change.Kind == ChangeKind.InstallProgram).Select(change => change.Subject);
}
