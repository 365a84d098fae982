using System.Security.Cryptography;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator.Fencing;
using Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

namespace Daytwo.Unit.Tests.Operator.Fencing;

/// <summary>A person says that w0 is off. Unless a test answers otherwise, its Leases stand still and nothing is on it.</summary>
public sealed class ManualFenceTests
{
    private const string Kubelet = "GET /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/w0";
    private const string Agent = "GET /apis/coordination.k8s.io/v1/namespaces/daytwo-heartbeats/leases/w0";
    private const string ReadNode = "GET /api/v1/nodes/w0";
    private const string PatchNode = "PATCH /api/v1/nodes/w0";
    private const string Pods = "GET /api/v1/pods";
    private const string Volumes = "GET /apis/storage.k8s.io/v1/volumeattachments";
    private const string Off = "{key: node.kubernetes.io/out-of-service, effect: NoExecute}";

    private readonly HurriedClock _clock = new(Given.Now);
    private readonly List<string> _progress = [];
    private readonly Dictionary<string, Func<(int, string)>> _answers;
    private readonly CannedApi _api;
    private readonly ManualFence _fence;

    public ManualFenceTests()
    {
        _answers = new()
        {
            [Kubelet] = () => LeaseOf(Given.Now),
            [Agent] = () => LeaseOf(Given.Now.AddHours(1)),
            [ReadNode] = () => NodeWith("Unknown"),
            [PatchNode] = () => NodeWith("Unknown"),
            [Pods] = () => Items(""),
            [Volumes] = () => Items(""),
        };
        _api = new CannedApi(Answer);
        _fence = new ManualFence(new KubernetesClient(_api), _clock, _progress.Add);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private double Seconds => (_clock.GetUtcNow() - Given.Now).TotalSeconds;

    private string[] Patches => [.. _api.Requests.Where(request => request.Method == "PATCH").Select(request => request.Body)];

    [Theory, InlineData(true), InlineData(false)]
    public async Task Silent_machine_is_fenced_after_25_seconds(bool hasLeases)
    {
        if (!hasLeases)
        {
            _answers[Kubelet] = _answers[Agent] = () => CannedApi.Refusal(404, "NotFound");
        }

        Assert.Null(await _fence.Set("w0", Ct));

        Assert.InRange(Seconds, 25, 27);
        Assert.Equal("PATCH", _api.Requests.Last().Method);
        Assert.Contains("node.kubernetes.io/out-of-service", Assert.Single(Patches), StringComparison.Ordinal);
        Assert.Matches("25.*\n.*out-of-service", string.Join('\n', _progress));
    }

    [Theory]
    [InlineData(Kubelet, 2, "kubelet"), InlineData(Kubelet, 24, "kubelet"), InlineData(Agent, 2, "agent"), InlineData(Agent, 24, "agent")]
    [InlineData(ReadNode, 0, "Ready"), InlineData(ReadNode, 24, "Ready")]
    public async Task First_sign_of_life_refuses_the_fence(string request, int at, string named)
    {
        var (silent, alive) = (_answers[request](), request == ReadNode ? NodeWith("True") : LeaseOf(Given.Now.AddSeconds(at)));
        _answers[request] = () => Seconds < at ? silent : alive;

        Assert.Contains(named, await _fence.Set("w0", Ct), StringComparison.Ordinal);

        Assert.Equal(at, Seconds);
        Assert.Empty(Patches);
    }

    [Theory, InlineData(null, 0), InlineData("first", 0), InlineData("second", 1)]
    public async Task Fenced_node_is_fenced_again_only_in_a_later_boot(string? boot, int patches)
    {
        var mark = $"{{key: daytwo.dev/fenced, value: '{Convert.ToHexStringLower(SHA256.HashData("first"u8), 0, 8)}'}}";
        _answers[ReadNode] = () => NodeWith("Unknown", boot is null ? Off : $"{Off}, {mark}", boot ?? "first");

        Assert.Null(await _fence.Set("w0", Ct));

        Assert.Equal(patches, Patches.Length);
    }

    [Theory]
    [InlineData(Kubelet, 403, "Forbidden", 0), InlineData(Agent, 403, "Forbidden", 0), InlineData(ReadNode, 404, "NotFound", 0)]
    [InlineData(PatchNode, 422, "Invalid", 1)]
    public async Task Refused_request_is_neither_silence_nor_success(string request, int code, string reason, int patches)
    {
        _answers[request] = () => CannedApi.Refusal(code, reason);

        await Assert.ThrowsAsync<ApiErrorException>(() => _fence.Set("w0", Ct));

        Assert.Equal(patches, Patches.Length);
    }

    [Theory]
    [InlineData("metadata: {name: db}", 6)]
    [InlineData("metadata: {name: db, deletionTimestamp: '2026-05-01T12:00:00Z', finalizers: [a.b/hold]}, status: {phase: Failed}", 6)]
    [InlineData("metadata: {name: db}, spec: {tolerations: [{operator: Exists}]}", 0)]
    public async Task Wait_ends_when_the_pods_that_can_leave_are_gone(string fields, int seconds)
    {
        _answers[Pods] = () => Items(Seconds < 6 ? Json($"{{{fields}}}") : "");

        var left = await _fence.AwaitEmpty("w0", TimeSpan.FromSeconds(10), Ct);

        Assert.Equal((seconds, null, 0), (Seconds, left.Remains, left.Kept.Count));
        Assert.Single(_progress);
    }

    [Fact]
    public async Task Volume_that_stays_is_named_at_the_limit()
    {
        _answers[Volumes] = () => Items("""{"metadata": {"name": "csi-1"}, "spec": {"nodeName": "w0"}}""");

        var left = await _fence.AwaitEmpty("w0", TimeSpan.FromSeconds(10), Ct);

        Assert.Equal(10, Seconds);
        Assert.Contains("csi-1", left.Remains, StringComparison.Ordinal);
    }

    private static string Json(string yaml) => YamlReader.ReadAll(yaml, "an answer").Single()!.ToJsonString();

    private static (int, string) Items(string items) => (200, $$"""{"items": [{{items}}]}""");

    private static (int, string) LeaseOf(DateTimeOffset renewed) =>
        (200, $$"""{"metadata": {"name": "w0"}, "spec": {"renewTime": "{{renewed:s}}.000000Z"} }""");

    private static (int, string) NodeWith(string ready, string taints = "", string boot = "first")
    {
        var yaml = $$"""
            metadata: {name: w0, resourceVersion: '1'}
            spec: {taints: [{{taints}}]}
            status: {nodeInfo: {bootID: {{boot}} }, conditions: [{type: Ready, status: '{{ready}}'}]}
            """;
        return (200, Json(yaml));
    }

    private (int, string) Answer(ApiRequest request) => _answers[$"{request.Method} {request.Path.Split('?')[0]}"]();
}
