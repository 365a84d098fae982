using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Machines.State;

/// <summary>
/// Remembers which services must restart, so that one whose files changed restarts even if the process that changed them crashed first.
/// </summary>
internal sealed class RestartJournal(MachineFiles files)
{
    private const string Path = MachineFiles.Own + "restarts";

    /// <summary>The services whose last entry is not a restart.</summary>
    public IReadOnlySet<string> Read()
    {
        var open = new HashSet<string>(StringComparer.Ordinal);
        foreach (var line in (files.Read(Path) ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            _ = line[0] == '+' ? open.Add(line[1..]) : open.Remove(line[1..]);
        }

        return open;
    }

    /// <summary>Called before the first change that a service must see.</summary>
    public void Need(string service) => files.Append(Path, "+" + service);

    /// <summary>Called when the service runs with all changes.</summary>
    public void Done(string service)
    {
        var open = Read();
        if (!open.Contains(service))
        {
            return;
        }

        if (open.Count == 1)
        {
            files.Delete(Path);
        }
        else
        {
            files.Append(Path, "-" + service);
        }
    }
}
