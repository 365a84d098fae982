using Daytwo.Backup.Pruning;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>Intervals and time limits.</summary>
internal static class Waits
{
    /// <summary>Between checks for missing Secrets, which are not watched.</summary>
    public static readonly TimeSpan Prerequisites = TimeSpan.FromSeconds(30);

    /// <summary>Between checks whether etcd and the store can be reached.</summary>
    public static readonly TimeSpan Reach = TimeSpan.FromSeconds(20);

    /// <summary>How long such a check may take. Twice this, after the wait for the check, is less than a minute.</summary>
    public static readonly TimeSpan ReachAnswer = TimeSpan.FromSeconds(15);

    /// <summary>Between updates of a run's progress in the status.</summary>
    public static readonly TimeSpan Progress = TimeSpan.FromSeconds(5);

    /// <summary>Between listings of a store that only others may have changed.</summary>
    public static readonly TimeSpan Inventory = TimeSpan.FromHours(1);

    /// <summary>Between listings that show damage or no owner, so that the concern ends soon after its cause.</summary>
    public static readonly TimeSpan TroubledInventory = TimeSpan.FromMinutes(5);

    /// <summary>Between searches for what killed runs left in a store.</summary>
    public static readonly TimeSpan Sweep = TimeSpan.FromHours(6);

    /// <summary>How long listing a store or deleting from it may take.</summary>
    public static readonly TimeSpan StoreWork = TimeSpan.FromMinutes(10);

    /// <summary>
    /// A cancelled attempt that still runs after this is stuck: an orderly end, with its clean-up of the store, takes less.
    /// </summary>
    public static readonly TimeSpan Cancellation = TimeSpan.FromMinutes(2);

    /// <summary>How long after a backup the URL of spec.ping may still be called for it.</summary>
    public static readonly TimeSpan Ping = TimeSpan.FromHours(1);

    /// <summary>If two clocks differ by more, one of them is wrong.</summary>
    public static readonly TimeSpan BelievableSkew = Deletions.BelievableSkew;

    /// <summary>The longest wait between attempts.</summary>
    public static readonly TimeSpan LongestBackoff = TimeSpan.FromMinutes(5);

    /// <summary>The wait after the n-th failure in a row: 10 s, doubled each time, up to <see cref="LongestBackoff"/>.</summary>
    public static TimeSpan Backoff(int failures) =>
        failures >= 6 ? LongestBackoff : TimeSpan.FromSeconds(10 * (1 << Math.Max(failures - 1, 0)));
}
