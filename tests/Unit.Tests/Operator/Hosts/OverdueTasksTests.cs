using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

namespace Daytwo.Unit.Tests.Operator.Hosts;

/// <summary>The controller c0 and the workers w1 and w2 have Hosts. Writes are recorded and change nothing.</summary>
public sealed class OverdueTasksTests : IAsyncDisposable
{
    private const string Ordered = $"labels: {{{Operations.UpgradeLabel}: next}}";
    private const string Command = "daytwo restart by ann";

    private readonly CancellationTokenSource _stop = new();
    private readonly SweptCluster _cluster = new(new FakeTimeProvider(Given.Now));
    private readonly FakeTimeProvider _clock = new(Given.Now);
    private readonly RecordedLog _log = new();
    private readonly Informer<HostTask> _tasks;
    private readonly Informer<Host> _hosts;
    private readonly CannedApi _api;
    private Func<(int, string)> _answer = () => (200, """{"metadata": {"name": "w1"}}""");
    private Task _following = Task.CompletedTask;

    public OverdueTasksTests()
    {
        _cluster.Install(Kinds.Hosts.Type, Kinds.HostTasks.Type);
        _cluster.DescribeMachines();
        Array.ForEach(["c0", "w1", "w2"], name => _cluster.Apply("Host", name, "spec: {paused: false}"));
        _tasks = new Informer<HostTask>(_cluster.Client, Kinds.HostTasks, On(new FakeTimeProvider()));
        _hosts = new Informer<Host>(_cluster.Client, Kinds.Hosts, On(new FakeTimeProvider()));
        _api = new CannedApi(_ => _answer());
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("w1", Ordered, "a person", true)]
    [InlineData("w1", $"labels: {{{Operations.RotationLabel}: next}}", "a person", true)]
    [InlineData("w1", $"labels: {{{Operations.RepairLabel}: next}}", "a person", true)]
    [InlineData("c0", Ordered, "a person", false)]
    [InlineData("w1", "labels: {team: a}", "a person", false)]
    [InlineData("w1", "labels: {team: a}", Command, false)]
    [InlineData("w1", $"{Ordered}, annotations: {{{TaskFollower.AbandonedAnnotation}: 'true'}}", "a person", false)]
    public async Task Only_the_operators_tasks_outside_the_control_plane_are_given_up_after_an_hour(
        string machine, string metadata, string holder, bool ends)
    {
        AddTask(machine, metadata, holder);
        var overdue = await Follow(_clock);

        Assert.Equal("", await LookAfter(overdue, seconds: 3599));
        Assert.Equal(ends ? $"abandon {machine}: true" : "", await LookAfter(overdue, seconds: 1));
    }

    [Fact]
    public async Task Task_without_a_Host_is_given_up_at_the_second_look_and_no_other()
    {
        AddTask("gone", Ordered);
        AddTask("w1", Ordered);
        var overdue = await Follow(_clock);

        Assert.Equal("", await LookAfter(overdue, seconds: 60));
        Assert.Equal("abandon gone: removed", await LookAfter(overdue, seconds: 60));
    }

    [Fact]
    public async Task Finished_task_of_a_command_is_deleted_and_not_given_up_when_its_machine_has_left()
    {
        AddTask("gone", "labels: {}", Command, "Succeeded");
        var overdue = await Follow(_clock);

        Assert.Equal("", await LookAfter(overdue, seconds: 60));
        Assert.Equal("delete gone", await LookAfter(overdue, seconds: 60));
    }

    [Theory, InlineData(Ordered, "Running"), InlineData("labels: {}", "Failed")]
    public async Task Write_names_the_task_by_its_UID_and_its_refusal_is_a_failure(string metadata, string state)
    {
        AddTask("w1", metadata, Command, state);
        var overdue = await Follow(_clock);
        await LookAfter(overdue, seconds: 0);
        _answer = () => CannedApi.Refusal(403, "Forbidden");

        await Assert.ThrowsAsync<ApiErrorException>(() => LookAfter(overdue, seconds: 3600));

        Assert.Contains(_cluster.Find(Kinds.HostTasks, "w1")!.Metadata.Uid, Assert.Single(_api.Requests).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Mark_is_set_whoever_else_has_written_the_task()
    {
        AddTask("w1", Ordered);
        var overdue = await Follow(_clock);
        _clock.Advance(TimeSpan.FromHours(1));

        await overdue.Look(Ct);

        Assert.Contains("force=true", Assert.Single(_api.Requests).Path, StringComparison.Ordinal);
    }

    [Fact]
    public void Machines_are_not_read_while_no_task_is_open() => Assert.True(Create(_clock).Look(_stop.Token).IsCompletedSuccessfully);

    [Fact]
    public async Task Nothing_begins_before_the_tasks_are_listed()
    {
        var clock = new HurriedClock(Given.Now);

        var running = Create(clock).Run(_stop.Token);
        await _stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.Equal(Given.Now, clock.GetUtcNow());
    }

    [Fact]
    public async Task Failure_of_the_API_is_logged_and_tried_again_a_minute_later_and_any_other_ends_the_run()
    {
        AddTask("w1", Ordered);
        var (clock, minutes) = (new HurriedClock(Given.Now), new List<double>());
        _answer = () =>
        {
            minutes.Add((clock.GetUtcNow() - Given.Now).TotalMinutes);
            return minutes.Count switch
            {
                1 => CannedApi.Refusal(403, "Forbidden"),
                2 => throw new ApiUnreachableException("unreachable"),
                3 => throw new ApiProtocolException("garbled"),
                _ => throw new NotSupportedException(),
            };
        };
        var overdue = await Follow(clock);

        await Assert.ThrowsAsync<NotSupportedException>(() => Eventually.Within(Task.Run(() => overdue.Run(_stop.Token))));

        Assert.Equal([60, 61, 62, 63], minutes);
        Assert.Matches("(?s)refused.*unreachable.*garbled", string.Join('\n', _log.Lines));
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _following;
        _stop.Dispose();
        _cluster.Dispose();
        _log.Dispose();
    }

    private RuntimeServices On(TimeProvider time) => new(time, new SeededRandom(1), new MetricsRegistry(), _log);

    private OverdueTasks Create(TimeProvider time) =>
        new(new KubernetesClient(_api), _tasks, new HostReader(_cluster.Client, _hosts, time), On(time));

    private void AddTask(string machine, string metadata, string holder = "a person", string state = "Running") => _cluster.Apply(
        $$"""
        apiVersion: {{Kinds.ApiVersion}}
        kind: HostTask
        metadata: {name: {{machine}}, {{metadata}} }
        spec: {restart: {unit: kubelet.service}, holder: {{holder}} }
        status: {state: {{state}} }
        """);

    private async Task<OverdueTasks> Follow(TimeProvider time)
    {
        _following = Task.WhenAll(_tasks.Run(_stop.Token), _hosts.Run(_stop.Token));
        await Eventually.Within(Task.WhenAll(_tasks.WaitForSync(Ct), _hosts.WaitForSync(Ct)));
        return Create(time);
    }

    /// <returns>What this look has written.</returns>
    private async Task<string> LookAfter(OverdueTasks overdue, int seconds)
    {
        _api.Requests.Clear();
        _clock.Advance(TimeSpan.FromSeconds(seconds));
        await overdue.Look(Ct);
        return string.Join(", ", _api.Requests.Select(request => JsonNode.Parse(request.Body)!["metadata"] is { } written
            ? $"abandon {written["name"]}: {written["annotations"]![TaskFollower.AbandonedAnnotation]}"
            : $"{request.Method.ToLowerInvariant()} {Path.GetFileName(request.Path)}"));
    }
}
