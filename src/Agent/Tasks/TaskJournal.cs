using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.Agent.Machines.Files;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Tasks;

/// <summary>Remembers on the disk which task has begun, and the result of the last one, until the API knows it too.</summary>
internal sealed class TaskJournal(MachineFiles files)
{
    private const string Path = MachineFiles.Own + "task.json";
    private const string BegunPath = MachineFiles.Own + "task-begun.json";

    /// <summary>Null when that task has not ended here.</summary>
    public TaskResult? Read(string uid) =>
        files.Read(Path) is { } text && JsonSerializer.Deserialize(text, TaskJson.Default.TaskResult) is { } result && result.Uid == uid
            ? result
            : null;

    /// <summary>The task that has begun and not ended; null when there is none.</summary>
    public TaskOrder? Begun => files.Read(BegunPath) is { } text ? JsonSerializer.Deserialize(text, TaskJson.Default.TaskOrder) : null;

    public bool HasBegun(string uid) => Begun?.Uid == uid;

    /// <summary>Called before anything is done.</summary>
    public void Begin(TaskOrder order) =>
        files.Write(BegunPath, JsonSerializer.Serialize(order, TaskJson.Default.TaskOrder), MachineFiles.Private);

    /// <summary>Takes back <see cref="Begin"/> when nothing was done.</summary>
    public void Cancel() => files.Delete(BegunPath);

    /// <summary>Called when the task has finished.</summary>
    public void End(TaskResult result)
    {
        files.Write(Path, JsonSerializer.Serialize(result, TaskJson.Default.TaskResult), MachineFiles.Private);
        files.Delete(BegunPath);
    }
}

/// <summary>The result of a task.</summary>
/// <param name="Uid">Of the HostTask.</param>
internal sealed record TaskResult(string Uid, bool Succeeded, string Message, DateTimeOffset At)
{
    /// <summary>What other machines get, sealed for each.</summary>
    public IReadOnlyDictionary<string, string>? Sealed { get; init; }

    /// <summary>The SHA-256 of the release's file, by its address at the publisher.</summary>
    public IReadOnlyDictionary<string, string>? Digests { get; init; }

    /// <summary>Whether it has failed only because its agent ended meanwhile.</summary>
    public bool IsInterrupted { get; init; }

    /// <summary>One of <see cref="HostTaskReasons"/>, for a failure that the operator treats differently from others.</summary>
    public string? Reason { get; init; }

    public RewriteProgress? Rewrite { get; init; }

    public SystemResult? System { get; init; }

    public string? Release { get; init; }

    public RehearsalResult? Rehearsal { get; init; }

    public SettingsResult? Settings { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(TaskOrder))]
[JsonSerializable(typeof(TaskResult))]
internal sealed partial class TaskJson : JsonSerializerContext;
