using System.Globalization;

namespace Daytwo.Backup.Ownership;

/// <summary>A person says that the snapshots of these owners belong to an EtcdBackup from now on.</summary>
/// <param name="Text">Such as <c>prod@1a2b3c4d,old@1a2b3c4d 2027-01-05T16:00:00Z</c>. The time tells one request from the next.</param>
public sealed record TakeOver(string Text)
{
    public IEnumerable<string> Owners => Text.Split(' ')[0].Split(',').Where(owner => OwnerName.Backup(owner) is not null);

    public static TakeOver Of(IEnumerable<string> owners, DateTimeOffset now) =>
        new(string.Create(CultureInfo.InvariantCulture, $"{string.Join(',', owners)} {now.UtcDateTime:O}"));
}
