using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Agent.Signing;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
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
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent.Signing;

/// <summary>A controller gets requests that someone approved who may have stolen the right to.</summary>
public sealed class RequestSignerTests : IAsyncLifetime
{
    private const int Day = 24 * 3600;

    private static readonly (int, string) Forbidden = CannedApi.Refusal(403, "Forbidden");
    private static readonly CertificateProfile Agent = new() { CommonName = "daytwo:host:w1", Organizations = ["daytwo:hosts"], Client = true };
    private static readonly CertificateProfile Kubelet = new() { CommonName = "system:node:w1", Organizations = ["system:nodes"], Client = true };

    private readonly TestMachine _controller = new("c0");
    private readonly EmbeddedApi _api = new();
    private readonly KubernetesClient _client;

    /// <summary>What the API answers to the signer in place of the truth; null for the truth.</summary>
    private Func<ApiRequest, (int, string)?> _refusal = _ => null;
    private ReconcileOutcome _outcome;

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

        using var certificate = Certificate(answer);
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

        await Renew();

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

    [Theory]
    [InlineData("10.0.0.21", true), InlineData("10.0.0.10", false)]
    public async Task Address_is_signed_only_if_the_cluster_has_recorded_it_for_the_machine(string address, bool isSigned)
    {
        await CreateHost();
        await new ManifestWriter(_client, [Namespace.Resource.Type, ConfigMap.Resource.Type, Node.Resource.Type], "test").Apply(
            """
            {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-joining}}
            ---
            {apiVersion: v1, kind: Node, metadata: {name: w1}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: cluster, namespace: daytwo-joining}, data: {cluster.yaml: '{"balancer":
              {"name": "c0", "address": "10.0.0.10"}, "controllers": [{"name": "c0", "address": "10.0.0.10"}], "workers":
              [{"name": "w1", "address": "10.0.0.21"}], "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}'}}
            """,
            "a cluster",
            Ct);
        await Renew();

        var answer = await Answer(new CertificateProfile { CommonName = "w1", Addresses = [address], Server = true });

        Assert.Equal((isSigned, ReconcileOutcome.Done), (answer.Certificate is not null, _outcome));
    }

    [Theory]
    [InlineData(30, "w1", 30), InlineData(null, "w1", 365), InlineData(3650, "w1", 800), InlineData(3650, "w2", 365)]
    public async Task More_than_a_year_needs_a_rotation_that_wants_it_for_this_machine(int? asked, string host, int days)
    {
        await CreateHost();
        var spec = $"{{validity: 19200h, hosts: [{host}]}}";
        await new ManifestWriter(_client, [Kinds.CertRotations.Type], "test").Apply(
            $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: long}}, spec: {spec}}}", "a rotation", Ct);

        using var certificate = Certificate(await Answer(Agent, seconds: asked * Day));

        Assert.Equal(days, (certificate.NotAfter.ToUniversalTime() - certificate.NotBefore.ToUniversalTime()).Days);
    }

    [Fact]
    public async Task Renewal_of_an_agent_for_a_year_needs_no_right_to_read_more_than_its_host()
    {
        await CreateHost();
        _refusal = asked => asked.Method == HttpMethod.Get && !asked.Path.Contains("/hosts/", StringComparison.Ordinal) ? Forbidden : null;

        Assert.NotNull((await Answer(Agent, seconds: 365 * Day)).Certificate);
        Assert.Equal(ReconcileOutcome.Done, _outcome);
    }

    [Fact]
    public async Task Host_that_cannot_be_read_does_not_count_as_removed()
    {
        _refusal = asked => asked.Method == HttpMethod.Get ? Forbidden : null;

        await Assert.ThrowsAsync<ApiErrorException>(() => Answer(Agent));
    }

    [Theory]
    [InlineData(422, "Invalid", ReconcileOutcome.Done), InlineData(409, "Conflict", ReconcileOutcome.Done)]
    [InlineData(404, "NotFound", ReconcileOutcome.Done), InlineData(403, "Forbidden", ReconcileOutcome.Retry)]
    public async Task Answer_is_sent_again_unless_another_controller_was_faster(int code, string reason, ReconcileOutcome outcome)
    {
        await CreateHost();
        _refusal = asked => asked.Method == HttpMethod.Patch ? CannedApi.Refusal(code, reason) : null;

        await Answer(Agent);

        Assert.Equal(outcome, _outcome);
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task First_certificate_stays_whether_or_not_the_signer_has_seen_it(bool hasSeen)
    {
        await CreateHost();
        var name = await Approved(Pem(Agent));
        var earlier = await Cache();
        var first = await Reconcile(name, earlier);

        Assert.Equal(first.Certificate, (await Reconcile(name, hasSeen ? await Cache() : earlier)).Certificate);
        Assert.Equal(ReconcileOutcome.Done, _outcome);
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task Request_stays_open_while_the_names_are_unknown_or_the_controller_cannot_sign(bool hasNames)
    {
        await CreateHost();
        if (!hasNames)
        {
            _controller.Files.Delete(KeyPaths.KeyOf(KeyPaths.ClusterAuthority));
        }

        var answer = await Answer(hasNames ? Agent with { DnsNames = ["w1"] } : Agent);

        Assert.Equal((ReconcileOutcome.Retry, null, "Approved"), (_outcome, answer.Certificate, Assert.Single(answer.Conditions!).Type));
    }

    [Fact]
    public async Task Request_that_cannot_be_read_fails_for_good()
    {
        var answer = await Reconcile(await Approved("no request"), await Cache());

        Assert.NotEmpty(Refusal(answer)!);
        Assert.Equal((ReconcileOutcome.Done, null), (_outcome, answer.Certificate));
    }

    [Fact]
    public async Task Certificate_has_no_use_of_its_key_that_nobody_has_judged()
    {
        await CreateHost();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var usual = CertificateRequest.LoadSigningRequestPem(
            Agent.Request(key), HashAlgorithmName.SHA256, CertificateRequestLoadOptions.UnsafeLoadCertificateExtensions);
        usual.CertificateExtensions.Remove(usual.CertificateExtensions.OfType<X509KeyUsageExtension>().Single());
        usual.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, critical: true));
        var name = await Approved(usual.CreateSigningRequestPem(X509SignatureGenerator.CreateForECDsa(key)));

        using var certificate = Certificate(await Reconcile(name, await Cache()));

        Assert.Equal(X509KeyUsageFlags.DigitalSignature, certificate.Extensions.OfType<X509KeyUsageExtension>().Single().KeyUsages);
    }

    public ValueTask DisposeAsync()
    {
        _api.Dispose();
        _controller.Dispose();
        return ValueTask.CompletedTask;
    }

    private static string? Refusal(CertificateSigningRequestStatus answer) =>
        Assert.Single(answer.Conditions!, condition => condition.Type == "Failed").Message;

    private static X509Certificate2 Certificate(CertificateSigningRequestStatus answer) =>
        X509Certificate2.CreateFromPem(Encoding.ASCII.GetString(answer.Certificate!));

    private static string Pem(CertificateProfile profile)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return profile.Request(key);
    }

    private async Task CreateHost() => (await _client.Create(
        Kinds.Hosts, null, new HostWrite { Metadata = new ObjectMetaWrite { Name = "w1" } }, CrdsJson.Default.HostWrite, Ct)).Required();

    private async Task Renew()
    {
        var task = new HostTaskWrite
        {
            Metadata = new ObjectMetaWrite { Name = "w1" },
            Spec = new HostTaskSpec { Renew = new RenewOrder { Certificates = ["/a.pem"] } },
        };
        var created = (await _client.Create(Kinds.HostTasks, null, task, CrdsJson.Default.HostTaskWrite, Ct)).Required();
        var running = HostTaskWrite.StatusOf(created.Metadata, new HostTaskStatus { State = HostTaskState.Running });
        var apply = new ApplyRequest("test", Subresource: "status");
        (await _client.Apply(Kinds.HostTasks, null, "w1", running, CrdsJson.Default.HostTaskWrite, apply, Ct)).Required();
    }

    /// <summary>What the controller makes of a request by the agent of w1 that was approved.</summary>
    private async Task<CertificateSigningRequestStatus> Answer(CertificateProfile wish, int? seconds = null, string types = "Approved") =>
        await Reconcile(await Approved(Pem(wish), seconds, types), await Cache());

    private async Task<string> Approved(string pem, int? seconds = null, string types = "Approved")
    {
        var spec = new CertificateSigningRequestSpec
        {
            Request = Encoding.ASCII.GetBytes(pem),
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
        return name;
    }

    /// <summary>The requests as they are now. It does not follow later changes.</summary>
    private async Task<Informer<CertificateSigningRequest>> Cache()
    {
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var requests = new Informer<CertificateSigningRequest>(_client, CertificateSigningRequest.Resource, services);
        using var stop = new CancellationTokenSource();
        var following = requests.Run(stop.Token);
        await requests.WaitForSync(Ct);
        await stop.CancelAsync();
        await following;
        return requests;
    }

    private async Task<CertificateSigningRequestStatus> Reconcile(string name, Informer<CertificateSigningRequest> requests)
    {
        var client = new KubernetesClient(new RefusingApi(new EmbeddedApiTransport(_api), _refusal));
        var signer = new RequestSigner(client, _controller.Machine, new HostProfile("prod", "c0", "id", []), requests);
        _outcome = (await signer.Reconcile(new ReconcileContext(new ObjectKey("", name), 0), Ct)).Outcome;
        return (await _client.Get(CertificateSigningRequest.Resource, null, name, Ct)).Required().Status!;
    }

    private sealed class RefusingApi(IApiTransport real, Func<ApiRequest, (int, string)?> refusal) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) =>
            (refusal(request) is { } answer ? new CannedApi(_ => answer) : real).Send(request, ct);
    }
}
