using System.Text.Json.Serialization;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Status;

/// <summary>Something that needs a person: its subject, its reason, since when, and its remedy.</summary>
/// <param name="Kind">The kind of the object, such as NodeUpgrade; Cluster when it is about everything.</param>
/// <param name="Finding">What is wrong, for people. Decisions use <see cref="Reason"/> and the other values.</param>
/// <param name="Command">Fixes it, where one command does. Otherwise it shows more.</param>
public sealed record Concern(
    [property: JsonPropertyOrder(-2)] string Kind,
    [property: JsonPropertyOrder(-2)] string Name,
    [property: JsonIgnore] string Finding,
    string Command)
{
    public const string Cluster = "Cluster";

    /// <summary>The sentence for people. It is made last, because advice is wrong where something else is the cause.</summary>
    [JsonPropertyOrder(-1)]
    public string Problem => Cause is null ? Finding + Advice : Finding;

    /// <summary>One word for programs, such as Stopped. It stays the same while times and counts in the problem change.</summary>
    /// <remarks><see cref="Causes"/> ranks by it, and takes the default for an outage of a Node or a failure of a Host.</remarks>
    public string Reason { get; init; } = ConcernReasons.NotReady;

    /// <summary>The part of a machine, such as etcd; null when the concern is about all of it, or about no machine.</summary>
    public string? Part { get; init; }

    /// <summary>When the fault began, by the clock of the machine or operator that reported it; null when that is unknown.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The <see cref="Subject"/> of the concern that this one follows from; null when it is a cause itself.</summary>
    public string? Cause { get; init; }

    /// <summary>What to do besides <see cref="Command"/>. It continues the finding, so it begins with its punctuation.</summary>
    [JsonIgnore]
    public string Advice { get; init; } = "";

    /// <summary>The condition of its object that the finding repeats, by its type; null when it repeats none.</summary>
    [JsonIgnore]
    public string? Quotes { get; init; }

    /// <summary>The machines that an object's work has failed on, or waits for.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> Machines { get; init; } = [];

    /// <summary>The machines whose members etcd lacks.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> LackedMembers { get; init; } = [];

    [JsonIgnore]
    public string Subject => Kind == Cluster ? Cluster : $"{Kind} {Name}";

    public Concern Following(Concern cause) => this with { Cause = cause.Subject };

    /// <summary>About an object that <c>kubectl describe</c> explains.</summary>
    public static Concern Described(string kind, string name, string finding) =>
        new(kind, name, finding, $"kubectl describe {kind.ToLowerInvariant()} {name}");

    /// <summary>The same, with the message of a condition.</summary>
    /// <param name="lead">Stands before the message.</param>
    public static Concern Quoting(string kind, string name, Condition condition, string lead = "") =>
        Described(kind, name, lead + condition.Message) with { Since = condition.LastTransitionTime, Quotes = condition.Type };
}

/// <summary>Values of <see cref="Concern.Reason"/>, beside those of a machine's faults.</summary>
public static class ConcernReasons
{
    public const string NotReady = "NotReady";
    public const string Silent = "Silent";
    public const string Unreachable = "Unreachable";
    public const string NeverReported = "NeverReported";
    public const string NoEvidence = "NoEvidence";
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
    public const string UnfinishedPackages = "UnfinishedPackages";
    public const string MissingFixes = "MissingFixes";
    public const string Expiring = "Expiring";
    public const string Restored = "Restored";
    public const string RestoreUnfinished = "RestoreUnfinished";
    public const string RebuildUnfinished = "RebuildUnfinished";
    public const string NoBackup = "NoBackup";
    public const string NoSchedule = "NoSchedule";
    public const string Kit = "Kit";
    public const string JobBlocked = "JobBlocked";
    public const string Unreadable = "Unreadable";
    public const string KeyCopy = "KeyCopy";
    public const string RotationUnfinished = "RotationUnfinished";
    public const string Undelivered = "Undelivered";
}
