using System.Globalization;
using System.Text.Json.Serialization;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Bootstrap.Upkeep;
using Daytwo.Cli.Output;
using Daytwo.Display;

namespace Daytwo.Cli.Etcd;

/// <summary>What <c>etcd status -o json</c> prints.</summary>
/// <param name="Good">Whether all members answer, and nobody needs to act.</param>
internal sealed record EtcdReport(bool Good, IReadOnlyList<EtcdMemberRow> Members)
{
    public static EtcdReport Of(IReadOnlyList<SeenMember> members)
    {
        var rows = members.Select(EtcdMemberRow.Of).ToArray();
        return new EtcdReport(rows.All(row => row.Problem is null), rows);
    }

    public void Write(TextWriter text, Ink ink)
    {
        var table = new TextTable("MEMBER", "ROLE", "VERSION", "SIZE", "IN USE", "OF QUOTA", "ALARM", "DISK");
        foreach (var row in Members)
        {
            table.Add(
                row.Name,
                row.Role?.ToLowerInvariant() ?? ink.Bad("silent"),
                row.Version ?? "-",
                row.DatabaseBytes is { } bytes ? Human.Bytes(bytes) : "-",
                Share(row.InUseBytes, row.DatabaseBytes),
                Share(row.DatabaseBytes, row.QuotaBytes),
                row.Alarms is { Count: > 0 } alarms ? ink.Bad(string.Join(',', alarms)) : "-",
                row.DiskSeconds is { } seconds ? string.Create(CultureInfo.InvariantCulture, $"{seconds * 1000:0} ms") : "-");
        }

        table.Write(text);
        foreach (var row in Members.Where(row => row.Problem is not null))
        {
            new LineWriter(text).WriteLine($"{ink.Bad(row.Name)}: {row.Problem}");
        }
    }

    private static string Share(long? part, long? all) =>
        part is { } some && all is > 0 ? string.Create(CultureInfo.InvariantCulture, $"{(double)some / all:0%}") : "-";
}

/// <summary>One member in <c>etcd status -o json</c>.</summary>
/// <param name="DiskSeconds">99 of 100 writes were on its disk in this time, since the member started.</param>
/// <param name="Problem">What needs a person; absent when nothing does.</param>
internal sealed record EtcdMemberRow(
    string Name,
    string? Id,
    string? Role,
    string? Version,
    long? Revision,
    long? DatabaseBytes,
    long? InUseBytes,
    long? QuotaBytes,
    IReadOnlyList<string>? Alarms,
    long? LeaderChanges,
    double? DiskSeconds,
    string? Problem)
{
    public static EtcdMemberRow Of(SeenMember member) => member.Facts is { } facts
        ? new EtcdMemberRow(
            member.Name,
            facts.Id,
            facts.Role,
            facts.Version,
            facts.Revision,
            facts.DatabaseBytes,
            facts.InUseBytes,
            facts.QuotaBytes > 0 ? facts.QuotaBytes : null,
            [.. facts.Alarms.Where(alarm => alarm.Member == facts.Id).Select(alarm => alarm.Name)],
            facts.LeaderChanges,
            facts.Syncs?.Slowest,
            MemberBlockers.Of(member.Name, facts, facts.Syncs, growth: null)?.Message ?? facts.Fault)
        : Silent(member.Name, member.Fault?.ToString());

    public static EtcdMemberRow Silent(string name, string? problem) =>
        new(name, null, null, null, null, null, null, null, null, null, null, problem);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(EtcdReport))]
internal sealed partial class EtcdJson : JsonSerializerContext;
