using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Checking;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.MachineCopies;
using Daytwo.Storage;

namespace Daytwo.Cli.Kits;

/// <summary>Lets the machines of an adopted cluster seal their files for a kit, and proves that the kit opens what is stored.</summary>
/// <param name="furtherPaths">Files and folders that no service names.</param>
internal sealed class SealingSetup(Surroundings around, ClusterSpec spec, string[] furtherPaths)
{
    private readonly Dictionary<string, SealingState> _states = [];

    public async Task Survey(ClusterSurvey survey, bool isForNewKit, CancellationToken ct)
    {
        var question = new SealingQuestion(furtherPaths, isForNewKit);
        foreach (var name in ClusterRebuild.Sealed(spec).Select(machine => machine.Name))
        {
            _states[name] = await survey.Connections[name].Ask(RebuildVerbs.DescribeSealing, question, ct);
        }
    }

    /// <param name="kit">Null when it is still to be made.</param>
    /// <param name="mayReplace">Whether the machines may stop sealing for another kit.</param>
    /// <exception cref="CliException">Sealing would make another kit useless, or lack a path.</exception>
    public void Check(Kit? kit, bool mayReplace)
    {
        if (furtherPaths.FirstOrDefault(path => !_states.Values.Any(state => state.FurtherPaths.Contains(path))) is { } lacking)
        {
            throw new CliException(
                $"--include: no machine has {lacking}, or it belongs to the operating system. Name a whole path, such as /etc/keepalived", ExitCode.Usage);
        }

        if (_states.FirstOrDefault(one => one.Value.Excess is not null) is { Key: { } full, Value.Excess: var excess })
        {
            throw new CliException($"{full} cannot be sealed: {excess}. Move that away, or name less with --include. Nothing was changed");
        }

        var own = kit is null ? null : RecoveryKey.Fingerprint(kit.RecoveryPem);
        string[] others = [.. _states.Where(one => one.Value.RecoveryKey is { } key && key != own).Select(one => one.Key)];
        if (others.Length > 0 && !mayReplace)
        {
            throw new CliException(
                $"the files of {string.Join(", ", others)} are sealed for another kit. Name that one with --kit. If it is lost, add --new-kit: "
                + "it then opens no later copy. Nothing was changed");
        }

        string[] dropped = [.. others.SelectMany(name => _states[name].FurtherPaths.Except(_states[name].ProxyPaths)).Except(furtherPaths)];
        if (dropped.Length > 0)
        {
            ClusterCommand.Warn(around, VisibleText.Of($"for the new kit, {string.Join(", ", dropped)} is sealed only if --include names it"));
        }
    }

    public async Task Run(Kit kit, IObjectStore store, CancellationToken ct)
    {
        var endorsing = new KeyEndorsing(kit, around.Time, warning => ClusterCommand.Warn(around, warning));
        var machines = around.Machines(spec.Ssh);
        foreach (var machine in ClusterRebuild.Sealed(spec))
        {
            await using var session = await machines.Open(machine, ct);
            var ofMachine = await session.Ask(RebuildVerbs.SigningKey, Nothing.Value, ct);
            var choice = endorsing.Present(await StoredCopies.Read(kit, store, machine.Name, ct), ofMachine);
            string[] paths = [.. furtherPaths, .. _states[machine.Name].ProxyPaths];
            await session.Ask(RebuildVerbs.SetSealing, choice with { FurtherPaths = paths }, ct);

            var text = (await session.Ask(RebuildVerbs.SealFiles, Nothing.Value, ct)).Text!;
            var name = MachineStore.NameOf(machine.Name, ApiTime.Of(SealedFiles.Parse(text).SealedAt), text);
            await MachineStore.Save(store, name, text, ct);
            var stored = new CopyChoice(kit, await StoredCopies.Read(kit, store, machine.Name, ct), around.Time.GetUtcNow()).Choose(name);

            var files = Human.Count(stored.Saved.Files.Count(file => file.Kind == SavedKind.File), "file");
            around.Output.WriteLine($"{machine.Name}: {files} sealed and stored, and the kit opens them");
            foreach (var warning in Warnings(stored))
            {
                ClusterCommand.Warn(around, VisibleText.Of($"{machine.Name}: {warning}"));
            }
        }
    }

    private static List<string> Warnings(ChosenCopy stored)
    {
        var (saved, warnings) = (stored.Saved, stored.Warnings.ToList());
        warnings.AddRange(saved.LeftOut.Select(file => "not in the copy: " + file));
        warnings.AddRange(saved.Programs.Where(program => program is { Version: null, IsOfSystem: false, IsOptional: false })
            .Select(program => $"Daytwo cannot fetch {program.Place.Path}: keep that binary with the kit"));
        if (saved.Programs.Length == 0)
        {
            warnings.Add("no service was found that leads to the API: name the load balancer's files with --include");
        }

        return warnings;
    }
}
