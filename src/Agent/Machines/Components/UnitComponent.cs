using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;

namespace Daytwo.Agent.Machines.Components;

/// <summary>A component that a unit of systemd runs.</summary>
internal sealed class UnitComponent(string name, MachineFiles files, TimeProvider time) : Component(name, files, time)
{
    public override IEnumerable<string> Files => new UnitFiles(Disk).FilesOf(Name);

    public override UnitCommand NextCommand => new UnitFiles(Disk).CommandOf(Name);

    public override string? StartedBy => null;

    public override bool TakesDropIns => true;

    protected override string Program => field ??= ProfileFile.ProgramOf(Name, Disk);

    public override IReadOnlyList<string> OpenFiles(int process)
    {
        try
        {
            var descriptors = new DirectoryInfo(Disk.Locate($"/proc/{process}/fd")).GetFileSystemInfos();
            return [.. descriptors.Select(descriptor => descriptor.LinkTarget).OfType<string>()];
        }
        catch (DirectoryNotFoundException)
        {
            // The process has exited.
            return [];
        }
    }

    public override Task<string> ReadRelease(CancellationToken ct) =>
        ProgramVersion.Of(ClusterProcesses.ServiceOf(Program, Disk)?.NextProgram ?? "", Disk, ct);

    public override async Task<ServiceState> ReadState(CancellationToken ct) => (await UnitProperties.Read([Name], ct))[Name];

    public override Task<ServiceStart> ReadStart(CancellationToken ct) => UnitProperties.ReadStart(Name, Disk, ct);

    public override Task<string> ReadLog(CancellationToken ct) => Systemd.ReadLog(Name, ct);

    public override Task Start(CancellationToken ct) => Command.Run(UnitProperties.Control, ["start", "--no-block", "--", Name], ct);

    protected override Task StopProcess(CancellationToken ct) => Command.Run(UnitProperties.Control, ["stop", "--", Name], ct);

    protected override Task KillProcess(CancellationToken ct) =>
        Command.Run(UnitProperties.Control, ["kill", "--signal=KILL", "--", Name], ct);

    protected override Task RestartProcess(CancellationToken ct) => Systemd.RunJob("restart", Name, "does not start", ct);
}
