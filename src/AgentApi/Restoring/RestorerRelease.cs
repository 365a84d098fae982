namespace Daytwo.AgentApi.Restoring;

/// <summary>The release of <c>etcdutl</c> that restores data for a member.</summary>
public static class RestorerRelease
{
    /// <summary>The first that can raise revisions, without which programs of Kubernetes would keep what the restore took back.</summary>
    private static readonly Version First = new(3, 5, 10);

    /// <summary>Of the same minor version, so the data is the same.</summary>
    private static readonly Version Newer = new(3, 5, 35);

    /// <param name="member">The release of the member's etcd, such as <c>3.6.16</c>.</param>
    /// <returns>Such as <c>v3.6.16</c>: that of the member, unless its etcdutl is too old.</returns>
    public static string For(string member) =>
        "v" + (Version.TryParse(member, out var release) && release.Major == 3 && release.Minor == 5 && release < First ? Newer.ToString() : member);

    /// <param name="member">As for <see cref="For"/>.</param>
    /// <returns>Null when there is an etcdutl for its data, or the release is unknown.</returns>
    public static string? Objection(string member) => Version.TryParse(member, out var release) && release < new Version(3, 5)
        ? $"etcd is v{member}, and restores, restore tests and rehearsals need v3.5 or later, whose etcdutl can raise revisions: "
            + $"upgrade it first, by a NodeUpgrade with 'etcd: v{Newer}' and no rehearsal. That release restores the snapshots of v3.4, too"
        : null;

    /// <summary>A restore must not wait for the internet when an etcdutl of the same minor release is at hand.</summary>
    /// <param name="release">As <see cref="For"/> names it.</param>
    /// <returns>That release if it is at hand, or if no other will do.</returns>
    public static string Among(string release, IReadOnlyList<Version> atHand)
    {
        if (!Version.TryParse(release[1..], out var wanted) || atHand.Contains(wanted))
        {
            return release;
        }

        var other = atHand.Where(one => one.Major == wanted.Major && one.Minor == wanted.Minor && one >= First).Max();
        return other is null ? release : $"v{other}";
    }
}
