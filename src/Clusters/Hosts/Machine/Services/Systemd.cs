using System.Globalization;
using System.Text.RegularExpressions;
using Daytwo.Hosts.Commands;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Members;
using Daytwo.Hosts.State;
using Daytwo.Hosts.Swapping;
using Daytwo.Hosts.Trials;

namespace Daytwo.Hosts.Services;

/// <summary>The services of this machine, run by systemd.</summary>
public sealed partial class Systemd(MachineFiles files, TimeProvider time) : IServices
{
    private const string Control = "systemctl";

    public async Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        if (names.Count == 0)
        {
            return new Dictionary<string, ServiceState>();
        }

        // A paragraph for each service, in the order asked for.
        const string properties = "--property=ActiveState,SubState,UnitFileState,MainPID,User,NRestarts";
        var shown = await Command.Run(Control, ["show", properties, "--", .. names], ct);
        return names
            .Zip(shown.Split("\n\n"))
            .ToDictionary(pair => pair.First, pair => Parse(pair.Second), StringComparer.Ordinal);
    }

    public async Task<ServiceStart> ReadStart(string name, CancellationToken ct)
    {
        const string properties = "--property=ExecStart,User,Group,SupplementaryGroups,Environment,EnvironmentFiles,NeedDaemonReload,"
            + "ExecStartPre,ExecStartPost,WorkingDirectory,RefuseManualStart,RefuseManualStop";
        return ParseStart(await Command.Run(Control, ["show", properties, "--", name], ct), files);
    }

    public Task ReadUnits(CancellationToken ct)
    {
        new TrialFiles(files).UpdateDropIns();
        return Command.Run(Control, ["daemon-reload"], ct);
    }

    Task IServices.ForgetFailures(string name, CancellationToken ct) => Command.Complaint(Control, ["reset-failed", "--", name], ct);

    public Task Enable(IReadOnlyCollection<string> names, CancellationToken ct) =>
        names.Count == 0 ? Task.CompletedTask : Command.Run(Control, ["enable", "--quiet", "--", .. names], ct);

    /// <summary>A unit that somebody else wrote may have no <c>ExecReload=</c>.</summary>
    public Task Reload(string name, CancellationToken ct) =>
        Run(ProfileFile.IsAdopted(files) ? "reload-or-restart" : "reload", name, "does not take its new configuration", ct);

    /// <summary>An apiserver that has a stand-in was halted before.</summary>
    public async Task Restart(string name, CancellationToken ct)
    {
        var program = ProfileFile.ProgramOf(name, files);
        if (program == "kube-apiserver" && !ApiShutdown.IsDelayed(ClusterProcesses.FlagsOf(program, files)))
        {
            await ApiShutdown.Hurry(Restart, () => MainProcessOf(name, ct), time, ct);
            return;
        }

        await Drain(name, Restart, ct);
        if (program == "containerd" && ProfileFile.IsAdopted(files))
        {
            // It has no health check, and without Type=notify it counts as started before it has read its configuration.
            await Task.Delay(TimeSpan.FromSeconds(2), time, ct);
        }

        Task Restart() => Run("restart", name, "does not start", ct);
    }

    public Task Launch(string name, CancellationToken ct) => Command.Run(Control, ["start", "--no-block", "--", name], ct);

    public Task Halt(string name, CancellationToken ct) => Drain(name, () => Command.Run(Control, ["stop", "--", name], ct), ct);

    public Task RunBeside(string name, IReadOnlyList<string> words, CancellationToken ct) =>
        RunBeside(name, new ServiceStart(words, ""), "/", ct);

    public Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct) =>
        Command.Run("systemd-run", BesideArguments(name, start, folder), ct);

    /// <summary>What the scripts of packages start in the background stays, as it does after apt's own daily job.</summary>
    Task IServices.RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct) => Command.Run(
        "systemd-run",
        ["--quiet", "--collect", "--unit=" + name, "--property=KillMode=process", "--property=StandardOutput=append:" + log, "--", .. words],
        ct);

    /// <summary>A unit that is not enabled also starts if another one requires it.</summary>
    async Task<string[]> IServices.LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        var started = await Command.Run(Control, ["list-dependencies", "--all", "--plain", "--full", "default.target"], ct);
        return [.. names.Except(started.Split(' ', '\n'))];
    }

    Task<string> IServices.EndOfLog(string name, CancellationToken ct) => ReadLog(name, ct);

    public async Task Kill(string name, CancellationToken ct)
    {
        if ((await Read([name], ct))[name].Active)
        {
            await Command.Run(Control, ["kill", "--signal=KILL", "--", name], ct);
        }

        await Halt(name, ct);
    }

    /// <summary>
    /// An apiserver without its etcd keeps its clients waiting. Where there are others, it ends first and sends them there.
    /// </summary>
    public async Task<string?> DependentOf(string name, CancellationToken ct)
    {
        if (ProfileFile.Read(files)?.ApiServerBeside(name) is not { } server)
        {
            return null;
        }

        // One that does not run ended for this restart, which was interrupted.
        return !(await Read([server], ct))[server].Active
            || (await Fault(name, ct) is null && await LocalMember.Use(files, time, member => member.HasPeers(ct)))
                ? server
                : null;
    }

    public async Task<IAsyncDisposable?> StandInFor(string name, CancellationToken ct) =>
        ProfileFile.ProgramOf(name, files) == "kube-apiserver" && (await Read([name], ct))[name].Active
            ? await ApiRelay.Start(files, time, ct)
            : null;

    public async Task<string?> Fault(string name, CancellationToken ct) => (await ((IServices)this).Diagnose(name, ct))?.Message;

    async Task<ServiceFault?> IServices.Diagnose(string name, CancellationToken ct) =>
        (await Read([name], ct))[name].Active ? await AuthenticatedHealth.Fault(name, files, time, ct) : ServiceFault.Ended;

    Task<ServiceFault?> IServices.DiagnoseRunning(string name, CancellationToken ct) => AuthenticatedHealth.Fault(name, files, time, ct);

    public async Task<string?> ObjectionToStop(string name, CancellationToken ct)
    {
        if (ProfileFile.ProgramOf(name, files) != "etcd" || await Fault(name, ct) is not null)
        {
            return null;
        }

        // On a machine that is not adopted, only a rescue restarts services: then the cluster does not work anyway.
        return ProfileFile.Read(files) is null && !files.Exists(MemberAccess.Of(files).Certificate)
            ? null
            : await LocalMember.Use(files, time, member => member.ObjectionToStop(ct));
    }

    public Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct) => FlagTrial.Run(files, this, program, ct);

    public Task Reboot(CancellationToken ct) => Command.Run(Control, ["reboot"], ct);

    public async Task Stop(string name, CancellationToken ct)
    {
        var state = (await Read([name], ct))[name];
        if (state.Enabled || state.Active)
        {
            await Command.Run(Control, ["disable", "--now", "--quiet", "--", name], ct);
        }
    }

    private Task Drain(string name, Func<Task> stop, CancellationToken ct) =>
        ProfileFile.ProgramOf(name, files) is "kube-apiserver" and var program
            ? ApiShutdown.Drain(stop, () => MainProcessOf(name, ct), ClusterProcesses.FlagsOf(program, files), files, time, ct)
            : stop();

    private async Task<int?> MainProcessOf(string name, CancellationToken ct) => (await Read([name], ct))[name].MainProcess;

    private static async Task Run(string verb, string name, string failure, CancellationToken ct)
    {
        try
        {
            await Command.Run(Control, [verb, "--", name], ct);
        }
        catch (HostException e) when (e.Message.Contains($"Unit {name} not found", StringComparison.Ordinal))
        {
            // Its log would be that of an earlier run.
            throw new HostException($"{name} {failure}, because its unit file is gone: put it back, as 'daytwo cluster apply' does in a cluster that it built", e);
        }
        catch (HostException e)
        {
            throw new HostException($"{name} {failure}. The end of its log:\n{await ReadLog(name, ct)}", e);
        }
    }

    private static async Task<string> ReadLog(string name, CancellationToken ct) => LogExcerpt.Of(
        await Command.Run("journalctl", ["--unit=" + name, $"--lines={LogExcerpt.SearchedLines}", "--output=cat", "--no-pager"], ct));

    internal static string[] BesideArguments(string name, ServiceStart start, string folder)
    {
        (string Name, string Value)[] properties =
        [
            ("RuntimeMaxSec", "3600"), ("MemoryMax", "2G"), ("CPUWeight", "10"), ("IOWeight", "10"), ("WorkingDirectory", folder),
            ("User", start.User), ("Group", start.Group), ("SupplementaryGroups", start.SupplementaryGroups),
        ];
        var set = start.Limits.UnionBy(properties, property => property.Name)
            .Where(property => property.Value.Length > 0)
            .Select(property => $"--property={property.Name}={property.Value}");
        return ["--quiet", "--collect", "--unit=" + name, .. set, "--nice=10", "--", .. start.Words];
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
