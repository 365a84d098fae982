using System.Text.Json.Serialization;

namespace Daytwo.Status;

/// <summary>Something that needs a person.</summary>
/// <param name="Kind">The kind of the object, such as NodeUpgrade; Cluster when it is about everything.</param>
/// <param name="Problem">What is wrong and, as far as that is known, what to do.</param>
/// <param name="Command">Fixes it, where one command does. Otherwise it shows more.</param>
internal sealed record Concern(string Kind, string Name, string Problem, string Command)
{
    public const string Cluster = "Cluster";

    /// <summary>One word for programs, such as Stopped. It stays the same while times and counts in the problem change.</summary>
    public string Reason { get; init; } = ConcernReasons.NotReady;

    /// <summary>The part of a machine, such as etcd; null when the concern is about all of it, or about no machine.</summary>
    public string? Part { get; init; }

    /// <summary>When the fault began, by the clock of whoever saw it; null when that is unknown.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The <see cref="Subject"/> of the concern that this one follows from; null when it is a cause itself.</summary>
    public string? Cause { get; init; }

    /// <summary>The problem without its advice, which is wrong where something else is the cause; null when it has none.</summary>
    [JsonIgnore]
    public string? Finding { get; init; }

    /// <summary>The machines that an object's work has failed on, or waits for.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> Machines { get; init; } = [];

    /// <summary>The machines whose members etcd lacks.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> LackedMembers { get; init; } = [];

    [JsonIgnore]
    public string Subject => Kind == Cluster ? Cluster : $"{Kind} {Name}";

    public Concern Following(Concern cause) => this with { Cause = cause.Subject, Problem = Finding ?? Problem };

    /// <summary>About an object that <c>kubectl describe</c> explains.</summary>
    public static Concern Described(string kind, string name, string problem) =>
        new(kind, name, problem, $"kubectl describe {kind.ToLowerInvariant()} {name}");
}

/// <summary>Values of <see cref="Concern.Reason"/>, beside those of a machine's faults.</summary>
internal static class ConcernReasons
{
    public const string NotReady = "NotReady";
    public const string Silent = "Silent";
    public const string Unreachable = "Unreachable";
    public const string NeverReported = "NeverReported";
    public const string NoHost = "NoHost";
    public const string WrongClock = "WrongClock";
    public const string NoReports = "NoReports";
    public const string NoHeartbeat = "NoHeartbeat";
    public const string Cordoned = "Cordoned";
    public const string Fenced = "Fenced";
    public const string NoClaim = "NoClaim";
    public const string VersionSkew = "VersionSkew";
    public const string NoClients = "NoClients";
    public const string ApiDown = "ApiDown";
    public const string NoOperator = "NoOperator";
    public const string NotManaged = "NotManaged";
    public const string EtcdUnhealthy = "EtcdUnhealthy";
    public const string EtcdMembers = "EtcdMembers";
    public const string PodNetwork = "PodNetwork";
    public const string Expiring = "Expiring";
    public const string Restored = "Restored";
    public const string RestoreUnfinished = "RestoreUnfinished";
    public const string NoBackup = "NoBackup";
    public const string JobBlocked = "JobBlocked";
    public const string Unreadable = "Unreadable";
    public const string KeyCopy = "KeyCopy";
    public const string RotationUnfinished = "RotationUnfinished";
}
