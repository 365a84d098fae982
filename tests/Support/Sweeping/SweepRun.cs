using System.Collections.Concurrent;
using Daytwo.Embedded;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Tests.Support.Sweeping;

/// <summary>How a run ended.</summary>
/// <param name="State">What it left behind, as lines of text.</param>
/// <param name="Failure">What the user reads when it failed; null when it claims success.</param>
internal sealed record SweepOutcome(string State, string? Failure = null);

/// <summary>One run of a scenario: a new cluster, a clock, and at most one fault.</summary>
internal sealed class SweepRun : IDisposable
{
    private readonly List<(string Rule, Func<bool> Holds)> _invariants = [];
    private readonly List<Action> _reactions = [];
    private readonly List<ITimer> _standIns = [];
    private readonly ConcurrentQueue<string> _violations = new();

    public SweepRun(DateTimeOffset start, RequestNames names, Injection? injection)
    {
        Clock = new IdleClock(start);
        Cluster = new SweptCluster(Clock);
        Api = new FaultyTransport(Answer, names, injection, Clock, Answered);
    }

    /// <summary>For everything in the run.</summary>
    public IdleClock Clock { get; }

    /// <summary>For the scenario and its stand-ins.</summary>
    public SweptCluster Cluster { get; }

    /// <summary>For the code under test. Only these requests get faults.</summary>
    public FaultyTransport Api { get; }

    /// <summary>Who the code under test is.</summary>
    public Caller Caller { get; set; } = Caller.Administrator("daytwo");

    /// <summary>Answers requests that the embedded API does not serve; null leaves a request to it.</summary>
    public Func<ApiRequest, ApiResponse?> OtherEndpoints { get; set; } = _ => null;

    public IEnumerable<string> Violations => _violations.Distinct();

    /// <summary>Adds a rule that must hold after every request, also in a run that fails. Call it before the start.</summary>
    public void Always(string rule, Func<bool> holds) => _invariants.Add((rule, holds));

    /// <summary>Checks a rule now, as when a stand-in for a machine is told to stop a service.</summary>
    public void Check(string rule, bool holds)
    {
        if (!holds)
        {
            _violations.Enqueue(rule);
        }
    }

    /// <summary>Lets a stand-in, such as a kubelet or an agent, act at an interval, while the code under test waits.</summary>
    public void Every(TimeSpan interval, Action standIn) => _standIns.Add(Clock.CreateTimer(_ => standIn(), null, interval, interval));

    /// <summary>Lets a stand-in act between two requests of the code under test. Call it before the start.</summary>
    public void AfterEachRequest(Action standIn) => _reactions.Add(standIn);

    public Task Wait(TimeSpan time) => Task.Delay(time, Clock);

    /// <summary>Waits for a goal. Missing it is a violation.</summary>
    /// <param name="limit">By the run's clock; ten minutes unless given.</param>
    public async Task Until(string goal, Func<bool> isReached, TimeSpan? limit = null)
    {
        var end = Clock.Passed + (limit ?? TimeSpan.FromMinutes(10));
        while (!isReached() && Clock.Passed < end)
        {
            await Wait(TimeSpan.FromSeconds(1));
        }

        Check("at last, " + goal, isReached());
    }

    /// <summary>Runs a program that never ends by itself, such as the operator, for as long as the story takes.</summary>
    public async Task<T> While<T>(Func<CancellationToken, Task> program, Func<Task<T>> story)
    {
        using var stop = new CancellationTokenSource();
        var running = program(stop.Token);
        try
        {
            var result = await story();
            CheckInvariants();
            Check("the program runs until it is stopped", !running.IsCompleted);
            return result;
        }
        finally
        {
            await stop.CancelAsync();
            await running;
        }
    }

    public void CheckInvariants()
    {
        foreach (var (rule, holds) in _invariants)
        {
            Check(rule, holds());
        }
    }

    public void Dispose()
    {
        _standIns.ForEach(timer => timer.Dispose());
        Cluster.Dispose();
    }

    private ApiResponse Answer(ApiRequest request) => OtherEndpoints(request) ?? Cluster.Embedded.Handle(request, Caller);

    private void Answered()
    {
        CheckInvariants();
        _reactions.ForEach(react => react());
    }
}
