using System.Globalization;
using System.Text.Json.Serialization;
using Daytwo.AgentApi.Joining;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Cli.Backups;
using Daytwo.Cli.Kits;
using Daytwo.Display;

namespace Daytwo.Cli.Restoring;

/// <summary>What <c>restore plan -o json</c> prints.</summary>
/// <param name="Continues">Whether this restore was begun already.</param>
internal sealed record RestoreReport(
    string Snapshot, DateTimeOffset CreatedAt, string Member, string ClusterId, long? Revision, long PlainBytes, bool Continues)
{
    /// <summary>What was written in this time is lost.</summary>
    public required double LostSeconds { get; init; }

    /// <summary>Absent when no etcd member can tell.</summary>
    public long? LostRevisions { get; init; }

    /// <summary>How long the restore is expected to take.</summary>
    public required double Seconds { get; init; }

    /// <summary>The part of it in which the API does not answer.</summary>
    public required double AwaySeconds { get; init; }

    /// <summary>The last revision that each controller has; those that cannot tell are absent.</summary>
    public required IReadOnlyDictionary<string, long> Revisions { get; init; }

    /// <summary>The controllers that are gone for good.</summary>
    public required IReadOnlyList<string> Without { get; init; }

    /// <summary>False when anyone who can write to the store may have made the snapshot; absent when it comes from a controller.</summary>
    public bool? Signed { get; init; }

    /// <summary>The release that the machines get; absent when they keep theirs.</summary>
    public string? Kubernetes { get; init; }

    /// <summary>The snapshot that the changes of a moment continue; absent when a snapshot is restored.</summary>
    public string? Base { get; init; }

    /// <summary>Until when there are changes that the snapshot lacks, and that <c>--at latest</c> restores; absent without any.</summary>
    public DateTimeOffset? Newer { get; init; }

    /// <summary>What is not certain about the time of a moment; absent when nothing is.</summary>
    public string? Uncertain { get; init; }

    /// <summary>What could not be checked, and what will not work although the API does; absent without any.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }

    public static RestoreReport Of(RestorePlan plan, MomentNote? note = null) => new(
        plan.Snapshot.Id,
        plan.Snapshot.CreatedAt,
        plan.Snapshot.Origin.MemberName,
        plan.Snapshot.Origin.ClusterId,
        plan.Snapshot.Revision,
        plan.Snapshot.Plain.Size,
        plan.Continues)
    {
        LostSeconds = Math.Round(plan.LostTime.TotalSeconds),
        LostRevisions = plan.LostRevisions,
        Seconds = RestoreForecast.Of(plan).Total.TotalSeconds,
        AwaySeconds = RestoreForecast.Of(plan).Away.TotalSeconds,
        Revisions = plan.Revisions,
        Without = plan.Without,
        Signed = plan.Order.Host is null ? UnsignedSnapshot.IsSigned(plan.Snapshot) : null,
        Kubernetes = plan.Order.Kubernetes,
        Base = note?.Moment?.Snapshot.Id.Value,
        Uncertain = note?.Uncertain,
        Newer = note?.Newer,
        Warnings = plan.Warnings.Count > 0 ? plan.Warnings : null,
    };

    public static void Write(TextWriter text, RestorePlan plan, TimeZoneInfo zone, MomentNote? note = null)
    {
        var snapshot = plan.Snapshot;
        var revision = snapshot.Revision is { } number ? $", revision {Human.Count(number)}" : "";
        var taken = plan.Order.Host is { } host
            ? $"of the data that {host} has"
            : string.Create(CultureInfo.InvariantCulture, $"taken from {snapshot.Origin.MemberName} at {snapshot.CreatedAt:u}");
        text.WriteLine($"snapshot  {snapshot.Id}, {taken}: {Human.Bytes(snapshot.Plain.Size)}{revision}");
        if (note?.Moment is { } moment)
        {
            text.WriteLine($"moment    {moment.Snapshot.Id} with the changes up to revision {Human.Count(moment.Revision)}"
                + (moment.At is { } at ? $", {LocalTime.Of(at, zone)}" : ""));
        }

        if (note?.Uncertain is { } uncertain)
        {
            text.WriteLine(uncertain);
        }

        if (note?.Newer is { } newer)
        {
            text.WriteLine($"newer     changes up to {LocalTime.Of(newer, zone)} are stored: '--at latest' restores them, too");
        }

        if (plan.Order.Host is null && !UnsignedSnapshot.IsSigned(snapshot))
        {
            text.WriteLine(UnsignedSnapshot.Warning);
        }

        if (plan.Order.Kubernetes is { } release)
        {
            text.WriteLine($"release   the control plane and the workers get Kubernetes {release}, which ends any trial");
            text.WriteLine("          pools replace newer workers; etcd and containerd stay as they are");
        }

        foreach (var warning in plan.Warnings)
        {
            text.WriteLine("warning   " + warning);
        }

        if (plan.Revisions.Count > 0)
        {
            text.WriteLine("newest    " + string.Join("; ", plan.Revisions.GroupBy(member => member.Value).OrderByDescending(group => group.Key)
                .Select(group => $"{string.Join(", ", group.Select(member => member.Key))} at revision {Human.Count(group.Key)}")));
        }

        text.WriteLine(plan.Order.Host is { } source
            ? $"lost      what never reached {source}, and what is written until etcd stops"
            : $"lost      what was written in the last {Human.Duration(plan.LostTime)}: "
                + (plan.LostRevisions is { } lost ? $"{Human.Count(lost)} revisions" : "how many revisions that is, no etcd member can tell"));
        if (plan.Without.Count > 0)
        {
            text.WriteLine($"without   {string.Join(", ", plan.Without)}, until '{new MachineAdvice(plan.IsAdopted).Successors}' sets up new machines under these names");
        }

        text.WriteLine(plan.Continues
            ? "next      this restore was interrupted and continues: the control plane is stopped, gets the restored data where it lacks it, and starts"
            : "next      the control plane machines restore the snapshot next to their data; then the control plane stops, switches to it and starts");
        var forecast = RestoreForecast.Of(plan);
        text.WriteLine($"takes     about {Human.Duration(forecast.Total)} on a fast network, {Human.Duration(forecast.Away)} of it without an API");
        text.WriteLine(plan.CanBeUndone
            ? "undo      'daytwo restore undo' brings back the data from before"
            : "undo      not possible, because a member of etcd has no data to go back to");
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(RestoreReport))]
[JsonSerializable(typeof(RebuildReport))]
internal sealed partial class RestoreJson : JsonSerializerContext;
