using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;
using Daytwo.Platforms;
using Daytwo.Releases;

namespace Daytwo.Agent.Machines.Components;

/// <summary>
/// Lets another version of a program read the flags of the one that runs, and end at once. A flag or feature gate that it does not know any
/// more is found before anything stops.
/// </summary>
internal static partial class FlagTrial
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>Flags from which a refusal advises to drop one entry.</summary>
    private static readonly string[] Lists =
        ["feature-gates", "runtime-config", "enable-admission-plugins", "disable-admission-plugins", "controllers"];

    /// <returns>What it objects to; null when it takes the flags.</returns>
    public static async Task<string?> Run(MachineFiles files, IComponents components, WantedProgram program, CancellationToken ct)
    {
        // Flags can name files. Those of a process that is not root's are not tried as root: the service shows whether it takes them.
        if (!ComponentPrograms.OfKubernetesAndEtcd.Contains(program.Name)
            || (await ClusterProcesses.Read(files, components.Read, ct))[program.Name] is not { Owner.IsRoot: true } running)
        {
            return null;
        }

        var next = (await components[running.Unit].ReadStart(ct)).Words;
        var showsFlags = next is [var file, ..] && Path.GetFileName(file) == program.Name;
        var arguments = showsFlags ? StillIn(next, running.Arguments) : running.Arguments;
        arguments = WithoutEmulation(new UnitFiles(files).OwnersCommandOf(running.Unit).Words, arguments);
        // Some programs are several in one file, and go by the name that they are called by.
        var named = $"{MachineFiles.Own}trial/{program.Name}";
        files.Link(named, files.Locate(ProgramStore.PathOf(program.Digest)));
        try
        {
            var objections = await Objections(files.Locate(named), arguments, ct);
            return objections.Count == 0 ? null : string.Join("; ", objections);
        }
        finally
        {
            files.Delete(named);
            files.Delete(named + ".yaml");
        }
    }

    /// <summary>A program stops at the first flag that it does not know, so it is asked again without that one.</summary>
    private static async Task<List<string>> Objections(string file, string[] arguments, CancellationToken ct)
    {
        var objections = new List<string>();
        while (await FirstObjection(file, arguments, ct) is { } objection)
        {
            objections.Add(objection.Trim());
            var (unknown, flags) = (UnknownFlag().Match(objection).Groups["name"].Value, ProgramFlags.Each(arguments).ToArray());
            if (flags.All(flag => flag.Name != unknown))
            {
                break;
            }

            arguments = [.. flags.Where(flag => flag.Name != unknown).Select(flag => $"--{flag.Name}={flag.Value}")];
        }

        return objections;
    }

    private static async Task<string?> FirstObjection(string file, string[] arguments, CancellationToken ct)
    {
        using var deadline = new TimeLimit(Limit, ct);
        try
        {
            await Command.Run(file, [.. arguments, "--version"], deadline.Token);
            return await ConfigurationTrial.Run(file, arguments, deadline.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return $"it does not answer within {Limit.TotalSeconds:0} s";
        }
        catch (HostException e)
        {
            // Some print their whole usage first. "Error: " is the program's own word, and all that marks where the usage ends.
            return e.Message.Split("; Error: ")[^1];
        }
    }

    /// <summary>The flags that a trial has added go with the binary that is on trial.</summary>
    internal static string[] WithoutEmulation(IReadOnlyList<string> owners, string[] arguments)
    {
        var added = new[] { TrialRecord.Flag, TrialRecord.ForwardFlag }.Except(ProgramFlags.Each([.. owners]).Select(flag => flag.Name));
        return [.. arguments.Where(word => !added.Any(flag => word.StartsWith($"--{flag}=", StringComparison.Ordinal)))];
    }

    /// <summary>Leaves out what was taken out of the unit since the program started, as a refusal advises.</summary>
    /// <param name="unit">Its words cannot be tried themselves: systemd does not show where an argument with spaces ends.</param>
    internal static string[] StillIn(IReadOnlyList<string> unit, string[] arguments)
    {
        var next = ProgramFlags.Each([.. unit]).ToLookup(flag => flag.Name, flag => flag.Value);
        if (next.Count == 0 || unit.Any(word => word.Contains('$', StringComparison.Ordinal)))
        {
            return arguments;
        }

        var running = ProgramFlags.Each(arguments).ToArray();
        var kept = running.Where(flag => next.Contains(flag.Name))
            .Select(flag => (flag.Name, Value: Current(flag.Name, flag.Value)))
            .ToArray();
        return kept.SequenceEqual(running) ? arguments : [.. kept.Select(flag => $"--{flag.Name}={flag.Value}")];

        string Current(string name, string value) => Lists.Contains(name) && !next[name].Contains(value) ? next[name].Last() : value;
    }

    [GeneratedRegex("unknown flag: --(?<name>[A-Za-z0-9_.-]+)")]
    public static partial Regex UnknownFlag();
}
