using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Services;

/// <summary>The units of a machine that systemd has booted.</summary>
internal sealed class Systemd(MachineFiles files) : IServices
{
    private const string Control = UnitProperties.Control;

    public Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct) =>
        UnitProperties.Read(names, ct);

    public Task ReadUnits(CancellationToken ct)
    {
        new TrialFiles(files).UpdateDropIns();
        return Command.Run(Control, ["daemon-reload"], ct);
    }

    public Task ForgetFailures(string name, CancellationToken ct) => Command.Complaint(Control, ["reset-failed", "--", name], ct);

    public Task Enable(IReadOnlyCollection<string> names, CancellationToken ct) =>
        names.Count == 0 ? Task.CompletedTask : Command.Run(Control, ["enable", "--quiet", "--", .. names], ct);

    /// <summary>A unit that somebody else wrote may have no <c>ExecReload=</c>.</summary>
    public Task Reload(string name, CancellationToken ct) =>
        RunJob(ProfileFile.IsAdopted(files) ? "reload-or-restart" : "reload", name, "does not take its new configuration", ct);

    public Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct) =>
        Command.Run("systemd-run", BesideArguments(name, start, folder), ct);

    /// <summary>What the scripts of packages start in the background stays, as it does after apt's own daily job.</summary>
    public Task RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct) => Command.Run(
        "systemd-run",
        ["--quiet", "--collect", "--unit=" + name, "--property=KillMode=process", "--property=StandardOutput=append:" + log, "--", .. words],
        ct);

    /// <summary>A unit that is not enabled also starts if another one requires it.</summary>
    public async Task<string[]> LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct)
    {
        var started = await Command.Run(Control, ["list-dependencies", "--all", "--plain", "--full", "default.target"], ct);
        return [.. names.Except(started.Split(' ', '\n'))];
    }

    public Task Reboot(CancellationToken ct) => Command.Run(Control, ["reboot"], ct);

    public async Task Disable(string name, CancellationToken ct)
    {
        var state = (await Read([name], ct))[name];
        if (state.Enabled || state.Active)
        {
            await Command.Run(Control, ["disable", "--now", "--quiet", "--", name], ct);
        }
    }

    public static async Task<string> ReadLog(string name, CancellationToken ct) => LogExcerpt.Of(
        await Command.Run("journalctl", ["--unit=" + name, $"--lines={LogExcerpt.SearchedLines}", "--output=cat", "--no-pager"], ct));

    /// <summary>Waits for a job such as <c>restart</c>.</summary>
    /// <exception cref="HostException">It fails; the message has <paramref name="failure"/> and the end of the unit's log.</exception>
    public static async Task RunJob(string verb, string name, string failure, CancellationToken ct)
    {
        try
        {
            await Command.Run(Control, [verb, "--", name], ct);
        }
        catch (HostException e)
        {
            // The exit code would be the same if only a unit were missing that this one requires.
            if ((await UnitProperties.Read([name], ct))[name].IsMissing)
            {
                // Its log would be that of an earlier run.
                const string remedy = "put it back, as 'daytwo cluster apply' does in a cluster that it built";
                throw new HostException($"{name} {failure}, because its unit file is gone: {remedy}", e);
            }

            throw new HostException($"{name} {failure}. The end of its log:\n{await ReadLog(name, ct)}", e);
        }
    }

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
}
