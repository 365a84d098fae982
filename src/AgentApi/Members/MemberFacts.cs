using System.Globalization;
using System.Text.Json.Serialization;
using Daytwo.Etcd;
using Daytwo.Etcd.Maintenance;

namespace Daytwo.AgentApi.Members;

/// <summary>What a member of etcd says of itself.</summary>
/// <param name="Id">In hexadecimal.</param>
/// <param name="Role">Leader, Follower or Learner.</param>
/// <param name="Fault">What is wrong with it; null when nothing is.</param>
public sealed record MemberFacts(string Id, string Role, long DatabaseBytes, string? Fault)
{
    public const string Leader = "Leader";

    /// <summary>Whether it knows no leader, so that it cannot change the list of members.</summary>
    public bool LacksLeader { get; init; }

    /// <summary>The last revision that it has.</summary>
    public long Revision { get; init; }

    /// <summary>The id of its cluster, in hexadecimal.</summary>
    public string Cluster { get => field ?? ""; init; }

    /// <summary>Such as <c>3.6.16</c>.</summary>
    public string Version { get => field ?? ""; init; }

    /// <summary>How much of the database is in use.</summary>
    public long InUseBytes { get; init; }

    /// <summary>How large the database may get; 0 when it does not say.</summary>
    public long QuotaBytes { get; init; }

    /// <summary>What is free on the disk of its data; null when unknown, as where only etcd was asked and not its machine.</summary>
    public long? FreeDiskBytes { get; init; }

    /// <summary>The alarms of all members, as this one knows them.</summary>
    public IReadOnlyList<MemberAlarm> Alarms { get => field ?? []; init; }

    /// <summary>How often it has seen the leader change since it started; null when it does not say.</summary>
    public long? LeaderChanges { get; init; }

    /// <summary>How long its disk has taken since it started; null when it does not say.</summary>
    public SyncTimes? Syncs { get; init; }

    [JsonIgnore]
    public DatabaseSpace Space => new(DatabaseBytes, InUseBytes, QuotaBytes);

    /// <param name="client">Has <paramref name="endpoint"/>, which leads to this one member.</param>
    /// <exception cref="EtcdException">It does not answer.</exception>
    public static async Task<MemberFacts> Read(EtcdClient client, Uri endpoint, CancellationToken ct)
    {
        var status = await client.Status(endpoint, ct);
        var measured = await Measurements(client, endpoint, ct);
        string[] faults =
        [
            .. status.Troubles,
            .. status.Alarms.Where(alarm => alarm.MemberId == status.MemberId).Select(alarm => "alarm " + alarm.Name),
            .. status.Leader == 0 ? ["it sees no leader"] : Array.Empty<string>(),
        ];
        return new MemberFacts(
            Text(status.MemberId),
            status.IsLearner ? "Learner" : status.IsLeader ? Leader : "Follower",
            status.DatabaseBytes,
            faults.Length > 0 ? string.Join("; ", faults) : null)
        {
            LacksLeader = status.Leader == 0,
            Revision = status.Revision,
            Cluster = Text(status.ClusterId),
            Version = status.Version,
            InUseBytes = status.DatabaseBytesInUse,
            QuotaBytes = status.DatabaseQuotaBytes > 0 ? status.DatabaseQuotaBytes : measured?.DatabaseQuotaBytes ?? 0,
            Alarms = [.. status.Alarms.Select(alarm => new MemberAlarm(Text(alarm.MemberId), alarm.Name))],
            LeaderChanges = measured?.LeaderChanges,
            Syncs = measured?.Syncs,
        };
    }

    internal static string Text(ulong id) => id.ToString("x", CultureInfo.InvariantCulture);

    private static async Task<MemberMeasurements?> Measurements(EtcdClient client, Uri endpoint, CancellationToken ct)
    {
        try
        {
            return await client.Measurements(endpoint, ct);
        }
        catch (EtcdException)
        {
            // It may serve them at another address.
            return null;
        }
    }
}

/// <summary>An alarm of a member of etcd.</summary>
/// <param name="Member">The id of the member that raised it, in hexadecimal.</param>
/// <param name="Name">As etcd prints it: <c>NOSPACE</c> or <c>CORRUPT</c>.</param>
public sealed record MemberAlarm(string Member, string Name)
{
    public const string NoSpace = "NOSPACE";

    public const string Corrupt = "CORRUPT";
}
