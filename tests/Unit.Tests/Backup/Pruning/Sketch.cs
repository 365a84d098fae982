using System.Globalization;
using Daytwo.Backup;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;

namespace Daytwo.Unit.Tests.Backup.Pruning;

/// <summary>
/// A thing in a few words. <c>s10</c> is a snapshot of minute and revision 10, <c>c5-50</c> the changes of those minutes, <c>g2</c> a
/// generation. Further words name its owner (else prod@here), its etcd (else cafe), and traits; <c>of=</c> is its generation or parent.
/// </summary>
internal sealed class Sketch(string text)
{
    private readonly string[] _words = text.Split(' ');

    public string Etcd => _words.FirstOrDefault(word => word is "beef" or "dead") ?? "cafe";

    private string Owner => _words.FirstOrDefault(word => word.Contains('@') && !word.Contains('=')) ?? "prod@here";

    public static DateTimeOffset At(long minute) => new DateTimeOffset(2027, 1, 1, 0, 0, 0, TimeSpan.Zero).AddMinutes(minute);

    public static StoreState Store(string things)
    {
        var kinds = things.Split(", ", StringSplitOptions.RemoveEmptyEntries).ToLookup(thing => thing[0], thing => new Sketch(thing));
        var generations = new Generations([.. kinds['g'].Select(one => one.AsGeneration())], [.. kinds['u'].Select(_ => "unreadable")]);
        return new StoreState([.. kinds['s'].Select(one => one.AsSnapshot())], [.. kinds['c'].Select(one => one.AsLine())], generations);
    }

    /// <summary>That of the EtcdBackup prod@here, which is generation g2 if the store has it.</summary>
    public static Claim ClaimIn(StoreState store) =>
        Claim.OfBackup("prod@here", "prod@object", store.Generations.Find("g2"), store.Generations);

    public static string Names(IEnumerable<SnapshotId> ids) => string.Join(' ', ids.Select(id => id.Value).OrderBy(id => Parse(id[1..])));

    public bool Has(string word) => _words.Contains(word);

    public string? Text(string key) => _words.Select(word => word.Split('=')).FirstOrDefault(pair => pair[0] == key)?[1];

    public int? Number(string key) => Text(key) is { } number ? Parse(number) : null;

    public string[] List(string key) => Text(key)?.Split(',') ?? [];

    private static int Parse(string number) => int.Parse(number, CultureInfo.InvariantCulture);

    private DateTimeOffset? Time(string key) => Number(key) is { } minute ? At(minute) : null;

    private RetainedSnapshot AsSnapshot()
    {
        var (minute, health) = (Parse(_words[0][1..]), Has("damaged") ? SnapshotHealth.Damaged : SnapshotHealth.Verified);
        var one = new RetainedSnapshot(SnapshotId.Parse(_words[0]), Time("at") ?? At(minute), health, Time("locked"));
        one = one with { Owner = Owner, NamesCluster = !Has("no-cluster"), Generation = Text("of"), EtcdId = Etcd };
        one = one with { Revision = Number("rev") ?? minute, KeyId = Text("key"), FitsKey = Text("key") is null };
        return one with { IsRequested = Has("requested"), IsArchived = Has("archived"), PinnedUntil = Time("pinned") };
    }

    private Generation AsGeneration()
    {
        var record = new GenerationRecord { Number = _words[0][1] - '0', Owner = Owner, EtcdId = Etcd, BeganAt = Time("began") ?? At(0) };
        record = record with { Parent = Text("of"), RestoreEpoch = Number("epoch") ?? 0, TakenOver = List("took"), Request = Text("take") };
        return new Generation(_words[0], record, IsSigned: !Has("unsigned"));
    }

    private HistoryLine AsLine()
    {
        var (first, last) = (Parse(_words[0][1..].Split('-')[0]), Parse(_words[0].Split('-')[1]));
        return new(LineId.Begin(At(first), Etcd, LineId.OwnerOf(Owner.Split('@')[0])), [new Stretch(first, first, last, At(last), 1)]);
    }
}
