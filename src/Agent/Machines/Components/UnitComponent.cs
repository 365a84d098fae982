using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Agent.Machines.Components;

/// <summary>A component that a unit of systemd runs.</summary>
internal sealed class UnitComponent(string name, MachineFiles files) : IComponent
{
    public string Name => name;

    public string Program => field ??= ProfileFile.ProgramOf(name, files);

    public IReadOnlyDictionary<string, string>? Flags => ClusterProcesses.FlagsOf(Program, files);

    public IEnumerable<string> Files => new UnitFiles(files).FilesOf(name);

    public UnitCommand NextCommand => new UnitFiles(files).CommandOf(name);

    public ComponentCommands Commands => ComponentCommands.Of(name);

    public string? StartedBy => null;

    public Task<string> ReadRelease(CancellationToken ct) =>
        ProgramVersion.Of(ClusterProcesses.ServiceOf(Program, files)?.NextProgram ?? "", files, ct);

    public async Task<ServiceState> ReadState(CancellationToken ct) => (await UnitProperties.Read([name], ct))[name];

    public Task<ServiceStart> ReadStart(CancellationToken ct) => UnitProperties.ReadStart(name, files, ct);

    public async Task<string> ReadLog(CancellationToken ct) => LogExcerpt.Of(
        await Command.Run("journalctl", ["--unit=" + name, $"--lines={LogExcerpt.SearchedLines}", "--output=cat", "--no-pager"], ct));

    public Task Start(CancellationToken ct) => Command.Run(UnitProperties.Control, ["start", "--no-block", "--", name], ct);

    public Task Stop(TimeProvider time, CancellationToken ct) => Command.Run(UnitProperties.Control, ["stop", "--", name], ct);

    public Task Kill(CancellationToken ct) => Command.Run(UnitProperties.Control, ["kill", "--signal=KILL", "--", name], ct);

    public Task Restart(TimeProvider time, CancellationToken ct) => Run("restart", "does not start", ct);

    /// <summary>A unit that somebody else wrote may have no <c>ExecReload=</c>.</summary>
    public Task Reload(CancellationToken ct) =>
        Run(ProfileFile.IsAdopted(files) ? "reload-or-restart" : "reload", "does not take its new configuration", ct);

    private async Task Run(string verb, string failure, CancellationToken ct)
    {
        try
        {
            await Command.Run(UnitProperties.Control, [verb, "--", name], ct);
        }
        catch (HostException e) when (e.Message.Contains($"Unit {name} not found", StringComparison.Ordinal))
        {
            // Its log would be that of an earlier run.
            throw new HostException(
                $"{name} {failure}, because its unit file is gone: put it back, as 'daytwo cluster apply' does in a cluster that it built", e);
        }
        catch (HostException e)
        {
            throw new HostException($"{name} {failure}. The end of its log:\n{await ReadLog(ct)}", e);
        }
    }
}
