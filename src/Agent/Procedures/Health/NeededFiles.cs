using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Services;

namespace Daytwo.Agent.Procedures.Health;

/// <summary>The files that a program needs. It calls itself healthy without them, until it or a pod has to start.</summary>
internal sealed class NeededFiles(ServiceProcess service, MachineFiles files)
{
    /// <summary>As they were when they were last found intact. Judging them costs too much for every checkup.</summary>
    private FileStamps? _intact;

    /// <returns>A sentence about the first one that is missing or damaged; null when there is none.</returns>
    public async Task<string?> Fault(CancellationToken ct)
    {
        if (service.NextProgram is ['/', ..] program && !files.IsExecutable(program))
        {
            return $"{service.Name} would not start: its binary {program} is missing or not executable. Put that file back first";
        }

        if (service.Name == "containerd")
        {
            return PodPrograms.Fault(service, files);
        }

        if (_intact is { HaveChanged: false })
        {
            return null;
        }

        var isHaproxy = service.Name == "haproxy";
        var stamps = new FileStamps(isHaproxy ? HaproxyTrial.FilesOf(service) : StartFiles.Of(service.Flags), files);
        var obstacle = isHaproxy
            ? await HaproxyTrial.Obstacle(service, files, ct)
            : StartFiles.Obstacles(service.Name, service.Flags, files).FirstOrDefault();
        _intact = obstacle is null ? stamps : null;
        return obstacle;
    }
}
