using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class HostReaderTests : IAsyncLifetime
{
    private readonly CancellationTokenSource _stop = new();
    private readonly EmbeddedApi _api = new();
    private readonly FakeTimeProvider _clock = new(DateTimeOffset.UtcNow);
    private readonly KubernetesClient _client;
    private readonly Informer<Host> _hosts;
    private readonly HostReader _reader;
    private Task _following = Task.CompletedTask;

    public HostReaderTests()
    {
        _client = new KubernetesClient(new EmbeddedApiTransport(_api));
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        _hosts = new Informer<Host>(_client, Kinds.Hosts, services);
        _reader = new HostReader(_client, _hosts, _clock);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await Apply(CrdManifests.Yaml + "\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: daytwo-joining}}");
        _following = _hosts.Run(_stop.Token);
        await _hosts.WaitForSync(Ct);
    }

    /// <summary>With the description from a moment ago, it would pass for a worker, and be left out of a rotation.</summary>
    [Fact]
    public async Task New_control_plane_machine_is_known_as_soon_as_it_has_a_Host()
    {
        await Describe("c0");
        await AddHost("c0");
        await _reader.Read(Ct);

        await Describe("c0", "c1");
        await AddHost("c1");

        Assert.Equal([HostRole.Controller, HostRole.Controller], (await _reader.Read(Ct)).All.Select(host => host.Status.Role));
    }

    [Fact]
    public async Task Damaged_description_is_named_until_it_is_read_again()
    {
        await Store("{");
        await AddHost("c0");
        Assert.StartsWith("the ConfigMap daytwo-joining/cluster is damaged", (await _reader.Read(Ct)).ClusterUnknown, StringComparison.Ordinal);

        await Describe("c0");
        Assert.NotNull((await _reader.Read(Ct)).ClusterUnknown);

        _clock.Advance(HostReader.MaxAge);
        Assert.Null((await _reader.Read(Ct)).ClusterUnknown);
    }

    /// <summary>An operator for backups alone has no right to read it.</summary>
    [Fact]
    public async Task Description_is_not_read_while_there_is_no_Host()
    {
        var refusing = new CannedApi(_ => CannedApi.Refusal(403, "Forbidden"));

        var machines = await new HostReader(new KubernetesClient(refusing), _hosts, _clock).Read(Ct);

        Assert.Equal((0, null, 0), (machines.All.Count, machines.ClusterUnknown, refusing.Requests.Count));
    }

    [Theory]
    [InlineData(403, "Forbidden")]
    [InlineData(500, "InternalError")]
    public async Task Restore_that_a_worker_reports_holds_work_only_while_the_description_cannot_be_read(int code, string reason)
    {
        var refusing = new CannedApi(_ => CannedApi.Refusal(code, reason));
        var blind = new HostReader(new KubernetesClient(refusing), _hosts, _clock);
        await Describe("c0");
        await AddHost("a0");
        Assert.Equal((null, 0), (await blind.Hold(Ct), refusing.Requests.Count));

        await Change(() => Restored("a0"));
        Assert.Null(await _reader.Hold(Ct));
        Assert.NotNull(await blind.Hold(Ct));

        await AddHost("c0");
        await Change(() => Restored("c0"));
        Assert.NotNull(await _reader.Hold(Ct));
    }

    [Fact]
    public async Task Hour_of_a_task_begins_when_its_machine_is_no_longer_paused()
    {
        var services = new RuntimeServices(_clock, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        // On the test's clock, the informer would give up its watch as silent.
        var realTime = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var tasks = new Informer<HostTask>(_client, Kinds.HostTasks, realTime);
        await Describe("c0");
        await Change(() => Pause("true"));
        await Apply(
            """
            apiVersion: daytwo.dev/v1alpha1
            kind: HostTask
            metadata: {name: a0, labels: {daytwo.dev/nodeupgrade: next}}
            spec: {restart: {unit: kubelet.service}}
            """);
        _following = Task.WhenAll(_following, tasks.Run(_stop.Token));
        await tasks.WaitForSync(Ct);
        var overdue = new OverdueTasks(_client, tasks, _reader, services);

        Assert.False(await IsAbandonedAfter(minutes: 600));
        await Change(() => Pause("false"));
        Assert.False(await IsAbandonedAfter(minutes: 59));
        Assert.True(await IsAbandonedAfter(minutes: 1));

        Task Pause(string paused) =>
            Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {{name: a0}}, spec: {{paused: {paused}}}}}");

        async Task<bool> IsAbandonedAfter(int minutes)
        {
            _clock.Advance(TimeSpan.FromMinutes(minutes));
            await overdue.Look(Ct);
            return TaskFollower.IsAbandoned((await _client.Get(Kinds.HostTasks, null, "a0", Ct)).Required());
        }
    }

    [Theory]
    [InlineData("daytwo restart by me", HostTaskState.Failed, false)]
    [InlineData("daytwo restart by me", HostTaskState.Running, true)]
    [InlineData("a person", HostTaskState.Succeeded, true)]
    public async Task Task_that_an_interrupted_restart_has_left_goes_at_the_second_look(string holder, HostTaskState state, bool stays)
    {
        var services = new RuntimeServices(_clock, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var tasks = new Informer<HostTask>(_client, Kinds.HostTasks, services);
        await Apply($$"""{apiVersion: daytwo.dev/v1alpha1, kind: HostTask, metadata: {name: a0}, spec: {restart: {unit: a.service}, holder: {{holder}} } }""");
        var write = new HostTaskWrite { Metadata = new() { Name = "a0" }, Status = new HostTaskStatus { State = state } };
        var request = new ApplyRequest("agent", Force: true, Subresource: "status");
        (await _client.Apply(Kinds.HostTasks, null, "a0", write, CrdsJson.Default.HostTaskWrite, request, Ct)).Required();
        _following = Task.WhenAll(_following, tasks.Run(_stop.Token));
        await tasks.WaitForSync(Ct);
        var overdue = new OverdueTasks(_client, tasks, _reader, services);

        Assert.Equal((true, stays), (await OutlastsLook(), await OutlastsLook()));

        async Task<bool> OutlastsLook()
        {
            await overdue.Look(Ct);
            return (await _client.Get(Kinds.HostTasks, null, "a0", Ct)).Error is null;
        }
    }

    [Theory]
    [InlineData("gone", "daytwo restart by me", true)]
    [InlineData("a0", "daytwo restart by me", false)]
    [InlineData("gone", "a person", false)]
    public async Task Task_of_a_command_is_given_up_at_the_second_look_when_its_machine_has_left(string machine, string holder, bool ends)
    {
        var realTime = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var tasks = new Informer<HostTask>(_client, Kinds.HostTasks, realTime);
        await Describe("c0");
        await Change(() => Apply("{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: a0}, spec: {paused: false}}"));
        await Apply(
            $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: HostTask
            metadata: {name: {{machine}} }
            spec: {restart: {unit: kubelet.service}, holder: {{holder}} }
            """);
        _following = Task.WhenAll(_following, tasks.Run(_stop.Token));
        await tasks.WaitForSync(Ct);
        var overdue = new OverdueTasks(_client, tasks, _reader, realTime);

        Assert.Equal((false, ends), (await IsAbandonedAtLook(), await IsAbandonedAtLook()));

        async Task<bool> IsAbandonedAtLook()
        {
            await overdue.Look(Ct);
            return TaskFollower.IsAbandoned((await _client.Get(Kinds.HostTasks, null, machine, Ct)).Required());
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _following;
        _stop.Dispose();
        _api.Dispose();
    }

    private Task Describe(params string[] controllers)
    {
        var machines = controllers.Select(name => $$"""{"name": "{{name}}", "address": "10.0.0.1"}""").ToArray();
        return Store($$"""{"balancer": {{machines[0]}}, "controllers": [{{string.Join(',', machines)}}], "network": {"pods": "", "services": ""} }""");
    }

    private Task Store(string text) =>
        Apply($"{{apiVersion: v1, kind: ConfigMap, metadata: {{name: cluster, namespace: daytwo-joining}}, data: {{cluster.yaml: '{text}'}}}}");

    private Task AddHost(string name) =>
        Change(() => Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {{name: {name}}}}}"));

    private async Task Restored(string name)
    {
        var write = HostWrite.StatusOf(_hosts.Store.Get(new ObjectKey("", name))!.Metadata, new HostStatus { RestoreEpoch = 7 });
        var request = new ApplyRequest("agent", Force: true, Subresource: "status");
        (await _client.Apply(Kinds.Hosts, null, name, write, CrdsJson.Default.HostWrite, request, Ct)).Required();
    }

    /// <summary>Changes a Host, and waits until the informer has seen it.</summary>
    private async Task Change(Func<Task> write)
    {
        var seen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _hosts.Subscribe(_ => seen.TrySetResult());
        await write();
        await seen.Task.WaitAsync(Ct);
    }

    private Task Apply(string yaml) => new ManifestWriter(
        _client,
        [CustomResourceDefinition.Resource.Type, Namespace.Resource.Type, ConfigMap.Resource.Type, Kinds.Hosts.Type, Kinds.HostTasks.Type],
        "test")
        .Apply(yaml, "the test's objects", Ct);
}
