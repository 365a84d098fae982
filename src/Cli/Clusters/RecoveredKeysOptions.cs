using System.CommandLine;
using Daytwo.AgentApi.Keys;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Clusters;

/// <summary>The options that name keys of a cluster whose machines were all lost.</summary>
internal sealed class RecoveredKeysOptions
{
    private readonly StoreOptions _keys = new(
        "--keys",
        required: false,
        "After the loss of all control plane machines: the cluster's keys, as 'cluster keys backup' stored them. A file, or file:DIR or s3://BUCKET/PREFIX for the newest there");

    private readonly ValueOption<string?> _recoveryKey = new("--recovery-key", "FILE", "The recovery key that opens them");

    private readonly ValueOption<string?> _identity = new(
        "--identity", "sha256:DIGEST", "What 'cluster keys backup' printed: only keys that have it are installed");

    private readonly Option<bool> _anyIdentity = new("--any-identity")
    {
        Description = "Install the stored keys without knowing whose they are; anyone who can write to the store may have put them there",
    };

    public void AddTo(Command command)
    {
        _keys.AddTo(command);
        command.Options.Add(_recoveryKey);
        command.Options.Add(_identity);
        command.Options.Add(_anyIdentity);
    }

    /// <returns>Null when none are given: then new machines get new keys.</returns>
    /// <exception cref="CliException">One of the options is missing or wrong, or there are no keys.</exception>
    public async Task<RecoveredKeys?> Read(ParseResult parsed, Surroundings around, CancellationToken ct)
    {
        var (place, file) = (_keys.Text(parsed), parsed.GetValue(_recoveryKey));
        var identity = Identity(parsed, place ?? file);
        if (place is null && file is null)
        {
            return null;
        }

        if (place is null || file is null)
        {
            throw new CliException("--keys and --recovery-key belong together: the keys of the cluster, and the key that opens them", ExitCode.Usage);
        }

        var recoveryKey = InputFile.Text("--recovery-key", file);
        try
        {
            var backup = KeyBackup.Parse(File.Exists(place) ? InputFile.Text("--keys", place) : await Newest());
            return backup.RecoveryKey == RecoveryKey.Fingerprint(recoveryKey)
                ? new RecoveredKeys(backup, recoveryKey) { Identity = identity }
                : throw new CliException($"--recovery-key: the keys in {place} were sealed for another recovery key than {file}", ExitCode.Usage);
        }
        catch (FormatException e)
        {
            throw new CliException($"--keys {place} with --recovery-key {file}: {e.Message}", ExitCode.Usage, e);
        }

        async Task<string> Newest()
        {
            await using var store = _keys.OpenExisting(parsed, around.Time);
            return await new StoredKeysChoice(recoveryKey, identity, around).From(store, ct);
        }
    }

    /// <returns>Null when any will do.</returns>
    private string? Identity(ParseResult parsed, string? keys) => (parsed.GetValue(_identity), parsed.GetValue(_anyIdentity)) switch
    {
        (null, false) when keys is not null => throw new CliException(
            """
            --identity is missing: it proves that the stored keys are those of the cluster. Anyone who can write to the store could
            have put others there. 'daytwo cluster keys backup' printed it. Any kubeconfig of the cluster has it, too, also while the
            cluster is down:
              daytwo cluster keys identity --kubeconfig prod.kubeconfig
            If there is none left, --any-identity installs the stored keys without checking who made them
            """,
            ExitCode.Usage),
        (not null, true) => throw new CliException("--identity and --any-identity exclude each other", ExitCode.Usage),
        (not null, _) or (_, true) when keys is null =>
            throw new CliException("--identity and --any-identity are about stored keys: name them with --keys", ExitCode.Usage),
        ({ } text, _) when !KeyIdentity.IsValid(text) => throw new CliException(
            $"--identity: '{text}' is not what 'daytwo cluster keys backup' prints: sha256: and 64 hexadecimal digits", ExitCode.Usage),
        var (text, _) => text,
    };
}
