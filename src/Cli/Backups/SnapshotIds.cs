using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary>The snapshots that a command changes. It has no default.</summary>
internal sealed class SnapshotIds
{
    private readonly Argument<string[]> _ids = new("id")
    {
        Description = "The snapshots, as 'backup list' names them",
        Arity = ArgumentArity.OneOrMore,
    };

    /// <exception cref="CliException">The text is no id.</exception>
    public static SnapshotId Parse(string text) => SnapshotId.TryParse(text, out var id)
        ? id
        : throw new CliException($"'{text}' is not a snapshot id; 'daytwo backup list' shows them", ExitCode.Usage);

    public static CliException Missing(IObjectStore store, SnapshotId id) =>
        new($"{store.Address} has no snapshot {id}; 'daytwo backup list' shows what it has", ExitCode.NotFound);

    public void AddTo(Command command) => command.Arguments.Add(_ids);

    /// <inheritdoc cref="Parse"/>
    public SnapshotId[] Read(ParseResult parsed) => [.. parsed.GetValue(_ids)!.Select(Parse).Distinct()];
}
