using System.CommandLine;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Install;
using Daytwo.Cli.Output;
using Daytwo.Cli.Programs;
using Daytwo.Display;
using Daytwo.Operator.MachineCopies;
using Daytwo.Storage;

namespace Daytwo.Cli.Kits;

/// <summary>The rebuild of machines from a kit, as commands see it: whom they trust, and what they show.</summary>
internal sealed class KitRebuild
{
    private const string Unfinished = "the rebuild is not finished. Repeat the command to continue";

    private readonly Surroundings _around;
    private readonly Kit _kit;
    private readonly ClusterSpec _spec;
    private readonly IMachines _machines;
    private readonly ClusterRebuild _rebuild;
    private readonly string[] _hostKeys, _copies;
    private readonly Dictionary<string, StoredCopies> _stored = [];

    public KitRebuild(Surroundings around, KitOptions options, ParseResult parsed, ProgramFinder programs)
    {
        var spec = _spec = options.Spec(parsed);
        (_around, _kit, _machines) = (around, options.Read(parsed)!, around.Machines(spec.Ssh));
        (_hostKeys, _copies) = (options.HostKeys(parsed), options.Copies(parsed));
        _rebuild = new ClusterRebuild(spec, _machines.Open, _machines.Programs(programs), around.Time, ClusterCommand.Progress(around));
    }

    /// <summary>One for each machine that is empty.</summary>
    public IReadOnlyList<RebuildPlan> Plans { get; private set; } = [];

    /// <summary>For each other machine, what it has.</summary>
    public IReadOnlyDictionary<string, string> Occupied { get; private set; } = new Dictionary<string, string>();

    public RebuildForRestore ForRestore => new(_spec, Plans, _machines.Open);

    /// <summary>Changes no machine.</summary>
    /// <param name="mayBeOff">Whether a machine that does not answer is passed over.</param>
    public async Task Plan(IReadOnlyList<MachineSpec> wanted, Func<MachineSpec, bool> mayBeOff, IObjectStore store, CancellationToken ct)
    {
        if (_copies.FirstOrDefault(copy => !wanted.Any(machine => IsOf(copy, machine.Name))) is { } stray)
        {
            var example = MachineStore.FolderOf(wanted[0].Name);
            throw new CliException($"--copy: '{stray}' is of none of these machines; a name begins as {example} does", ExitCode.Usage);
        }

        foreach (var machine in wanted)
        {
            try
            {
                await _machines.Trust(machine, fingerprint => Confirm(machine, fingerprint, ct), ct);
            }
            catch (HostException e) when (mayBeOff(machine) && e.Reason == HostFailure.NoAnswer)
            {
                // The plan names it.
            }
        }

        (Plans, Occupied) = await _rebuild.Plan(wanted, mayBeOff, Choose, ct);

        async Task<ChosenCopy> Choose(string machine, string? begun)
        {
            var stored = _stored[machine] = await StoredCopies.Read(_kit, store, machine, ct);
            var named = _copies.FirstOrDefault(copy => IsOf(copy, machine));
            return new CopyChoice(_kit, stored, _around.Time.GetUtcNow()).Choose(named ?? begun);
        }
    }

    public void Warn(IEnumerable<string?> warnings) =>
        warnings.OfType<string>().ToList().ForEach(warning => ClusterCommand.Warn(_around, VisibleText.Of(warning)));

    public void Write(TextWriter text)
    {
        foreach (var plan in Plans)
        {
            var (saved, sealedAt) = (plan.Copy.Saved, LocalTime.Of(plan.Copy.SealedAt, _around.Time.LocalTimeZone));
            var files = Human.Count(saved.Files.Count(file => file.Kind == SavedKind.File), "file");
            text.WriteLine($"rebuild   {plan.Machine.Name}{(plan.Continues ? ", which was begun," : "")} as it was at {sealedAt}: {files}");
            text.WriteLine(VisibleText.Of($"          from {plan.Copy.Name}"));
            text.WriteLine(VisibleText.Of($"          with {string.Join(", ", saved.Programs.Select(one => $"{one.Name} {one.Version}".TrimEnd()))}"));
            foreach (var (at, paths) in plan.Copy.Changes)
            {
                text.WriteLine(VisibleText.Of($"changed   at {LocalTime.Of(at, _around.Time.LocalTimeZone)}: {string.Join(", ", paths)}"));
            }

            plan.Warnings.ToList().ForEach(warning => text.WriteLine(VisibleText.Of($"warning   {plan.Machine.Name}: {warning}")));
        }
    }

    /// <inheritdoc cref="ClusterRebuild.Prepare"/>
    public Task Prepare(CancellationToken ct) => Interruption.Advise(_rebuild.Prepare(Plans, ct), Unfinished, ct);

    /// <inheritdoc cref="ClusterRebuild.Finish"/>
    public async Task Finish(CancellationToken ct)
    {
        var endorsing = new KeyEndorsing(_kit, _around.Time, warning => Warn([warning]));
        await Interruption.Advise(_rebuild.Finish(Plans, Endorse, ct), Unfinished, ct);
        await ImageImport.OnRebuilt(_spec, Plans.Select(plan => plan.Machine.Name), _machines, _around, ct);

        SealingChoice Endorse(RebuildPlan plan, byte[] key) => endorsing.Rebuilt(_stored[plan.Machine.Name], key, plan.Copy.Digest);
    }

    private static bool IsOf(string copy, string machine) => copy.StartsWith(MachineStore.FolderOf(machine), StringComparison.Ordinal);

    /// <summary>The machine gets the cluster's keys, so --yes does not answer this.</summary>
    private async Task Confirm(MachineSpec machine, string fingerprint, CancellationToken ct)
    {
        var fact = $"{machine.Name} at {machine.Address} has the new ssh host key {fingerprint}, and would get the cluster's keys. "
            + "Compare it with 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub' on its console";
        if (!_hostKeys.Contains(fingerprint) && !(_around.CanAsk && await Confirmation.Agrees(fact + ".", _around, ct)))
        {
            throw new CliException($"{fact}. If it is the same, add it to --host-key. Nothing was changed");
        }
    }
}
