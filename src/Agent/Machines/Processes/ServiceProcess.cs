using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>A program of the cluster that a service runs, or would run.</summary>
/// <param name="id">0 when it does not run.</param>
/// <param name="environment">As in <c>/proc/PID/environ</c>.</param>
internal sealed class ServiceProcess(
    int id, string name, string unit, string[] words, Func<string> environment, ProcessOwner owner, MachineFiles files)
{
    /// <summary>One that does not run, as its unit would start it.</summary>
    public static ServiceProcess Of(string unit, UnitCommand command, MachineFiles files) => new(
        0,
        Path.GetFileName(command.Words[0]),
        unit,
        [.. command.Words],
        () => string.Join('\0', command.Variables.Select(variable => $"{variable.Key}={variable.Value}")),
        ProcessOwner.Named(command.User, files.Read("/etc/passwd") ?? "", files.Read("/etc/group") ?? ""),
        files)
    {
        Image = command.Image,
    };

    /// <summary>0 when it does not run.</summary>
    public int Id => id;

    /// <inheritdoc cref="UnitCommand.Image"/>
    public string? Image { get; init; }

    /// <inheritdoc cref="UnitCommand.HasBinary"/>
    public bool HasBinary => Image is null;

    public string Name => name;

    public string Unit => unit;

    public ProcessOwner Owner => owner;

    /// <summary>Null when it does not run.</summary>
    public DateTimeOffset? StartedAt => ProcessStart.Of(id, files);

    /// <summary>The file that it is started from; empty when that is in an image.</summary>
    public string Program
    {
        get
        {
            if (!HasBinary)
            {
                return "";
            }

            return words[0].StartsWith('/') ? words[0] : files.LinkTarget($"/proc/{id}/exe") ?? "";
        }
    }

    /// <summary>The file that it would be started from again. The kernel marks the name of a program that was replaced.</summary>
    public string NextProgram => Program.Replace(" (deleted)", "", StringComparison.Ordinal);

    public string[] Arguments => words[1..];

    /// <summary>The folders of its PATH; none when that is unknown.</summary>
    public string[] SearchPath =>
        environment().Split('\0').LastOrDefault(variable => variable.StartsWith("PATH=", StringComparison.Ordinal))?[5..].Split(':') ?? [];

    /// <summary>By their names. Those that name files which its owner must not read are left out.</summary>
    public IReadOnlyDictionary<string, string> Flags => field ??= ProgramFlags.Parse(Settings())
        .Where(flag => !owner.IsDenied(files.Locate(flag.Value)))
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>Its arguments, with what etcd takes from elsewhere. Secrets are not hidden.</summary>
    public string[] Settings() =>
        name == "etcd" ? EtcdSettings.Arguments(words[1..], environment(), path => owner.Read(files.Locate(path))) : words[1..];

    /// <summary>Where systemd names no main process, only root's count: what a service left behind may be anybody's.</summary>
    public bool IsMainOf(ServiceState service) => service.MainProcess switch
    {
        null => true,
        0 => owner.IsRoot,
        // A service of another user runs as root only when it has started a program that anyone may start so.
        var main => main == id && (service.IsRoots || !owner.IsRoot),
    };
}
