using Daytwo.Hosts.Description;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Services;

namespace Daytwo.Hosts.Health;

/// <summary>The files that a program needs. It calls itself healthy without them, until it or a pod has to start.</summary>
internal sealed class NeededFiles(ServiceProcess service, MachineFiles files)
{
    private FileStamps? _judged;
    private string? _obstacle;

    /// <returns>A sentence about the first one that is missing or damaged; null when there is none.</returns>
    public string? Fault()
    {
        // The kernel adds this to the name of a program that was replaced, too.
        var program = service.Program.Replace(" (deleted)", "", StringComparison.Ordinal);
        if (program.StartsWith('/') && !files.Exists(program))
        {
            return $"{service.Name} would not start: its program {program} is missing. Put that file back first";
        }

        return service.Name == "containerd" ? PodPrograms.Fault(service, files) : StartObstacle();
    }

    /// <summary>Comparing keys with certificates costs too much for every checkup.</summary>
    private string? StartObstacle()
    {
        if (_judged is not { HaveChanged: false })
        {
            var stamps = new FileStamps(StartFiles.Of(service.Flags), files);
            _obstacle = StartFiles.Obstacles(service.Name, service.Flags, files).FirstOrDefault();
            _judged = stamps;
        }

        return _obstacle;
    }
}
