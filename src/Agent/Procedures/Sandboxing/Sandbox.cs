using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.Pki.Keys;
using Daytwo.Streams;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>Runs jobs that read what others wrote, one after the other. This is root's side; the job's is <see cref="Inside"/>.</summary>
/// <remarks>
/// Guarantees: root opens nothing that a job can write, except its answer, which has a limit. A job has the <see cref="SandboxLimits"/> and
/// the <see cref="Confinement"/>, or does not start. Nothing is left at the end; what a crash has left goes with <see cref="Clear"/>.
/// </remarks>
internal sealed class Sandbox : IAsyncDisposable
{
    /// <summary>The owner may mount another disk here, or make it a link to one. So it is never deleted.</summary>
    public const string Home = MachineFiles.Own + "sandbox";

    /// <summary>Only root can enter it, so the copies in it need no modes of their own. Its name is ours on any disk.</summary>
    public const string Folder = Home + "/daytwo-jobs";

    public const string DownloadJob = "download", DrillJob = "drill", RehearsalJob = "rehearsal";

    private const int MaxAnswerBytes = 1 << 20;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private static readonly string[] Units = [UnitOf(DownloadJob), UnitOf(DrillJob), UnitOf(RehearsalJob)];

    private readonly Machine _machine;
    private readonly TimeSpan _duration;
    private readonly long _began;

    private Sandbox(Machine machine, TimeSpan duration) =>
        (_machine, _duration, _began, Limits) = (machine, duration, machine.Time.GetTimestamp(), SandboxLimits.Of(machine));

    public SandboxLimits Limits { get; }

    /// <returns>Why this machine can have no sandbox, and what to do; null when it can.</returns>
    public static string? Obstacle(MachineFiles files)
    {
        // Whoever can exchange the folder gets the keys that are copied into it.
        if (ProgramPlace.OpenToOthers(Home, files) is { } open)
        {
            return $"a restore test or a rehearsal cannot start: {open}";
        }

        return Confinement.Obstacle(files);
    }

    /// <param name="duration">For all its jobs together.</param>
    /// <exception cref="HostException">The machine allows none, or has no room for it.</exception>
    public static async Task<Sandbox> Create(Machine machine, TimeSpan duration, CancellationToken ct)
    {
        if (Obstacle(machine.Files) is { } obstacle)
        {
            throw new HostException(obstacle);
        }

        await Clear(machine, ct);
        var sandbox = new Sandbox(machine, duration);
        sandbox.Limits.CheckSpace(0);
        machine.Files.CreatePrivateFolder(Home);
        machine.Files.CreatePrivateFolder(Folder);
        Directory.CreateDirectory(sandbox.FolderOf(DownloadJob).Shared);
        return sandbox;
    }

    /// <summary>Stops all jobs, and deletes their files.</summary>
    public static async Task Clear(Machine machine, CancellationToken ct)
    {
        foreach (var (unit, _) in (await machine.Services.Read(Units, ct)).Where(unit => unit.Value.Active))
        {
            await machine.Components[unit].Stop(ct);
        }

        if (machine.Files.HasFolder(Folder))
        {
            // A job chooses the names and the depth of what it leaves.
            await Command.Run("rm", ["-rf", "--one-file-system", "--", machine.Files.Locate(Folder)], ct);
        }
    }

    /// <summary>Where to put what a job needs, before it runs.</summary>
    public JobFolder FolderOf(string job) => new(_machine.Files.Locate($"{Folder}/{job}"));

    /// <summary>Takes a snapshot that arrives with an order, in place of a download. Its bytes are only passed on.</summary>
    public async Task<DeliveredSnapshot> Receive(Stream snapshot, long size, CancellationToken ct)
    {
        Limits.CheckSpace(size);
        await using var file = File.Create(Path.Combine(FolderOf(DownloadJob).Shared, Path.GetFileName(SandboxPaths.Snapshot)));
        File.SetUnixFileMode(file.SafeFileHandle, MachineFiles.Public);
        await snapshot.CopyToAsync(file, ct);
        return new DeliveredSnapshot(size, Sha256: null);
    }

    /// <param name="variables">For its environment.</param>
    /// <returns>What the job says. That is a report, and may be untrue.</returns>
    /// <exception cref="HostException">It has failed, or has met a limit, which the message names.</exception>
    public async Task<TResult> Run<TOrder, TResult>(
        SandboxJob<TOrder, TResult> job, TOrder order, IReadOnlyDictionary<string, string>? variables, CancellationToken ct)
    {
        var (folder, unit) = (FolderOf(job.Name), UnitOf(job.Name));
        var plan = new SandboxPlan(job.Name, job.HasNetwork, variables ?? new Dictionary<string, string>());
        await Prepare(folder, plan, JsonSerializer.Serialize(order, job.Order), ct);
        var program = _machine.OwnProgram ?? throw new HostException("the binary of the agent is unknown, so no sandbox can start");
        var start = new ServiceStart([program, "agent", "sandbox", folder.Place], "") { Limits = Limits.Properties(_duration) };
        await _machine.Services.RunBeside(unit, start, "/", ct);
        await new Poll(_machine.Time, PollInterval).Until(() => HasEnded(unit, ct), ct);
        try
        {
            return JsonSerializer.Deserialize(ResultIn(folder, unit), job.Result) ?? throw new JsonException();
        }
        catch (Exception e) when (e is JsonException or InputTooLargeException)
        {
            throw new HostException($"the answer of {unit} is no result, or larger than {SizeLimit.Format(MaxAnswerBytes)}", e);
        }
    }

    public async ValueTask DisposeAsync() => await Clear(_machine, CancellationToken.None);

    private static string UnitOf(string job) => $"daytwo-{job}.service";

    private static async Task Prepare(JobFolder folder, SandboxPlan plan, string order, CancellationToken ct)
    {
        if (!plan.HasNetwork)
        {
            folder.Write("/etc/hosts", "127.0.0.1 localhost\n");
        }

        Directory.CreateDirectory(folder.Root + SandboxPaths.Work);
        await Command.Run("chmod", ["-R", "a+rX", "--", folder.Root], ct);
        await Command.Run("chown", [$"{Confinement.User}:{Confinement.User}", "--", folder.Root + SandboxPaths.Work, folder.Shared], ct);
        PrivateFile.Write(folder.Plan, JsonSerializer.Serialize(plan, SandboxJson.Default.SandboxPlan));
        PrivateFile.Write(folder.Order, order);
        PrivateFile.Write(folder.Answer, "");
    }

    /// <summary>No process of a job may be left when the next one gets its keys.</summary>
    private async Task<bool> HasEnded(string unit, CancellationToken ct)
    {
        if ((await _machine.Services.Read([unit], ct))[unit] is { Active: false, IsStarting: false, IsStopping: false })
        {
            return true;
        }

        if (Limits.IsExceededBy(unit, _machine.Files))
        {
            throw new HostException($"{unit} was stopped at {Limits.Memory}");
        }

        if (MemberSpace.FreeBytes(_machine.Files, Home) < SandboxLimits.MinFreeBytes)
        {
            throw new HostException(
                $"{unit} was stopped at the disk limit: {SandboxLimits.MinFreeBytes >> 20} MiB of the disk of {Home} must stay free; free some");
        }

        if (_machine.Time.GetElapsedTime(_began) > _duration)
        {
            throw new HostException($"{unit} was stopped at the time limit of {_duration.TotalMinutes:0} minutes");
        }

        return false;
    }

    private string ResultIn(JobFolder folder, string unit)
    {
        using var file = File.OpenRead(folder.Answer);
        var text = new SizeLimit(unit, MaxAnswerBytes, "").ReadAll(file);
        var log = $"'journalctl --unit={unit}' there shows more";
        // A job that is killed cannot say so, and with cgroup v1 systemd does not know either.
        if (text.Length == 0 || JsonSerializer.Deserialize(text, SandboxJson.Default.SandboxAnswer) is not { } answer)
        {
            throw new HostException($"{unit} has ended without a result; {log}. The usual cause is {Limits.Memory}");
        }

        if (answer.WasKilled)
        {
            throw new HostException($"a program of {unit} was killed, most likely at {Limits.Memory}. {log}");
        }

        return answer.Result ?? throw new HostException(answer.Failure ?? $"{unit} has failed without a reason");
    }
}
