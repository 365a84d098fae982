using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Machines.Services;

/// <summary>The services of a machine that systemd has booted. What concerns one program is passed on to its component.</summary>
internal sealed class Systemd(MachineFiles files, TimeProvider time) : IServices
{
    private const string Control = UnitProperties.Control;

    public Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct) =>
        Component.ReadStates(names, files, ct);

    public Task<ServiceStart> ReadStart(string name, CancellationToken ct) => Component.Named(name, files).ReadStart(ct);

    public Task ReadUnits(CancellationToken ct)
    {
        new TrialFiles(files).UpdateDropIns();
        return Command.Run(Control, ["daemon-reload"], ct);
    }

    Task IServices.ForgetFailures(string name, CancellationToken ct) => Command.Complaint(Control, ["reset-failed", "--", name], ct);

    public Task Enable(IReadOnlyCollection<string> names, CancellationToken ct) =>
        names.Count == 0 ? Task.CompletedTask : Command.Run(Control, ["enable", "--quiet", "--", .. names], ct);

    public Task Reload(string name, CancellationToken ct) => new UnitComponent(name, files).Reload(ct);

    public Task Launch(string name, CancellationToken ct) => Component.Named(name, files).Start(ct);

    public Task Restart(string name, CancellationToken ct) => OutageOf(name).Restart(ct);

    public Task Halt(string name, CancellationToken ct) => OutageOf(name).Stop(ct);

    public Task Kill(string name, CancellationToken ct) => OutageOf(name).Kill(ct);

    public Task<string?> ObjectionToStop(string name, CancellationToken ct) => OutageOf(name).Objection(ct);

    public Task<string?> DependentOf(string name, CancellationToken ct) => OutageOf(name).Dependent(ct);

    public Task<IAsyncDisposable?> StandInFor(string name, CancellationToken ct) => OutageOf(name).StandIn(ct);

    Task<string> IServices.EndOfLog(string name, CancellationToken ct) => Component.Named(name, files).ReadLog(ct);

    Task<ServiceFault?> IServices.Diagnose(string name, CancellationToken ct) =>
        ComponentHealth.Fault(Component.Named(name, files), files, time, ct);

    Task<ServiceFault?> IServices.DiagnoseRunning(string name, CancellationToken ct) => AuthenticatedHealth.Fault(name, files, time, ct);

    public Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct) =>
        Command.Run("systemd-run", BesideArguments(name, start, folder), ct);

    /// <summary>What the scripts of packages start in the background stays, as it does after apt's own daily job.</summary>
    Task IServices.RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct) => Command.Run(
        "systemd-run",
        ["--quiet", "--collect", "--unit=" + name, "--property=KillMode=process", "--property=StandardOutput=append:" + log, "--", .. words],
        ct);

    /// <summary>A unit that is not enabled also starts if another one requires it. A static pod starts with kubelet.</summary>
    async Task<string[]> IServices.LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        var started = await Command.Run(Control, ["list-dependencies", "--all", "--plain", "--full", "default.target"], ct);
        return [.. names.Where(name => !ComponentNames.IsPod(name)).Except(started.Split(' ', '\n'))];
    }

    public Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct) => FlagTrial.Run(files, this, program, ct);

    public Task Reboot(CancellationToken ct) => Command.Run(Control, ["reboot"], ct);

    public async Task Stop(string name, CancellationToken ct)
    {
        var state = (await Read([name], ct))[name];
        if (state.Enabled || state.Active)
        {
            await Command.Run(Control, ["disable", "--now", "--quiet", "--", name], ct);
        }
    }

    internal static string[] BesideArguments(string name, ServiceStart start, string folder)
    {
        (string Name, string Value)[] properties =
        [
            ("RuntimeMaxSec", "3600"), ("MemoryMax", "2G"), ("CPUWeight", "10"), ("IOWeight", "10"), ("WorkingDirectory", folder),
            ("User", start.User), ("Group", start.Group), ("SupplementaryGroups", start.SupplementaryGroups),
        ];
        var set = start.Limits.UnionBy(properties, property => property.Name)
            .Where(property => property.Value.Length > 0)
            .Select(property => $"--property={property.Name}={property.Value}");
        return ["--quiet", "--collect", "--unit=" + name, .. set, "--nice=10", "--", .. start.Words];
    }

    private ComponentOutage OutageOf(string name) => new(Component.Named(name, files), files, time);
}
