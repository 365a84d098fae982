using System.Text.Json.Nodes;
using Daytwo.Cel.Formats;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Secrets;
using Daytwo.Storage.S3;

namespace Daytwo.Cli.Kits;

/// <summary>The EtcdBackup of <c>backup setup</c> with its Secrets. One that the cluster has for the store stays as it is.</summary>
/// <param name="existing">All EtcdBackups of the cluster.</param>
internal sealed class WantedBackup(KubernetesClient client, IReadOnlyList<EtcdBackup> existing, S3Settings store, Surroundings around)
{
    private const int LongestName = 30;

    /// <summary>Null when it is still to be made.</summary>
    public EtcdBackup? Present { get; } = existing.FirstOrDefault(backup => backup.Spec is { Schedule: not null, Store.S3: { } s3 }
        && (s3.Bucket, s3.Prefix?.Trim('/') ?? "") == (store.Address.Bucket, store.Address.Prefix));

    /// <summary>After the last folder of the store.</summary>
    public string Name => Present?.Metadata.Name
        ?? (store.Address.Prefix.Split('/')[^1] is { Length: <= LongestName } last && NameFormats.Dns1123Label(last).Count == 0 ? last : "etcd");

    /// <summary>Whether the operator gets the key of the environment. One with a session token would expire.</summary>
    public bool HasCredentials => around.Variable(SecretKeys.AwsSecretAccessKey) is { Length: > 0 }
        && around.Variable(SecretKeys.AwsAccessKeyId) is { Length: > 0 } && around.Variable(SecretKeys.AwsSessionToken) is null or "";

    private string KeySecret => Present?.Spec.Encryption?.KeySecret.Name ?? $"{Name}-backup-key";

    /// <exception cref="CliException">An EtcdBackup of the cluster is in the way.</exception>
    public void Check()
    {
        var problem = Present switch
        {
            null when existing.Any(backup => backup.Metadata.Name == Name) =>
                "has another store, or no schedule: name its store, or a folder with another name",
            { Spec.Encryption: null } => "is not encrypted, so nothing proves who made its snapshots: give it spec.encryption",
            { Spec.Suspend: true } => "is suspended: set spec.suspend to false",
            _ => null,
        };
        if (problem is not null)
        {
            throw new CliException($"--store: the EtcdBackup {Name} {problem}. Nothing was changed", ExitCode.Usage);
        }
    }

    /// <returns>Null when the cluster has none yet.</returns>
    public async Task<string?> KeyInCluster(CancellationToken ct) => (await Find(KeySecret, ct))?.Text(SecretKeys.EncryptionKey);

    public JsonObject Manifest(SetupFindings found)
    {
        var s3 = new JsonObject
        {
            ["bucket"] = store.Address.Bucket,
            ["prefix"] = store.Address.Prefix.Length > 0 ? store.Address.Prefix : null,
            ["region"] = store.Region,
            ["endpoint"] = store.Endpoint?.GetLeftPart(UriPartial.Path).TrimEnd('/'),
            ["forcePathStyle"] = store.PathStyle ? true : null,
            ["caSecret"] = store.CertificateAuthorityPem is null ? null : Reference($"{Name}-s3-ca"),
            ["credentialsSecret"] = HasCredentials ? Reference($"{Name}-s3") : null,
        };
        s3.Where(field => field.Value is null).Select(field => field.Key).ToList().ForEach(field => s3.Remove(field));
        var endpoints = new JsonObject
        {
            ["urls"] = new JsonArray([.. found.Members.Select(url => (JsonNode)url)]),
            ["clientCertificateSecret"] = Reference(found.LoginSecret),
        };
        var manifest = new JsonObject
        {
            ["apiVersion"] = Kinds.ApiVersion,
            ["kind"] = Kinds.EtcdBackups.Type.Kind,
            ["metadata"] = Reference(Name),
            ["spec"] = new JsonObject
            {
                ["schedule"] = "0 * * * *",
                ["source"] = new JsonObject { ["endpoints"] = endpoints },
                ["store"] = new JsonObject { ["s3"] = s3 },
                ["encryption"] = new JsonObject { ["keySecret"] = Reference(KeySecret) },
                ["retention"] = new JsonObject { ["keepLast"] = 5, ["keepHourly"] = 24, ["keepDaily"] = 7, ["keepWeekly"] = 4 },
            },
        };
        if (found.Subject is not null)
        {
            manifest["spec"]!["drill"] = new JsonObject { ["schedule"] = "30 4 * * 0" };
        }

        return manifest;
    }

    /// <summary>Lets the API judge the object, and stores nothing.</summary>
    /// <returns>The EtcdBackup as it is, or would be.</returns>
    public async Task<EtcdBackup> Try(JsonObject manifest, CancellationToken ct) =>
        Present ?? (await client.CreateDryRun(Kinds.EtcdBackups, null, manifest, KubernetesJson.Default.JsonObject, ct)).Required();

    /// <summary>Creates what is missing.</summary>
    public async Task<EtcdBackup> Create(JsonObject manifest, string backupKey, CancellationToken ct)
    {
        await CreateSecret(KeySecret, new() { [SecretKeys.EncryptionKey] = backupKey }, ct);
        if (HasCredentials && (Present is null || Present.Spec.Store.S3!.CredentialsSecret?.Name == $"{Name}-s3"))
        {
            string[] names = [SecretKeys.AwsAccessKeyId, SecretKeys.AwsSecretAccessKey];
            await CreateSecret($"{Name}-s3", names.ToDictionary(name => name, name => around.Variable(name)!), ct);
        }

        if (store.CertificateAuthorityPem is { } authority && (Present is null || Present.Spec.Store.S3!.CaSecret?.Name == $"{Name}-s3-ca"))
        {
            await CreateSecret($"{Name}-s3-ca", new() { [SecretKeys.CertificateAuthority] = authority }, ct);
        }

        if (Present is not null)
        {
            around.Output.WriteLine($"the EtcdBackup {Name} exists, and stays as it is");
            return Present;
        }

        var request = new ApplyRequest("daytwo-backup-setup", Force: false);
        var made = (await client.Apply(Kinds.EtcdBackups, null, Name, manifest, KubernetesJson.Default.JsonObject, request, ct)).Required();
        var tests = made.Spec.Drill is null ? "" : ", and a restore test every week";
        around.Output.WriteLine($"created the EtcdBackup {Name}: a backup every hour{tests}");
        return made;
    }

    public async Task<Secret?> Find(string name, CancellationToken ct) =>
        (await client.Get(Secret.Resource, Kinds.SecretsNamespace, name, ct)).OrNull();

    private static JsonObject Reference(string name) => new() { ["name"] = name };

    private async Task CreateSecret(string name, Dictionary<string, string> values, CancellationToken ct)
    {
        if (await Find(name, ct) is null)
        {
            await new Installer(client, around.Time).CreateSecret(name, values, ct);
            around.Output.WriteLine($"created the Secret {name}");
        }
    }
}
