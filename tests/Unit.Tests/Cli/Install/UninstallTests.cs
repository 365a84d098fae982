using System.Text.Json.Nodes;
using Daytwo.Cli;
using Daytwo.Cli.Install;
using Daytwo.Embedded;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Yaml;
using Daytwo.LocalCluster;
using Daytwo.Runtime.Finalizers;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Install;

/// <summary>Everything in config/ in an API in memory, and what people add to it.</summary>
public sealed class UninstallTests : IDisposable
{
    private const string Key = "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=";

    private const string Backup = """
        apiVersion: daytwo.dev/v1alpha1
        kind: EtcdBackup
        metadata: {name: prod, finalizers: [daytwo.dev/cleanup]}
        spec:
          deletionPolicy: Delete
          source: {endpoints: {urls: ["https://10.0.0.10:2379"], clientCertificateSecret: {name: etcd-client}}}
          store: {filesystem: {directory: /var/backups/etcd}}
          encryption: {keySecret: {name: backup-key}}
        """;

    private const string Binding = """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: team-a}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: daytwo-rule-editor}
        """;

    private const string Claim = """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: backups, namespace: daytwo-system}
        spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
        """;

    private readonly EmbeddedApi _api = new(new EmbeddedApiOptions());
    private readonly KubernetesClient _client;
    private readonly ScratchFolder _folder = new();

    public UninstallTests() => _client = new KubernetesClient(new EmbeddedApiTransport(_api));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private string Keys => Path.Combine(_folder.Path, "keys");

    public void Dispose()
    {
        _api.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task First_certificate_that_nobody_will_renew_is_named()
    {
        await Install();
        await Apply("{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w0}}");
        var status = YamlReader.ReadAll(
            """
            certificates:
            - {path: /pki/late.pem, renewable: true, expiresAt: "2031-01-01T00:00:00Z"}
            - {path: /pki/proxy.pem, renewable: true, expiresAt: "2030-02-03T00:00:00Z"}
            - {path: /pki/kubelet.pem, subject: a, issuer: b, selfRenewing: true, expiresAt: "2029-01-01T00:00:00Z"}
            - {path: /var/lib/daytwo/agent.pem, subject: a, issuer: b, expiresAt: "2029-01-01T00:00:00Z"}
            """,
            "status")[0];
        (await _client.JsonPatch(Daytwo.Crds.Kinds.Hosts, null, "w0", [JsonPatchOperation.Add("/status", status)], "status", Ct)).Required();
        await using var text = new StringWriter();

        UninstallCommand.Describe(text, await Run(new UninstallRequest(SaveKeys: Keys)));

        Assert.Contains("The first expires on 2030-02-03: /pki/proxy.pem of w0", text.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Agents_that_keep_running_are_named()
    {
        await Install();
        await Apply("{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w0}}");
        var status = YamlReader.ReadAll("reportedAt: '2027-01-01T00:00:00Z'", "status")[0];
        (await _client.JsonPatch(Daytwo.Crds.Kinds.Hosts, null, "w0", [JsonPatchOperation.Add("/status", status)], "status", Ct)).Required();
        await using var text = new StringWriter();

        UninstallCommand.Describe(text, await Run(new UninstallRequest(SaveKeys: Keys)));

        Assert.Contains("The agents keep running as root on w0.", text.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("Daytwo is uninstalled", text.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Keys_are_saved_and_nothing_stays_in_the_cluster()
    {
        await Install();
        await Apply(Backup);
        await Apply(Binding);

        var report = await Run(new UninstallRequest(SaveKeys: Keys));

        Assert.Equal(Key, await File.ReadAllTextAsync(Path.Combine(Keys, "backup-key.key"), Ct));
        Assert.Contains("clusterrolebinding/team-a", report.Objects);
        Assert.Contains("etcdbackup/prod", report.Objects);
        Assert.Empty((await new InstallationReader(_client, TimeProvider.System).Read(Ct)).Objects);
        Assert.Empty((await Run(new UninstallRequest())).Objects);
    }

    [Fact]
    public async Task Nothing_is_deleted_while_a_key_would_be_lost()
    {
        await Install();

        var refusal = await Assert.ThrowsAsync<CliException>(() => Run(new UninstallRequest()));

        Assert.Contains("Secret backup-key", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("--save-keys DIR", refusal.Message, StringComparison.Ordinal);
        Assert.NotEmpty(await new InstallationReader(_client, TimeProvider.System).Objects(RemovalStep.WebhookCalls, Ct));
    }

    [Fact]
    public async Task Saved_key_is_never_overwritten_by_another()
    {
        await Install();
        Directory.CreateDirectory(Keys);
        await File.WriteAllTextAsync(Path.Combine(Keys, "backup-key.key"), "another", Ct);

        var refusal = await Assert.ThrowsAsync<CliException>(() => Run(new UninstallRequest(SaveKeys: Keys)));

        Assert.Contains("holds another key", refusal.Message, StringComparison.Ordinal);
        Assert.NotEmpty(await new InstallationReader(_client, TimeProvider.System).Objects(RemovalStep.WebhookCalls, Ct));
    }

    [Fact]
    public async Task Volume_claims_keep_the_namespace_until_asked_otherwise()
    {
        await Install();
        await Apply(Claim);

        var refusal = await Assert.ThrowsAsync<CliException>(() => Run(new UninstallRequest(SaveKeys: Keys)));
        await Run(new UninstallRequest(KeepNamespace: true));

        Assert.Contains("persistentvolumeclaim/backups", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(
            ["namespace/daytwo-heartbeats", "namespace/daytwo-joining", "namespace/daytwo-system"],
            (await new InstallationReader(_client, TimeProvider.System).Read(Ct)).Objects.Select(left => left.ToString()));
        Assert.Null((await _client.Get(Secret.Resource, "daytwo-system", "backup-key", Ct)).Error);
    }

    [Fact]
    public async Task Own_workload_without_pods_is_refused_and_own_settings_are_named()
    {
        await Install();
        await Apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: notes, namespace: daytwo-system}}");
        await Apply(
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: tool, namespace: daytwo-system}, spec: {replicas: 0, selector: "
            + "{matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}");

        var found = await new InstallationReader(_client, TimeProvider.System).Read(Ct);

        Assert.Equal(["deployment/tool"], found.Foreign);
        Assert.Contains("configmap/notes in daytwo-system", UninstallPreview.Of(found, keepsNamespace: false, adopted: null));
    }

    [Fact]
    public async Task Interrupted_run_says_where_the_snapshots_stay()
    {
        await Install();
        await Apply(Backup.Replace("daytwo.dev/cleanup", "example.com/hold", StringComparison.Ordinal));
        var status = YamlReader.ReadAll("store: file:/var/backups/etcd", "status")[0];
        JsonPatchOperation[] patch = [JsonPatchOperation.Add("/status", status)];
        (await _client.JsonPatch(Daytwo.Crds.Kinds.EtcdBackups, null, "prod", patch, "status", Ct)).Required();
        await using var error = new StringWriter();
        using var interruption = new CancellationTokenSource();
        var around = DaytwoProgram.Surroundings(TextWriter.Null, error);

        var uninstall = UninstallCommand.Run(_client, new UninstallRequest(SaveKeys: Keys), around, interruption.Token);
        while (!uninstall.IsCompleted && !await IsDeleted())
        {
            await Task.Delay(50, Ct);
        }

        await interruption.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => uninstall);
        Assert.EndsWith("the snapshots of EtcdBackup prod stay in file:/var/backups/etcd\n", error.ToString(), StringComparison.Ordinal);

        async Task<bool> IsDeleted() =>
            (await _client.Get(Daytwo.Crds.Kinds.EtcdBackups, null, "prod", Ct)).Required().Metadata.DeletionTimestamp is not null;
    }

    [Fact]
    public async Task Dry_run_deletes_nothing()
    {
        await Install();

        var report = await Run(new UninstallRequest(DryRun: true));

        Assert.Contains("namespace/daytwo-system", report.Objects);
        Assert.Equal(
            report.Objects, (await new InstallationReader(_client, TimeProvider.System).Read(Ct)).Objects.Select(left => left.ToString()));
    }

    [Fact]
    public async Task Definition_that_the_apiserver_has_forgotten_to_clean_up_is_changed_so_that_it_tries_again()
    {
        const string Name = "hosttasks.daytwo.dev";
        await Install();
        var definitions = AnyMetadata.Of(CustomResourceDefinition.Resource.Type);
        var forgotten = new Finalizer("example.com/forgotten");
        (await forgotten.Add(_client, definitions, await Definition(), Ct)).Required();

        var around = DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null) with { Time = TimeProvider.System };
        var uninstall = UninstallCommand.Run(_client, new UninstallRequest(SaveKeys: Keys), around, Ct);
        while (!uninstall.IsCompleted && (await Definition()).Metadata.Annotations?.ContainsKey("daytwo.dev/awaited-at") != true)
        {
            await Task.Delay(100, Ct);
        }

        (await forgotten.Remove(_client, definitions, await Definition(), Ct)).Required();

        Assert.Contains("customresourcedefinition/" + Name, (await uninstall).Objects);

        async Task<AnyMetadata> Definition() => (await _client.Get(definitions, null, Name, Ct)).Required();
    }

    private Task<UninstallReport> Run(UninstallRequest request) =>
        UninstallCommand.Run(_client, request, DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null), Ct);

    private async Task Install()
    {
        foreach (var part in new[] { "manager", "crd", "rbac", "admission", "webhooks", "network" })
        {
            foreach (var file in Directory
                    .GetFiles(Repository.Path("config", part), "*.yaml")
                    .OrderBy(file => !file.EndsWith("namespace.yaml", StringComparison.Ordinal)))
            {
                await Apply(await File.ReadAllTextAsync(file, Ct));
            }
        }

        await Apply(
            $"{{apiVersion: v1, kind: Secret, metadata: {{name: backup-key, namespace: daytwo-system}}, stringData: {{encryption.key: {Key}}}}}");
    }

    private async Task Apply(string yaml)
    {
        foreach (var document in YamlReader.ReadAll(yaml, "manifest"))
        {
            var (kind, version, meta) = ((string)document["kind"]!, (string)document["apiVersion"]!, document["metadata"]!);
            var plural = kind.ToLowerInvariant() + "s";
            var (group, ns) = (version.Contains('/', StringComparison.Ordinal) ? version[..version.IndexOf('/', StringComparison.Ordinal)] : "",
                (string?)meta["namespace"]);
            var type = new ResourceType(
                group,
                version[(version.IndexOf('/', StringComparison.Ordinal) + 1)..],
                plural.Replace("ys", "ies", StringComparison.Ordinal),
                kind,
                ns is not null);
            (await _client.Apply(
                    AnyMetadata.Of(type),
                    ns,
                    (string)meta["name"]!,
                    (JsonObject)document,
                    KubernetesJson.Default.JsonObject,
                    new ApplyRequest("test") { Force = true },
                    Ct)).Required();
        }
    }
}
