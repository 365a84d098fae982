using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Agent.Signing;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Protocol;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Agent.Tests.Signing;

/// <summary>A controller gets requests that someone approved who may have stolen the right to.</summary>
public sealed class RequestSignerTests : IAsyncLifetime
{
    private static readonly CertificateProfile Agent = new() { CommonName = "daytwo:host:w1", Organizations = ["daytwo:hosts"], Client = true };
    private static readonly CertificateProfile Kubelet = new() { CommonName = "system:node:w1", Organizations = ["system:nodes"], Client = true };

    private readonly TestMachine _controller = new("c0");
    private readonly EmbeddedApi _api = new();
    private readonly KubernetesClient _client;

    public RequestSignerTests() => _client = new KubernetesClient(new EmbeddedApiTransport(_api));

    private static CancellationToken Ct => CancellationToken.None;

    public async ValueTask InitializeAsync()
    {
        await new ManifestWriter(_client, [CustomResourceDefinition.Resource.Type], "test").Apply(CrdManifests.Yaml, "the kinds", Ct);
        await using var session = await _controller.Connect();
        await session.Ask(Verbs.CreateKeys, "prod", Ct);
    }

    [Fact]
    public async Task Certificate_is_signed_for_a_year_when_ten_are_asked_for()
    {
        await CreateHost();

        var answer = await Answer(Agent, seconds: 10 * 365 * 24 * 3600);

        using var certificate = X509Certificate2.CreateFromPem(Encoding.ASCII.GetString(answer.Certificate!));
        Assert.Equal("O=daytwo:hosts, CN=daytwo:host:w1", certificate.Subject);
        Assert.InRange(certificate.NotAfter - certificate.NotBefore, TimeSpan.FromDays(365), TimeSpan.FromDays(366));
    }

    [Fact]
    public async Task Nothing_is_signed_for_a_machine_that_was_removed() =>
        Assert.StartsWith("there is no Host w1", Refusal(await Answer(Agent)), StringComparison.Ordinal);

    [Fact]
    public async Task Certificate_of_a_kubelet_is_signed_only_while_the_machine_renews()
    {
        await CreateHost();
        await new ManifestWriter(_client, [Node.Resource.Type], "test").Apply("{apiVersion: v1, kind: Node, metadata: {name: w1}}", "a node", Ct);
        Assert.Contains("only while a HostTask renews", Refusal(await Answer(Kubelet)), StringComparison.Ordinal);

        var task = new HostTaskWrite
        {
            Metadata = new ObjectMetaWrite { Name = "w1" },
            Spec = new HostTaskSpec { Renew = new RenewOrder { Certificates = ["/a.pem"] } },
        };
        var created = (await _client.Create(Kinds.HostTasks, null, task, CrdsJson.Default.HostTaskWrite, Ct)).Required();
        var running = HostTaskWrite.StatusOf(created.Metadata, new HostTaskStatus { State = HostTaskState.Running });
        (await _client.Apply(
            Kinds.HostTasks, null, "w1", running, CrdsJson.Default.HostTaskWrite, new ApplyRequest("test", Subresource: "status"), Ct)).Required();

        Assert.NotEmpty((await Answer(Kubelet)).Certificate!);
    }

    [Theory]
    [InlineData("Approved", true), InlineData("Approved Noted", true), InlineData("Denied", false), InlineData("Approved Failed", false)]
    public async Task Only_what_is_approved_and_has_not_failed_is_signed(string conditions, bool isSigned)
    {
        await CreateHost();

        Assert.Equal(isSigned, (await Answer(Agent, types: conditions)).Certificate is not null);
    }

    [Theory]
    [InlineData("", "renew", "Running", "10.0.0.7", true), InlineData("", "restart", "Running", "10.0.0.7", false)]
    [InlineData("\"deletionTimestamp\": \"2026-01-01T00:00:00Z\"", "renew", "Failed", null, false)]
    public async Task Only_living_claims_and_renewals_count(string metadata, string task, string state, string? address, bool renews)
    {
        var one = $$$"""{"metadata":{ {{{metadata}}} },"spec":{"{{{task}}}":{}},"status":{"address":"10.0.0.7","state":"{{{state}}}"}}""";
        var api = new CannedApi(asked => asked.Path.Split('/')[1] == "api" ? CannedApi.Refusal(404, "NotFound") : (200, one));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

        var standing = await new MachineStandings(new(api)).Read("daytwo:host:w1", RequestedCertificate.Read(Kubelet.Request(key)), Ct);

        Assert.Equal((false, address, renews), (standing.HasNode, standing.Claimed?.Address, standing.IsRenewing));
    }

    public ValueTask DisposeAsync()
    {
        _api.Dispose();
        _controller.Dispose();
        return ValueTask.CompletedTask;
    }

    private static string? Refusal(CertificateSigningRequestStatus answer) =>
        Assert.Single(answer.Conditions!, condition => condition.Type == "Failed").Message;

    private async Task CreateHost() => (await _client.Create(
        Kinds.Hosts, null, new HostWrite { Metadata = new ObjectMetaWrite { Name = "w1" } }, CrdsJson.Default.HostWrite, Ct)).Required();

    /// <summary>What the controller makes of a request by the agent of w1 that was approved.</summary>
    private async Task<CertificateSigningRequestStatus> Answer(CertificateProfile profile, int? seconds = null, string types = "Approved")
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var spec = new CertificateSigningRequestSpec
        {
            Request = Encoding.ASCII.GetBytes(profile.Request(key)),
            SignerName = Kinds.Signer,
            ExpirationSeconds = seconds,
            Usages = ["client auth"],
            Username = "daytwo:host:w1",
            Groups = ["daytwo:hosts"],
        };
        var name = Guid.NewGuid().ToString();
        var write = new CertificateSigningRequestWrite(new ObjectMetaWrite { Name = name }, spec);
        (await _client.Create(
            CertificateSigningRequest.Resource, null, write, KubernetesJson.Default.CertificateSigningRequestWrite, Ct)).Required();
        var conditions = types.Split(' ').Select(type => new JsonObject { ["type"] = type, ["status"] = "True", ["reason"] = "Stolen" });
        (await _client.JsonPatch(
            CertificateSigningRequest.Resource,
            null,
            name,
            [JsonPatchOperation.Add("/status", new JsonObject { ["conditions"] = new JsonArray([.. conditions]) })],
            "approval",
            Ct)).Required();

        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var requests = new Informer<CertificateSigningRequest>(_client, CertificateSigningRequest.Resource, services);
        using var stop = new CancellationTokenSource();
        var following = requests.Run(stop.Token);
        await requests.WaitForSync(Ct);
        var signer = new RequestSigner(_client, _controller.Machine, new HostProfile("prod", "c0", "id", []), requests);
        await signer.Reconcile(new ReconcileContext(new ObjectKey("", name), 0), Ct);
        await stop.CancelAsync();
        await following;
        return (await _client.Get(CertificateSigningRequest.Resource, null, name, Ct)).Required().Status!;
    }
}
