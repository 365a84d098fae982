using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.Description;

namespace Daytwo.Agent.Reporting;

/// <summary>Tells when a description of the machine has become wrong about its programs.</summary>
/// <remarks>Processes are looked up once, which keeps each check cheap.</remarks>
internal sealed class DescribedProcesses
{
    private readonly MachineFiles _files;
    private readonly ServiceProcess[] _running;
    private readonly (string File, string? Objection)[] _places;

    public DescribedProcesses(IEnumerable<FoundProgram> described, MachineFiles files)
    {
        var running = (
            from program in described
            let process = ClusterProcesses.ServiceOf(program.Name, files)
            where process?.StartedAt is not null
            select (Process: process, Described: program)).ToArray();
        _files = files;
        _running = [.. running.Select(one => one.Process)];
        // Another unit may start another file. What kubeadm owns is judged by dpkg's database, which is too large to read each time.
        _places =
        [
            .. from one in running
               where one.Process.Unit == one.Described.Unit && !KubeadmInstall.Owns(one.Process, files)
               select (one.Process.Program, one.Described.Fixed),
        ];
    }

    /// <summary>A program that has restarted may have another version or other flags.</summary>
    public bool HasOneEnded => _running.Any(process => process.StartedAt is null);

    /// <summary>Someone who has typed the remedy for a program that cannot be exchanged waits for the upgrade to go on.</summary>
    public bool HaveObjectionsChanged => _places.Any(place => ProgramPlace.Objection(place.File, _files) != place.Objection);
}
