using Daytwo.Hosts.Description;
using Daytwo.Hosts.Files;

namespace Daytwo.Agent.Reporting;

/// <summary>Tells when a program has restarted since the machine was described. It may have another version or other flags then.</summary>
internal sealed class DescribedProcesses(HostDescription description, MachineFiles files)
{
    private readonly ServiceProcess[] _running =
    [
        .. description.Programs.Select(program => ClusterProcesses.ServiceOf(program.Name, files)).OfType<ServiceProcess>()
            .Where(process => process.StartedAt is not null),
    ];

    public bool HasOneEnded => _running.Any(process => process.StartedAt is null);
}
