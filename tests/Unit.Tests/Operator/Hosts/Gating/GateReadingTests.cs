using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Operator;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Rules;
using Microsoft.Extensions.Logging.Abstractions;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.Hosts.Gating;

public sealed class GateReadingTests
{
    private const string Held =
        """{"spec":{"holderIdentity":"daytwo reboot","leaseDurationSeconds":900,"renewTime":"2026-03-09T00:00:00Z"}}""";

    private static readonly Host[] Machines = [Machine("c0", new())];

    private readonly FakeTimeProvider _time = new(Now);

    [Fact]
    public async Task Operator_without_machines_does_not_ask_for_the_lease()
    {
        var api = new CannedApi(_ => (200, Held));
        using var wiring = Wire(api, KindSelection.All);

        Assert.Empty((await wiring.Gate.Read([], CancellationToken.None)).UnderWay);
        Assert.Empty(api.Requests);
    }

    [Theory]
    [InlineData(-1, false), InlineData(0, true)]
    public async Task Lease_is_read_again_once_its_copy_is_too_old(int secondsOver, bool seesCommand)
    {
        var answer = CannedApi.Refusal(404, "NotFound");
        using var wiring = Wire(new CannedApi(_ => answer), KindSelection.All);
        Assert.Empty((await wiring.Gate.Read(Machines, CancellationToken.None)).UnderWay);

        answer = (200, Held);
        _time.Advance(HostReader.MaxAge + TimeSpan.FromSeconds(secondsOver));

        Assert.Equal(seesCommand, (await wiring.Gate.Read(Machines, CancellationToken.None)).UnderWay.Any(one => one.IsCommand));
    }

    [Fact]
    public async Task Gate_knows_upgrades_rotations_tasks_and_machines()
    {
        const string One = """{"metadata": {"name": "c0", "labels": {"daytwo.dev/drill": "b"}}, "spec": {"key": "Encryption"}}""";
        var api = new CannedApi(request => request.Path.Contains("watch=", StringComparison.Ordinal) ? CannedApi.Refusal(422, "Invalid")
            : (200, $$"""{"metadata": {"resourceVersion": "1"}, "items": [{{One}}]}"""));
        using var wiring = Wire(api, KindSelection.All);
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var following = Task.WhenAll(wiring.Gate.Informers.Select(informer => informer.Run(stop.Token)));
        await Task.WhenAll(wiring.Gate.Informers.Select(informer => informer.WaitForSync(stop.Token)));

        var gate = await wiring.Gate.Read([Machine("c0", new() { Defragmentation = new() { Waiting = "why" } })], stop.Token);

        await stop.CancelAsync();
        await following;
        Assert.Equal("KeyRotation Upgrade Defragmentation Drill", Words([.. gate.UnderWay.Select(one => one.Kind)]));
    }

    [Theory]
    [InlineData("CertRotation", true), InlineData("NodeUpgrade", false)]
    public async Task Kind_that_the_operator_does_not_look_after_holds_nothing_back(string kinds, bool begins)
    {
        var api = new CannedApi(request => (200, request.Path.Contains("nodeupgrades", StringComparison.Ordinal)
            ? """{"items": [{"metadata": {"name": "a"}, "status": {"conditions": [{"type": "Reconciling", "status": "True"}]}}]}"""
            : """{"items": []}"""));
        using var wiring = Wire(api, KindSelection.Parse(kinds));

        var outcome = await wiring.Gate.Begin(OperationKind.Renewal, "mine", Machines, () => new(StepOutcome.Ok), CancellationToken.None);

        Assert.Equal(begins, outcome.Failure is null);
    }

    [Fact]
    public async Task Second_operation_looks_only_after_the_first_has_written()
    {
        var (api, written) = (new CannedApi(_ => (200, """{"items": []}""")), new TaskCompletionSource<StepOutcome>());
        using var wiring = Wire(api, KindSelection.All);
        var first = wiring.Gate.Begin(OperationKind.Upgrade, "a", Machines, () => new(written.Task), CancellationToken.None);

        var second = wiring.Gate.Begin(OperationKind.Upgrade, "b", Machines, () => new(StepOutcome.Ok), CancellationToken.None);

        Assert.False(second.IsCompleted);
        written.SetResult(StepOutcome.Ok);
        Assert.Equal((StepOutcome.Ok, StepOutcome.Ok), (await first, await second));
    }

    private Wiring Wire(CannedApi api, KindSelection kinds)
    {
        var client = new KubernetesClient(api);
        var services = new RuntimeServices(_time, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var events = new EventRecorder(client, services, "daytwo.dev/operator", "test");
        return new Wiring(client, LeaderFence.Open(services.Clock), events, services, new() { Identity = "test", Kinds = kinds });
    }
}
