using System.Text.Json;
using Daytwo.Agent;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent;

/// <summary>A whole agent, on a machine in a folder, with an API in the same process.</summary>
public sealed class AgentProgramTests : IAsyncLifetime
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly TestMachine _machine = new("w1");
    private readonly EmbeddedApi _api = new();
    private readonly KubernetesClient _client;

    public AgentProgramTests() => _client = new KubernetesClient(new EmbeddedApiTransport(_api));

    public async ValueTask InitializeAsync()
    {
        await new ManifestWriter(_client, [CustomResourceDefinition.Resource.Type], "test").Apply(CrdManifests.Yaml, "the kinds", CancellationToken.None);
        await _machine.Adopt("prod");
        await CreateHost();
    }

    /// <summary>Otherwise it would come back for ever.</summary>
    [Fact]
    public async Task Machine_that_was_removed_stays_out()
    {
        (await _client.Delete(Kinds.Hosts.Type, null, "w1", null, CancellationToken.None)).Required();
        var log = new WrittenLog();
        await using var agent = Start(log: log);

        Assert.Contains("the cluster has no Host w1: 'daytwo install --spec cluster.yaml' adds", await log.First.WaitAsync(Limit), StringComparison.Ordinal);
        Assert.Equal(ApiErrorKind.NotFound, (await _client.Get(Kinds.Hosts, null, "w1", CancellationToken.None)).Error?.Kind);
    }

    [Fact]
    public async Task Machine_is_reported()
    {
        await using var agent = Start();

        var host = await Until(Kinds.Hosts, host => host.Status.ReportedAt is not null);

        Assert.Equal(("1.2.3", "id of w1", 0), (host.Status.AgentVersion, host.Status.MachineID, host.Status.RestoreEpoch));
        Assert.Equal("Ready", Assert.Single(host.Status.Conditions!).Type);
    }

    [Fact]
    public async Task Lease_belongs_to_the_Host_and_comes_after_the_findings()
    {
        await CreateHeartbeatNamespace();
        await using var agent = Start();

        var lease = await Until(Lease.Resource, _ => true, Kinds.HeartbeatNamespace);

        var host = (await _client.Get(Kinds.Hosts, null, "w1", CancellationToken.None)).Required();
        Assert.NotNull(host.Status.Health?.ChangedAt);
        Assert.Equal((host.Metadata.Uid, 40), (Assert.Single(lease.Metadata.OwnerReferences!).Uid, lease.Spec.LeaseDurationSeconds));
    }

    /// <summary>As after each installation: the agent runs before the operator has created its Host.</summary>
    [Fact]
    public async Task Machine_that_has_reported_has_a_Lease_although_its_first_beat_was_refused()
    {
        await CreateHeartbeatNamespace();
        (await _client.Delete(Kinds.Hosts.Type, null, "w1", null, CancellationToken.None)).Required();
        var log = new WrittenLog();
        await using var agent = Start(log: log);
        await log.First.WaitAsync(Limit);

        await CreateHost();
        await Until(Kinds.Hosts, host => host.Status.ReportedAt is not null);

        Assert.Null((await _client.Get(Lease.Resource, Kinds.HeartbeatNamespace, "w1", CancellationToken.None)).Error);
    }

    /// <summary>The API here has no namespace for heartbeats, as an installation of an earlier release.</summary>
    [Fact]
    public async Task Service_that_does_not_work_is_reported_long_before_the_next_report_is_due()
    {
        _machine.Write(HostProfile.Path, new HostProfile("prod", "w1", "id of w1", [new("kubelet", "kubelet.service", [])]).ToJson());
        await _machine.Services.Restart("kubelet.service", CancellationToken.None);
        _machine.Services.Faults = _ => "/healthz answers 500";
        await using var agent = Start();

        var host = await Until(Kinds.Hosts, host => host.Status is { Conditions: [{ Status: "False" }], Health.Faults: not null });

        Assert.StartsWith("kubelet runs, but is not healthy: /healthz", host.Status.Conditions![0].Message, StringComparison.Ordinal);
        Assert.Contains(host.Status.Health!.Faults!, fault => fault is { Program: "kubelet", Reason: HostFaultReasons.Unhealthy });
    }

    [Fact]
    public async Task Task_is_done_and_its_result_reported()
    {
        await using var agent = Start();

        await Order(new HostTaskSpec { Restart = new RestartOrder { Unit = "kubelet.service" } });

        var task = await Until(Kinds.HostTasks, task => task.Status.CompletedAt is not null);
        Assert.Equal((HostTaskState.Succeeded, "kubelet.service was restarted and works"), (task.Status.State!.Value, task.Status.Message));
        Assert.Equal("Complete", Assert.Single(task.Status.Conditions!).Type);
        Assert.Equal(["kubelet.service"], _machine.Services.Started);
    }

    /// <summary>The machine did it, and died before the API knew.</summary>
    [Fact]
    public async Task Task_that_was_done_is_not_done_again()
    {
        var task = await Order(new HostTaskSpec { Restart = new RestartOrder { Unit = "kubelet.service" } });
        var result = $$"""{"uid":"{{task.Metadata.Uid}}","succeeded":true,"message":"done before","at":"2026-05-01T12:00:00+00:00"}""";
        _machine.Write("/var/lib/daytwo/task.json", result);

        await using var agent = Start();

        Assert.Equal("done before", (await Until(Kinds.HostTasks, task => task.Status.CompletedAt is not null)).Status.Message);
        Assert.Empty(_machine.Services.Started);
    }

    /// <summary>The agent died while it worked, and the API is away: no informer will ever tell about the task.</summary>
    [Fact]
    public async Task Task_that_has_begun_is_finished_without_the_API()
    {
        _machine.Write("/var/lib/daytwo/task-begun.json", """{"uid":"1","spec":{"restart":{"unit":"kubelet.service"}}}""");
        _api.Dispose();

        await using var agent = Start(new AbsentApi());

        using var limit = new CancellationTokenSource(Limit);
        while (!_machine.Files.Exists("/var/lib/daytwo/task.json"))
        {
            await Task.Delay(20, limit.Token);
        }

        Assert.Equal(["kubelet.service"], _machine.Services.Started);
        Assert.False(_machine.Files.Exists("/var/lib/daytwo/task-begun.json"));
    }

    /// <summary>It may be what has killed the agent. This order names no store, so a second try would fail in another way.</summary>
    [Theory]
    [InlineData("""{"drill": {"snapshot": "a", "sealed": "b"}}""")]
    [InlineData("""{"rehearse": {"version": "v1.37.1", "backup": "prod", "source": {"snapshot": "a", "sealed": "b"}}}""")]
    public async Task Restore_test_or_rehearsal_that_has_begun_fails_and_is_not_resumed(string spec)
    {
        var task = await Order(JsonSerializer.Deserialize(spec, CrdsJson.Default.HostTaskSpec)!);
        _machine.Write("/var/lib/daytwo/task-begun.json", $$"""{"uid": "{{task.Metadata.Uid}}", "spec": {{spec}} }""");
        _machine.Write("/var/lib/daytwo/sandbox/daytwo-jobs/snapshot/snapshot.db", "all data of the cluster");

        await using var agent = Start();

        var status = (await Until(Kinds.HostTasks, task => task.Status.CompletedAt is not null)).Status;
        Assert.Equal((HostTaskState.Failed, "Interrupted"), (status.State, status.Conditions![0].Reason));
        Assert.False(_machine.Files.HasFolder("/var/lib/daytwo/sandbox/daytwo-jobs"));
    }

    [Theory]
    [InlineData(86_399, null, "24h"), InlineData(720, "soon", "24h"), InlineData(720, "1h\n", "1h"), InlineData(599, "1s", "10m")]
    public async Task Task_gets_no_shorter_validity_than_the_machine_allows(int seconds, string? lowered, string limit)
    {
        if (lowered is not null)
        {
            _machine.Write("/var/lib/daytwo/min-certificate-validity", lowered);
        }

        const string Certificate = "/var/lib/kubelet/kubelet.crt";
        _machine.Write(Certificate, "as it was");
        await Order(new HostTaskSpec { Renew = new RenewOrder { Certificates = [Certificate], Validity = TimeSpan.FromSeconds(seconds) } });

        await using var agent = Start();

        var status = (await Until(Kinds.HostTasks, task => task.Status.CompletedAt is not null)).Status;
        Assert.Matches($"^Failed spec.renew.validity: .* at least {limit},", $"{status.State} {status.Message}");
        var host = await Until(Kinds.Hosts, host => host.Status.ReportedAt is not null);
        Assert.Equal(limit, Daytwo.Crds.Serialization.GoDuration.Format(host.Status.MinCertificateValidity ?? TimeSpan.FromDays(1)));
        Assert.Equal("as it was", _machine.Files.Read(Certificate));
    }

    /// <summary>Someone who is logged in by ssh changes the machine meanwhile.</summary>
    [Fact]
    public async Task Task_waits_while_someone_else_changes_the_machine()
    {
        await using var agent = Start();
        await using (var other = await _machine.Connect())
        {
            await other.Ask(Verbs.RequestCertificates, new HostState("w1"), CancellationToken.None);
            await Order(new HostTaskSpec { Restart = new RestartOrder { Unit = "kubelet.service" } });
            await Until(Kinds.HostTasks, task => task.Status.State == HostTaskState.Running);
            Assert.Empty(_machine.Services.Started);
        }

        Assert.Equal(HostTaskState.Succeeded, (await Until(Kinds.HostTasks, task => task.Status.CompletedAt is not null)).Status.State);
    }

    [Fact]
    public async Task Worker_that_joins_later_gets_a_route()
    {
        const string present = "route replace 10.200.0.0/24 via 10.240.0.20\nroute replace 10.200.1.0/24 via 10.240.0.99\n";
        _machine.Write("/etc/kubernetes/pod-routes", present);
        await using var agent = Start();

        await new ManifestWriter(_client, [Namespace.Resource.Type, ConfigMap.Resource.Type], "test")
            .Apply(Daytwo.Unit.Tests.Agent.Routes.RecordedText.Manifest, "a cluster", CancellationToken.None);
        await new ManifestWriter(_client, [Node.Resource.Type], "test").Apply(
            """
            apiVersion: v1
            kind: Node
            metadata: {name: w7}
            spec: {podCIDR: 10.200.1.0/24}
            status: {addresses: [{type: Hostname, address: w7}, {type: InternalIP, address: 10.240.0.27}]}
            """,
            "a node",
            CancellationToken.None);

        using var limit = new CancellationTokenSource(Limit);
        while (_machine.Services.Started.Count == 0)
        {
            await Task.Delay(20, limit.Token);
        }

        Assert.Equal(["daytwo-pod-routes.service"], _machine.Services.Started);
        Assert.Equal(present.Replace("99", "27", StringComparison.Ordinal), _machine.Files.Read("/etc/kubernetes/pod-routes"));
    }

    public ValueTask DisposeAsync()
    {
        _api.Dispose();
        _machine.Dispose();
        return ValueTask.CompletedTask;
    }

    private RunningAgent Start(IApiTransport? api = null, ILoggerFactory? log = null)
    {
        var services = new RuntimeServices(
            TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), log ?? NullLoggerFactory.Instance);
        return new RunningAgent(stop => AgentProgram.Run(
            api ?? new EmbeddedApiTransport(_api), _machine.Machine, new AgentOptions { Version = "1.2.3" }, services, stop));
    }

    private async Task CreateHost()
    {
        var write = new HostWrite { Metadata = new ObjectMetaWrite { Name = "w1" } };
        (await _client.Create(Kinds.Hosts, null, write, CrdsJson.Default.HostWrite, CancellationToken.None)).Required();
    }

    private async Task CreateHeartbeatNamespace() => await new ManifestWriter(_client, [Namespace.Resource.Type], "test")
        .Apply("{apiVersion: v1, kind: Namespace, metadata: {name: daytwo-heartbeats}}", "a namespace", CancellationToken.None);

    private async Task<HostTask> Order(HostTaskSpec spec) => (await _client.Create(
        Kinds.HostTasks,
        null,
        new HostTaskWrite { Metadata = new ObjectMetaWrite { Name = "w1" }, Spec = spec },
        CrdsJson.Default.HostTaskWrite,
        CancellationToken.None)).Required();

    private async Task<T> Until<T>(Resource<T> resource, Predicate<T> right, string? space = null)
        where T : class, IObject
    {
        using var limit = new CancellationTokenSource(Limit);
        while (true)
        {
            if ((await _client.Get(resource, space, "w1", limit.Token)).Value is { } found && right(found))
            {
                return found;
            }

            await Task.Delay(20, limit.Token);
        }
    }

    /// <summary>Remembers the first thing that the agent could not report.</summary>
    private sealed class WrittenLog : ILoggerFactory, ILogger
    {
        private readonly TaskCompletionSource<string> _first = new();

        public Task<string> First => _first.Task;

        public ILogger CreateLogger(string categoryName) => categoryName == "Daytwo.Agent" ? this : NullLogger.Instance;

        public void AddProvider(ILoggerProvider provider)
        {
        }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            _first.TrySetResult(formatter(state, exception));

        public void Dispose()
        {
        }
    }

    private sealed class AbsentApi : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) => throw new ApiUnreachableException("it is away", null);
    }

    private sealed class RunningAgent : IAsyncDisposable
    {
        private readonly CancellationTokenSource _stop = new();
        private readonly Task _running;

        public RunningAgent(Func<CancellationToken, Task> run) => _running = run(_stop.Token);

        public async ValueTask DisposeAsync()
        {
            await _stop.CancelAsync();
            await _running;
            _stop.Dispose();
        }
    }
}
