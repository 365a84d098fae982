using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Trials;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Procedures.Changing;

/// <summary>The parts of a machine that a change replaces, as they were before it or are after it.</summary>
/// <remarks>Guarantee: wherever installing is interrupted, no binary on trial is without its flags.</remarks>
internal sealed record Setup
{
    public IReadOnlyList<WantedProgram> Programs { get; init; } = [];

    /// <summary>The file of each program, by its name. One that does not start no longer shows where it is.</summary>
    public IReadOnlyDictionary<string, string> Places { get; init; } = new Dictionary<string, string>();

    /// <summary>Certificates and keys, by their paths. The files keep their owners and modes.</summary>
    public IReadOnlyDictionary<string, string> Credentials { get; init; } = new Dictionary<string, string>();

    public IReadOnlyList<FormerFile> Settings { get; init; } = [];

    /// <summary>Null leaves the machine's record of its trial as it is.</summary>
    public TrialRecord? Trial { get; init; }

    public async Task Install(Machine machine, CancellationToken ct)
    {
        var store = new ProgramStore(machine.Files);
        var needsFlags = Programs.Any(program => Trial?.Find(program.Name) is { Flags.Length: > 0 });
        if (needsFlags)
        {
            await WriteTrial(machine, ct);
        }

        foreach (var program in Programs)
        {
            store.Install(program, Places.GetValueOrDefault(program.Name) ?? store.PlaceOf(program.Name));
        }

        if (Credentials.Count > 0)
        {
            await machine.Files.Replace(Credentials, ct);
        }

        foreach (var file in Settings)
        {
            machine.Files.Write(file.Path, file.Content, MachineFiles.Public);
            // A service that was not restarted would seem to run with outdated settings.
            File.SetLastWriteTimeUtc(machine.Files.Locate(file.Path), file.ChangedAt);
        }

        if (!needsFlags)
        {
            await WriteTrial(machine, ct);
        }
    }

    private async Task WriteTrial(Machine machine, CancellationToken ct)
    {
        if (Trial is not null)
        {
            new TrialFiles(machine.Files).Write(Trial);
            await machine.Services.ReadUnits(ct);
        }
    }
}
