using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Kits;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Secrets;
using Daytwo.Storage;
using Daytwo.Storage.S3;
using Daytwo.Streams;

namespace Daytwo.Cli.Backups;

/// <summary>
/// The options of a command that reads backups: they name the store and its key, or a kit or an EtcdBackup that knows both.
/// </summary>
/// <remarks>Secrets are read with the user's own rights, and stay in memory.</remarks>
internal sealed class BackupStore(Surroundings around)
{
    private readonly StoreOptions _store = new(required: false);

    private readonly ValueOption<string?> _kit = new(Kit.Option, "DIR", "The kit of 'daytwo backup setup', for the store and its key");

    public ChosenBackup Backup { get; } = new(around);

    public void AddTo(Command command)
    {
        _store.AddTo(command);
        command.Options.Add(_kit);
        Backup.AddTo(command);
    }

    /// <summary>The key that the command line names; null when there is none. The caller disposes it.</summary>
    public EncryptionKey? GivenKey(ParseResult parsed) => _store.Key(parsed);

    /// <exception cref="CliException">The store cannot be found, or a Secret cannot be read; the message says what to name
    /// instead.</exception>
    public async Task<OpenedStore> Open(ParseResult parsed, CancellationToken ct)
    {
        var kit = parsed.GetValue(_kit) is { } folder ? Kit.Require(folder) : null;
        var key = _store.Key(parsed) ?? kit?.BackupKey();
        try
        {
            if (kit is not null && _store.Text(parsed) is null)
            {
                return new OpenedStore(ObjectStores.Open(_store.Override(parsed, kit.Store), around.Time), key);
            }

            return _store.Text(parsed) is null
                ? await FromCluster(parsed, key, ct)
                : new OpenedStore(_store.OpenExisting(parsed, around.Time), key);
        }
        catch
        {
            key?.Dispose();
            throw;
        }
    }

    private async Task<OpenedStore> FromCluster(ParseResult parsed, EncryptionKey? given, CancellationToken ct)
    {
        using var api = Backup.ConnectForStore(parsed);
        var client = new KubernetesClient(api);
        var backup = await Backup.Find(parsed, client, ct);
        var (name, spec) = (backup.Metadata.Name, backup.Spec);
        if (spec.Store.Filesystem is { Directory: var directory } && !FileLookup.HasFolder(directory))
        {
            throw new CliException(
                $"the store of the EtcdBackup {name} is the operator's directory {directory}, which this machine does not have. "
                + "Mount or copy it, and name it with --store file:DIR and its key with --encryption-key",
                ExitCode.NotFound);
        }

        var reader = new SecretReader(new NamedSecrets(client, Kinds.SecretsNamespace) { Reader = "You" });
        try
        {
            using var secrets = await reader.ReadForStore(spec, ct);
            var settings = spec.Store.S3 is { } s3 ? _store.Override(parsed, Connections.Settings(s3, secrets)) : null;
            if (settings is not null && !_store.NamesEndpoint(parsed) && OwnCredentials.ForeignEndpoint(settings) is { } endpoint)
            {
                await ConfirmEndpoint(name, endpoint.GetLeftPart(UriPartial.Path).TrimEnd('/'), ct);
            }

            var key = given ?? await reader.ReadKey(spec, ct);
            var store = settings is null
                ? Connections.OpenStore(spec.Store, secrets, around.Time)
                : ObjectStores.Open(settings, around.Time);
            return new OpenedStore(store, key) { Backup = backup };
        }
        catch (SecretProblemException e)
        {
            var options = ShellWords.Line(StoreWords.Of(spec, "--store"));
            throw new CliException(
                $"the EtcdBackup {name} cannot be opened. {e.Message}. With credentials of your own, add: {options}", inner: e);
        }
    }

    /// <summary>Whoever wrote the EtcdBackup has chosen the endpoint. Only the user can vouch for it.</summary>
    private async Task ConfirmEndpoint(string backup, string endpoint, CancellationToken ct)
    {
        var risk = $"the EtcdBackup {backup} has no credentialsSecret, so {endpoint} would see the key id and any session token of "
            + $"your own AWS credentials. If you trust that server, add {ShellWords.Line(["--s3-endpoint", endpoint])}";
        if (!around.CanAsk)
        {
            throw new CliException($"nothing was sent: {risk}", ExitCode.Usage);
        }

        if (!await Confirmation.Agrees(risk + ".", around, ct))
        {
            throw new CliException($"nothing was sent to {endpoint}");
        }
    }
}

/// <summary>A store, and the key of its backups.</summary>
/// <param name="Key">Null when none is known.</param>
internal sealed record OpenedStore(IObjectStore Store, EncryptionKey? Key) : IAsyncDisposable
{
    /// <summary>The EtcdBackup that has named the store; null when options or a kit have.</summary>
    public EtcdBackup? Backup { get; init; }

    public ValueTask DisposeAsync()
    {
        Key?.Dispose();
        return Store.DisposeAsync();
    }
}
