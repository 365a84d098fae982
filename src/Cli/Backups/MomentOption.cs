using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;

namespace Daytwo.Cli.Backups;

/// <summary>The moment that a command is about, instead of a snapshot.</summary>
internal sealed class MomentOption
{
    private readonly ValueOption<string?> _at = new(
        "--at",
        "MOMENT",
        "Instead of a snapshot: any moment of a continuous backup, as a time such as 14:05 or 2026-12-22T14:04:59Z, a revision of etcd, or latest");

    public void AddTo(Command command) => command.Options.Add(_at);

    /// <returns>Null when there is none.</returns>
    /// <exception cref="CliException">It is no moment, or comes with a snapshot.</exception>
    public WantedMoment? Read(ParseResult parsed, string? snapshot, TimeProvider time)
    {
        if (parsed.GetValue(_at) is not { } text)
        {
            return null;
        }

        if (snapshot is not null)
        {
            throw new CliException($"--at: name a moment or the snapshot {snapshot}, not both", ExitCode.Usage);
        }

        try
        {
            return LocalTime.Parse(text, time) is { } at ? new WantedMoment.Time(at) : WantedMoment.Parse(text);
        }
        catch (FormatException e)
        {
            throw new CliException($"--at: {e.Message}", ExitCode.Usage, e);
        }
    }

    /// <exception cref="CliException">There is no key.</exception>
    public static EncryptionKey Key(EncryptionKey? key) =>
        key ?? throw new CliException("--at needs --encryption-key, because changes are always encrypted", ExitCode.Usage);
}
