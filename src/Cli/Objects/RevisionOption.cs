using System.CommandLine;
using System.Globalization;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Objects;

/// <summary><c>--revision N</c>: an earlier state within one snapshot.</summary>
internal sealed class RevisionOption
{
    private readonly ValueOption<long?> _revision = new(
        "--revision", "N", "An earlier revision that the snapshot still has (default: its last)");

    public void AddTo(Command command) => command.Options.Add(_revision);

    /// <exception cref="CliException">The snapshot does not have it.</exception>
    public long Of(ParseResult parsed, SavedSnapshot snapshot) => Within(parsed.GetValue(_revision), snapshot) ?? snapshot.Cluster.Revision;

    /// <summary>Null when none was given.</summary>
    /// <inheritdoc cref="Of"/>
    public long? Given(ParseResult parsed, SavedSnapshot snapshot) => Within(parsed.GetValue(_revision), snapshot);

    private static long? Within(long? revision, SavedSnapshot snapshot)
    {
        var cluster = snapshot.Cluster;
        return revision is null || (revision >= cluster.FirstRevision && revision <= cluster.Revision) ? revision
            : throw new CliException(
                string.Create(CultureInfo.InvariantCulture, $"--revision: {snapshot.Name} has the revisions from {cluster.FirstRevision} to {cluster.Revision}, not {revision}"),
                ExitCode.NotFound);
    }
}
