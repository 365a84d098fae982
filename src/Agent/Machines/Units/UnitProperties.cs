using System.Globalization;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Machines.Units;

/// <summary>What <c>systemctl show</c> says of units.</summary>
internal static partial class UnitProperties
{
    public const string Control = "systemctl";

    public static async Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        if (names.Count == 0)
        {
            return new Dictionary<string, ServiceState>();
        }

        // A paragraph for each service, in the order asked for.
        const string properties = "--property=LoadState,ActiveState,SubState,UnitFileState,MainPID,User,NRestarts";
        var shown = await Command.Run(Control, ["show", properties, "--", .. names], ct);
        return names
            .Zip(shown.Split("\n\n"))
            .ToDictionary(pair => pair.First, pair => Parse(pair.Second), StringComparer.Ordinal);
    }

    public static async Task<ServiceStart> ReadStart(string name, MachineFiles files, CancellationToken ct)
    {
        const string properties = "--property=ExecStart,User,Group,SupplementaryGroups,Environment,EnvironmentFiles,NeedDaemonReload,"
            + "ExecStartPre,ExecStartPost,WorkingDirectory,RefuseManualStart,RefuseManualStop";
        return ParseStart(await Command.Run(Control, ["show", properties, "--", name], ct), files);
    }

    internal static ServiceStart ParseStart(string shown, MachineFiles files)
    {
        var command = UnitCommand.Read(shown, files.Read);
        return new ServiceStart(command.Words, command.User)
        {
            Variables = command.Variables,
            IsEdited = Property("NeedDaemonReload=") == "yes",
            NeededPaths = [.. NeededPath().Matches(shown).Select(line => line.Groups["path"].Value)],
            Programs = [.. StartedProgram().Matches(shown).Select(line => line.Groups["path"].Value)],
            RefusesRestarts = Property("RefuseManualStart=") == "yes" || Property("RefuseManualStop=") == "yes",
            Group = Property("Group="),
            SupplementaryGroups = Property("SupplementaryGroups="),
        };

        string Property(string start) =>
            shown.Split('\n').FirstOrDefault(line => line.StartsWith(start, StringComparison.Ordinal))?[start.Length..] ?? "";
    }

    internal static ServiceState Parse(string properties) => new(
        properties.Contains("UnitFileState=enabled", StringComparison.Ordinal),
        properties.Contains("ActiveState=active", StringComparison.Ordinal))
    {
        MainProcess = MainProcess().Match(properties) is { Success: true } main ? int.Parse(main.Groups["id"].Value, CultureInfo.InvariantCulture) : null,
        IsRoots = User().Match(properties).Groups["user"].Value is "" or "root" or "0",
        AwaitsRestart = properties.Contains("SubState=auto-restart", StringComparison.Ordinal),
        IsStarting = properties.Contains("SubState=start", StringComparison.Ordinal),
        IsStopping = properties.Contains("ActiveState=deactivating", StringComparison.Ordinal),
        HasFailed = properties.Contains("ActiveState=failed", StringComparison.Ordinal),
        IsMissing = properties.Contains("LoadState=not-found", StringComparison.Ordinal),
        IsMasked = properties.Contains("UnitFileState=masked", StringComparison.Ordinal),
        Restarts = int.TryParse(Restarts().Match(properties).Groups[1].Value, CultureInfo.InvariantCulture, out var count) ? count : 0,
    };

    [GeneratedRegex(
        """
        ^(WorkingDirectory=(?<path>/.*)
        |EnvironmentFiles=(?<path>/[^*?\n]*)\ \(ignore_errors=no\)
        |ExecStart(Pre|Post)=\{\ path=(?<path>/\S+)\ ;.*;\ ignore_errors=no\ .*)$
        """,
        RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex NeededPath();

    [GeneratedRegex(@"^ExecStart(Pre|Post)?=\{ path=(?<path>/\S+) ;.*; ignore_errors=no ", RegexOptions.Multiline)]
    private static partial Regex StartedProgram();

    [GeneratedRegex("^NRestarts=(?<count>[0-9]+)$", RegexOptions.Multiline)]
    private static partial Regex Restarts();

    [GeneratedRegex("^MainPID=(?<id>[0-9]+)$", RegexOptions.Multiline)]
    private static partial Regex MainProcess();

    [GeneratedRegex("^User=(?<user>.*)$", RegexOptions.Multiline)]
    private static partial Regex User();
}
