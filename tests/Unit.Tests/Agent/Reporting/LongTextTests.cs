using System.Text.Json;
using Daytwo.Agent.Reporting;
using Daytwo.Agent.Tasks;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Members;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Unit.Tests.Agent.Reporting;

/// <summary>Programs, pods and clients choose much of what an agent reports. The API judges the result by the kinds' definitions.</summary>
public sealed class LongTextTests : IAsyncLifetime
{
    /// <summary>Wherever an even number of characters ends, a pair of surrogates is split.</summary>
    private static readonly string Long = "x" + string.Concat(Enumerable.Repeat("🔥", 40_000));

    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly HostProfile Profile = new("prod", "c0", "id", [new HostComponent("etcd", "etcd.service", [])]);
    private static readonly ApplyRequest Status = new("test", Force: true, Subresource: "status");

    private readonly EmbeddedApi _api = new();
    private readonly KubernetesClient _client;

    public LongTextTests() => _client = new KubernetesClient(new EmbeddedApiTransport(_api));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() =>
        await new ManifestWriter(_client, [CustomResourceDefinition.Resource.Type, Kinds.Hosts.Type, Kinds.HostTasks.Type], "test").Apply(
            CrdManifests.Yaml + """

                ---
                {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: c0}}
                ---
                {apiVersion: daytwo.dev/v1alpha1, kind: HostTask, metadata: {name: c0}, spec: {restart: {unit: etcd.service}}}
                """,
            "the kinds",
            Ct);

    [Fact]
    public async Task Report_with_long_texts_is_accepted()
    {
        var host = (await _client.Get(Kinds.Hosts, null, "c0", Ct)).Required();
        var facts = new HostFacts
        {
            HostName = "c0",
            MachineId = Long,
            OperatingSystem = Long,
            Kernel = Long,
            Architecture = "x64",
            Time = Now,
            Cgroups = 2,
            FreeBytes = 1,
            Tools = [],
            Ports = [],
            Services = ["etcd.service"],
            Resolver = "",
        };
        var flags = Enumerable.Range(0, 2000).ToDictionary(number => $"flag-{number}", number => number == 0 ? Long : "");
        var found = new HostDescription
        {
            Programs = [new FoundProgram("kubelet", "kubelet.service", Long, flags) { Fixed = Long, Edited = Long }],
            Certificates = [new FoundCertificate("/a.pem", Long, Long, Now.AddDays(1)) { SerialNumber = Long }],
            Etcd = new MemberFacts("1f", "Leader", 1, Long),
            Clients = [new(Long, "0123456789abcdef")],
            DeprecatedApis = [new DeprecatedApi("v1/pods", "1.99", [Long, .. flags.Keys])],
        };
        var key = new KeyFacts(SharedKey.ServiceAccounts)
        {
            Obstacle = Long,
            Holders = [new TokenHolder(Long, Long)],
            LeftAlone = [Long, .. flags.Keys],
        };

        var status = HostReport.Of(host, Profile, facts, found, 0, "1") with { Keys = [KeyReport.Of(key, null)] };

        var write = HostWrite.StatusOf(host.Metadata, status);
        var stored = (await _client.Apply(Kinds.Hosts, null, "c0", write, CrdsJson.Default.HostWrite, Status, Ct)).Required().Status;
        Assert.Matches("^x(🔥){100,}…$", stored.Etcd!.Fault);
        Assert.DoesNotContain("\\uFFFD", JsonSerializer.Serialize(stored, CrdsJson.Default.HostStatus), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Result_with_a_long_message_is_accepted()
    {
        var task = (await _client.Get(Kinds.HostTasks, null, "c0", Ct)).Required();
        var seen = new TaskSeen(task, Profile, new HostSpec(), 0, null, new TaskResult(task.Metadata.Uid, false, Long, Now));

        var write = HostTaskWrite.StatusOf(task.Metadata, TaskDecisions.Decide(seen, Now).Status);

        var stored = (await _client.Apply(Kinds.HostTasks, null, "c0", write, CrdsJson.Default.HostTaskWrite, Status, Ct)).Required();
        Assert.Matches("^x(🔥){100,}…$", stored.Status.Message);
    }

    public ValueTask DisposeAsync()
    {
        _api.Dispose();
        return ValueTask.CompletedTask;
    }
}
