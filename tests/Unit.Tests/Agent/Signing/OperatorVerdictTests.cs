using System.Security.Cryptography;
using System.Text;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent.Signing;

/// <summary>A whole operator, and a worker that renews its certificates and says that it is the API.</summary>
public sealed class OperatorVerdictTests : IDisposable
{
    private const string Objects =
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
            {"balancer": {"name": "lb", "address": "10.240.0.5"},
             "controllers": [{"name": "c0", "address": "10.240.0.10"}], "workers": [{"name": "w1", "address": "10.240.0.21"}],
             "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
        ---
        apiVersion: v1
        kind: Node
        metadata: {name: w1}
        status:
          addresses:
          - {type: InternalIP, address: 10.240.0.21}
          - {type: ExternalIP, address: 10.32.0.1}
          - {type: Hostname, address: w1}
          - {type: InternalDNS, address: kubernetes.default.svc}
        """;

    private readonly EmbeddedApi _api = new();

    [Fact]
    public async Task Names_that_a_node_gives_itself_do_not_count()
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var client = new KubernetesClient(new EmbeddedApiTransport(_api));
        ResourceType[] types =
            [CustomResourceDefinition.Resource.Type, Namespace.Resource.Type, ConfigMap.Resource.Type, Node.Resource.Type];
        await new ManifestWriter(client, types, "test").Apply(CrdManifests.Yaml + Objects, "a cluster", limit.Token);
        await Renew(client, limit.Token);
        using var stop = new CancellationTokenSource();
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var running = OperatorProgram.Run(
            new EmbeddedApiTransport(_api), "test", new OperatorOptions { Identity = "test", LeaderElect = false }, services, stop.Token);
        await Until(client, Kinds.Hosts, "w1", _ => true, limit.Token);

        var own = await Verdict(client, ["w1"], ["10.240.0.21"], limit.Token);
        var foreign = await Verdict(client, ["w1", "kubernetes.default.svc"], ["10.32.0.1"], limit.Token);

        Assert.Equal(("Approved", "Denied"), (own.Type, foreign.Type));
        Assert.StartsWith("kubernetes.default.svc, 10.32.0.1 do not belong to w1 alone", foreign.Message, StringComparison.Ordinal);
        await stop.CancelAsync();
        await running;
    }

    public void Dispose() => _api.Dispose();

    private static async Task Renew(KubernetesClient client, CancellationToken ct)
    {
        var task = new HostTaskWrite
        {
            Metadata = new ObjectMetaWrite { Name = "w1" },
            Spec = new HostTaskSpec { Renew = new RenewOrder { Certificates = ["/a.pem"] } },
        };
        var created = (await client.Create(Kinds.HostTasks, null, task, CrdsJson.Default.HostTaskWrite, ct)).Required();
        var status = HostTaskWrite.StatusOf(created.Metadata, new HostTaskStatus { State = HostTaskState.Running });
        (await client.Apply(
            Kinds.HostTasks, null, "w1", status, CrdsJson.Default.HostTaskWrite, new ApplyRequest("test", Subresource: "status"), ct)).Required();
    }

    private static async Task<Condition> Verdict(KubernetesClient client, string[] names, string[] addresses, CancellationToken ct)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = "w1", DnsNames = names, Addresses = addresses, Server = true };
        var spec = new CertificateSigningRequestSpec
        {
            Request = Encoding.ASCII.GetBytes(profile.Request(key)),
            SignerName = Kinds.Signer,
            Usages = ["server auth"],
            Username = "daytwo:host:w1",
            Groups = ["daytwo:hosts"],
        };
        var write = new CertificateSigningRequestWrite(new ObjectMetaWrite { Name = "w1-" + names.Length }, spec);
        (await client.Create(
            CertificateSigningRequest.Resource, null, write, KubernetesJson.Default.CertificateSigningRequestWrite, ct)).Required();
        var judged = await Until(
            client, CertificateSigningRequest.Resource, write.Metadata.Name!, request => request.Status?.Conditions is [_, ..], ct);
        return judged.Status!.Conditions![0];
    }

    private static async Task<T> Until<T>(
        KubernetesClient client, Resource<T> resource, string name, Predicate<T> right, CancellationToken ct)
        where T : class, IObject
    {
        while (true)
        {
            if ((await client.Get(resource, null, name, ct)).Value is { } found && right(found))
            {
                return found;
            }

            await Task.Delay(20, ct);
        }
    }
}
