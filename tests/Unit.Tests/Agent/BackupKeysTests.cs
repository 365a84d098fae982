using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Agent;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Operator;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent;

/// <summary>The operator and the agent of a control plane machine keep what backups need up to date.</summary>
public sealed class BackupKeysTests : IAsyncLifetime
{
    private const string Cluster =
        """

        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-system}}
        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-joining}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster, namespace: daytwo-joining}
        data:
          cluster.yaml: |
            {"balancer": {"name": "c0", "address": "10.0.0.10"}, "controllers": [{"name": "c0", "address": "10.0.0.10"}],
             "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
        """;

    private readonly CancellationTokenSource _stop = new(TimeSpan.FromMinutes(3));
    private readonly DirectoryInfo _store = Directory.CreateTempSubdirectory("daytwo-store-");
    private readonly TestMachine _machine = new("c0");
    private readonly EmbeddedApi _api = new();
    private readonly KubernetesClient _client;
    private Task _running = Task.CompletedTask;

    public BackupKeysTests() => _client = new KubernetesClient(new EmbeddedApiTransport(_api));

    private CancellationToken Ct => _stop.Token;

    public async ValueTask InitializeAsync()
    {
        await Apply(CrdManifests.Yaml + Cluster);
        await Ask(Verbs.CreateKeys, "prod");
        _machine.Write(HostProfile.Path, new HostProfile("prod", "c0", "id", [new HostComponent("kube-apiserver", "kube-apiserver.service", [])]).ToJson());
    }

    [Fact]
    public async Task Sealed_copy_follows_a_new_key_into_the_store_of_a_backup()
    {
        var recoveryKey = RecoveryKey.Create();
        await Ask(Verbs.SetRecoveryKey, new RecoveryKeyChoice("prod", RecoveryKey.PublicPart(recoveryKey), DateTimeOffset.UnixEpoch));
        await Start(secret: null);
        var first = await Until(backup => backup.Status.Keys?.Contents is not null);

        var changed = _machine.Files.Read(KeyPaths.EncryptionConfiguration)!.Replace("key1", "key2", StringComparison.Ordinal);
        _machine.Files.Write(KeyPaths.EncryptionConfiguration, changed, UnixFileMode.UserRead);
        var second = await Until(backup => backup.Status.Keys?.Contents is { } contents && contents != first.Status.Keys!.Contents);

        using var box = KeyBox.Of(recoveryKey);
        var stored = KeyBackup.Parse(await File.ReadAllTextAsync(Path.Combine(_store.FullName, second.Status.Keys!.File!), Ct));
        Assert.Contains("name: key2", Encoding.UTF8.GetString(box.Open(stored.Keys)), StringComparison.Ordinal);
        Assert.Equal(2, Directory.GetFiles(Path.Combine(_store.FullName, "cluster-keys")).Length);
    }

    [Fact]
    public async Task Secret_for_etcd_gets_the_certificate_that_the_machine_has_for_its_key()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new SigningRequest("a", Authority.Etcd, new CertificateProfile { CommonName = "daytwo-operator", Client = true }.Request(key));
        var expiring = (await Ask(Verbs.Sign, [request with { Validity = TimeSpan.FromMinutes(1) }]))["a"];
        await Ask(Verbs.NoteEtcdClient, expiring);
        await Apply(
            $$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: etcd-client, namespace: daytwo-system}
            data:
              tls.crt: {{Base64(expiring)}}
              tls.key: {{Base64(key.ExportPkcs8PrivateKeyPem())}}
              ca.crt: {{Base64(_machine.Files.Read(KeyPaths.EtcdAuthority)!)}}
            """);

        await Start(secret: "etcd-client");
        await Until(backup => backup.Status.Certificate?.ExpiresAt > DateTimeOffset.UtcNow.AddDays(360));

        var data = (await _client.Get(Secret.Resource, "daytwo-system", "etcd-client", Ct)).Required().Data!;
        using var pair = X509Certificate2.CreateFromPem(Encoding.UTF8.GetString(data["tls.crt"]), Encoding.UTF8.GetString(data["tls.key"]));
        Assert.True(pair.NotAfter.ToUniversalTime() > DateTime.UtcNow.AddDays(360));

        static string Base64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _stop.Dispose();
        _api.Dispose();
        _machine.Dispose();
        _store.Delete(recursive: true);
    }

    private static RuntimeServices Services() =>
        new(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);

    /// <summary>The backup has no run while the test lasts, and nothing listens where it looks for etcd.</summary>
    private async Task Start(string? secret)
    {
        var endpoints = secret is null
            ? "urls: ['http://127.0.0.1:1'], insecureAllowHTTP: true"
            : $"urls: ['https://127.0.0.1:1'], clientCertificateSecret: {{name: {secret}}}";
        await Apply(
            $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: EtcdBackup
            metadata: {name: prod}
            spec:
              schedule: "0 0 29 2 *"
              source: {endpoints: { {{endpoints}} } }
              store: {filesystem: {directory: {{_store.FullName}} } }
            """);
        var agent = new AgentOptions { Version = "1", ReportInterval = TimeSpan.FromMilliseconds(200) };
        _running = Task.WhenAll(
            OperatorProgram.Run(new EmbeddedApiTransport(_api), "test", new OperatorOptions { Identity = "a", LeaderElect = false }, Services(), Ct),
            AgentProgram.Run(new EmbeddedApiTransport(_api), _machine.Machine, agent, Services(), Ct));
    }

    private async Task<EtcdBackup> Until(Func<EtcdBackup, bool> isReached)
    {
        var backup = new EtcdBackup();
        await new Poll(TimeProvider.System, TimeSpan.FromMilliseconds(50)).Until(
            async () => isReached(backup = (await _client.Get(Kinds.EtcdBackups, null, "prod", Ct)).Required()), Ct);
        return backup;
    }

    private async Task<TAnswer> Ask<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb, TOrder order)
    {
        await using var session = await _machine.Connect();
        return await session.Ask(verb, order, Ct);
    }

    private Task Apply(string yaml) => new ManifestWriter(
        _client,
        [
            CustomResourceDefinition.Resource.Type, Namespace.Resource.Type, ConfigMap.Resource.Type, Secret.Resource.Type,
            Kinds.EtcdBackups.Type,
        ],
        "test").Apply(yaml, "the test's objects", Ct);
}
