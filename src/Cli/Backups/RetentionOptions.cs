using System.CommandLine;
using Daytwo.Backup.Pruning;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Backups;

/// <summary>The rules of <c>backup prune</c>, named as in an EtcdBackup's <c>spec.retention</c>.</summary>
internal sealed class RetentionOptions
{
    private static readonly TimeSpan Longest = TimeSpan.FromDays(36500);

    private readonly Option<int?> _last = NumberOption.Count("--keep-last", "Keep the newest N");
    private readonly Option<int?> _hourly = NumberOption.Count("--keep-hourly", "Keep the newest of each of the newest N hours");
    private readonly Option<int?> _daily = NumberOption.Count("--keep-daily", "Keep the newest of each of the newest N days");
    private readonly Option<int?> _weekly = NumberOption.Count("--keep-weekly", "Keep the newest of each of the newest N weeks");
    private readonly Option<int?> _monthly = NumberOption.Count("--keep-monthly", "Keep the newest of each of the newest N months");
    private readonly DurationOption _age = new(
        "--max-age", "Delete what is older, such as 30d, even if a rule would keep it", "--max-age-days", TimeSpan.FromDays(1))
    {
        Shortest = Deletions.ShortestRetention,
        Longest = Longest,
    };

    private readonly DurationOption _changes = new(
        "--keep-changes", "With --owner: delete the changes of a continuous backup that are older, such as 7d (default: keep all)")
    {
        Shortest = Deletions.ShortestRetention,
        Longest = Longest,
    };

    public void AddTo(Command command)
    {
        foreach (var option in new[] { _last, _hourly, _daily, _weekly, _monthly })
        {
            command.Options.Add(option);
        }

        _age.AddTo(command);
        _changes.AddTo(command);
    }

    /// <exception cref="CliException">No rule was given. A forgotten option must not delete anything.</exception>
    public DeletionGoal Read(ParseResult parsed)
    {
        var policy = new RetentionPolicy
        {
            Last = parsed.GetValue(_last),
            Hourly = parsed.GetValue(_hourly),
            Daily = parsed.GetValue(_daily),
            Weekly = parsed.GetValue(_weekly),
            Monthly = parsed.GetValue(_monthly),
            MaxAge = _age.Read(parsed),
        };
        var changes = _changes.Read(parsed) is { } window ? new ChangesPolicy(window, IsWritten: false) : null;
        return policy == new RetentionPolicy() && changes is null
            ? throw new CliException("prune: give at least one rule, such as --keep-last 7", ExitCode.Usage)
            : new DeletionGoal.Thin(policy, changes);
    }
}
