using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Runtime.Definitions;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Rules;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Cli.Released;

/// <summary>The operator of today in a cluster that has the definitions of 89c8f23.</summary>
public sealed class OlderDefinitionsTests : IDisposable
{
    private static readonly ResourceType Definitions =
        new("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition", Namespaced: false);

    private readonly EmbeddedApi _api = new();

    [Fact]
    public async Task Status_of_a_backup_is_written_without_what_the_definition_lacks()
    {
        var ct = TestContext.Current.CancellationToken;
        var notices = new Notices();
        var client = new KubernetesClient(
            new DeclaredStatusTransport(new EmbeddedApiTransport(_api), NullLoggerFactory.Instance, notices));
        var file = Path.Combine(AppContext.BaseDirectory, "Cli", "Released", "testdata", "89c8f23", "daytwo.dev_etcdbackups.yaml");
        await Create(client, Definitions, await File.ReadAllTextAsync(file, ct), ct);
        await Create(
            client,
            Kinds.EtcdBackups.Type,
            """
            apiVersion: daytwo.dev/v1alpha1
            kind: EtcdBackup
            metadata: {name: prod}
            spec:
              schedule: "*/15 * * * *"
              source: {endpoints: {urls: ["https://10.240.0.10:2379"], clientCertificateSecret: {name: etcd-client}}}
              store: {filesystem: {directory: /var/backups}}
              encryption: {keySecret: {name: key}}
            """,
            ct);
        var meta = (await client.Get(Kinds.EtcdBackups, null, "prod", ct)).Required().Metadata;
        var status = new EtcdBackupStatus
        {
            ObservedGeneration = 1,
            CurrentRun = new CurrentRun { Id = "a", Attempt = 1 },
            Plan = new SchedulePlan { Schedule = "*/15 * * * *" },
        };

        var written = await client.Apply(
            Kinds.EtcdBackups, null, "prod", EtcdBackupWrite.StatusOf(meta, status), CrdsJson.Default.EtcdBackupWrite,
            new ApplyRequest("daytwo-operator", Force: true, Subresource: "status"), ct);

        Assert.Equal("a", written.Required().Status.CurrentRun!.Id);
        Assert.Null(written.Value!.Status.Plan);
        Assert.Contains(".status.plan", Assert.Single(notices.Notes), StringComparison.Ordinal);
    }

    public void Dispose() => _api.Dispose();

    private static async Task Create(KubernetesClient client, ResourceType type, string yaml, CancellationToken ct)
    {
        var json = Assert.Single(YamlReader.ReadAll(yaml, type.Kind)).AsObject();
        (await client.Create(DynamicObject.Resource(type), null, json, KubernetesJson.Default.JsonObject, ct)).Required();
    }

    private sealed class Notices : IEventRecorder
    {
        public List<string> Notes { get; } = [];

        public void Record(ObjectReference regarding, Notice notice) => Notes.Add(notice.Note);
    }
}
