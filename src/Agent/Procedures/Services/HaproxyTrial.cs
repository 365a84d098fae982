using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Agent.Procedures.Services;

/// <summary>Lets HAProxy judge its configuration. After a reload that has failed, it serves on with what it had.</summary>
internal static class HaproxyTrial
{
    public static string[] FilesOf(ServiceProcess service) =>
        [.. service.Arguments.Zip(service.Arguments.Skip(1)).Where(pair => pair.First == "-f").Select(pair => pair.Second)];

    /// <returns>Null when it would start, or that cannot be tried.</returns>
    public static async Task<string?> Obstacle(ServiceProcess service, MachineFiles files, CancellationToken ct)
    {
        var paths = FilesOf(service);
        // The check runs as root, and has neither the folder nor the variables of the unit.
        if (!service.Owner.IsRoot || paths.Length == 0 || paths.Any(NeedsItsUnit))
        {
            return null;
        }

        var program = files.Locate(service.NextProgram);
        // Without its words: they may quote a password.
        return await Command.Complaint(program, ["-c", .. paths.SelectMany(path => new[] { "-f", path })], ct) is null
            ? null
            : "haproxy would not start: it refuses its configuration, as 'haproxy -c -f FILE' shows. Correct that first";

        bool NeedsItsUnit(string path) =>
            !path.StartsWith('/') || files.HasFolder(path) || files.Read(path)?.Contains('$', StringComparison.Ordinal) == true;
    }
}
