using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>Finds what would make the rebuild of one machine fail. It changes nothing, and sends the machine no secret.</summary>
internal sealed class RebuildChecks(ClusterSpec spec, ClusterMachines machines, MachineSpec machine, IProgramSource programs)
{
    private readonly List<string> _problems = [];
    private readonly List<string> _warnings = [];

    /// <summary>A sentence for each: machine, cause and remedy.</summary>
    /// <remarks>They quote the copy, whose line breaks must not make lines that look like Daytwo's own.</remarks>
    public IEnumerable<string> Problems => _problems.Select(problem => problem.ReplaceLineEndings("\\n"));

    public async Task<RebuildPlan> Plan(ChosenCopy copy, RebuildJournal? begun, CancellationToken ct)
    {
        var (facts, saved) = (machines.Facts[machine.Name], copy.Saved);
        var fit = new CopyFit(spec, machine, saved);
        const string Remedy = "If the spec is right, the copy is not to be trusted: name an earlier one with --copy";
        _problems.AddRange(fit.Objections().Select(objection => $"{machine.Name}: {copy.Name} {objection}. {Remedy}"));
        if (_problems.Count > 0)
        {
            // Advice that follows from such a copy would be the advice of whoever wrote it.
            return new RebuildPlan(machine, copy, [], Continues: begun is not null);
        }

        _problems.AddRange(Preflight.Identity(spec, machine, facts, machines.Skews[machine.Name]).Select(blocker => blocker.ToString()));
        CheckSystem(facts, saved);
        CheckAddresses(facts, fit);
        if (begun is null && saved.DataFolder is { } folder
            && (await machines[machine.Name].Ask(Verbs.DescribeDisk, folder, ct)).DataBytes > 0)
        {
            _problems.Add($"{machine.Name} is not empty: {folder} has data of etcd. Move it elsewhere, and keep it until the cluster works");
        }

        _warnings.AddRange(copy.Warnings.Concat(saved.LeftOut.Select(file => "not in the copy: " + file)));
        // A machine that has its files keeps its programs, which may have been upgraded since.
        var isPlaced = begun is { IsPlaced: true } && begun.Copy == copy.Name;
        var files = await Programs(isPlaced ? [] : saved.Programs, ct);
        var needed = 2 * files.Sum(file => new FileInfo(file.Path).Length);
        if (facts.FreeBytes < needed)
        {
            _problems.Add($"{machine.Name} has {facts.FreeBytes >> 20} MiB free, and its programs need {needed >> 20}: give it a larger disk");
        }

        return new RebuildPlan(machine, copy, files, Continues: begun is not null) { Warnings = _warnings };
    }

    private void CheckSystem(HostFacts facts, SavedMachine saved)
    {
        if (facts.Architecture != saved.Architecture)
        {
            _problems.Add($"{machine.Name} is {facts.Architecture}, and was {saved.Architecture}: start a machine with the old processor");
        }

        if (saved.DataFolder is null && ExternalEtcd.Listed(spec).Contains(machine))
        {
            _warnings.Add("by the spec it has a member of etcd, and the copy has none: it comes back without one");
        }

        if (facts.HostName != saved.HostName)
        {
            _warnings.Add($"its host name {facts.HostName} becomes {saved.HostName}");
        }
    }

    private void CheckAddresses(HostFacts facts, CopyFit fit)
    {
        if (facts.Addresses.Count == 0)
        {
            return;
        }

        var (needed, others) = fit.LackedAddresses(facts.Addresses);
        if (needed.Length > 0)
        {
            var addresses = string.Join(", ", needed);
            _problems.Add($"{machine.Name} does not have the address {addresses}, which its services use: give it that address");
        }

        if (others.Length > 0)
        {
            _warnings.Add($"it also had {string.Join(", ", others)}. A virtual address, or one of pods or Services, comes back by itself");
        }
    }

    private async Task<List<ProgramFile>> Programs(SavedProgram[] wanted, CancellationToken ct)
    {
        var source = programs.ForArchitecture(machines.ArchitectureOf(machine.Name));
        List<ProgramFile> files = [await source.Find("daytwo", null, ct)];
        var lacked = await machines[machine.Name].Ask(RebuildVerbs.LackedPrograms, wanted, ct);
        var packages = wanted.Where(program => program.Package is not null).ToArray();
        if (packages.Any(package => lacked.Contains(package.Digest)))
        {
            _problems.Add(
                $"{machine.Name} needs the packages of Kubernetes that it had: add their archive to apt's sources, and run "
                + $"'apt-get install {string.Join(' ', packages.Select(package => $"{package.Name}={package.Package}"))} "
                + $"&& apt-mark hold {string.Join(' ', packages.Select(package => package.Name))}' there");
        }

        foreach (var program in wanted.Except(packages).Where(program => lacked.Contains(program.Digest)))
        {
            var (file, reason) = await Find(source, program, ct);
            if (file is not null)
            {
                files.Add(file);
            }
            else if (program.IsOptional)
            {
                _warnings.Add($"{program.Place.Path} is left out, because {reason}: put it there yourself if people or pods need it");
            }
            else
            {
                var binary = program.Version is null ? $"the binary with the SHA-256 {program.Digest}" : $"a binary of {program.Version}";
                _problems.Add(program.IsOfSystem
                    ? $"{machine.Name} lacks {program.Place.Path}: install the package that has it there"
                    : $"{machine.Name} needs {program.Name}, and {reason}. Put {binary} at {program.Place.Path} there");
            }
        }

        return files;
    }

    private static async Task<(ProgramFile? File, string Reason)> Find(IProgramSource source, SavedProgram program, CancellationToken ct)
    {
        if (program.Version is null)
        {
            return (null, "Daytwo knows no publisher of it");
        }

        try
        {
            var file = await source.Find(program.Name, program.Version, ct);
            return file.Digest == program.Digest ? (file, "") : (null, $"the machine had another build than the published {program.Version}");
        }
        catch (BootstrapException e)
        {
            return (null, $"it cannot be fetched ({e.Message})");
        }
    }
}
