using Xunit.v3;

namespace Daytwo.Tests.Support.Sweeping;

/// <summary>
/// Runs a scenario without faults to find its requests, and then once for each request and each <see cref="Fault"/>.
/// </summary>
/// <remarks>
/// Every run keeps the scenario's invariants. It either fails and passes on the cause, or it ends as the run without faults did, having
/// repeated the request that got no answer. Test classes need <c>[Collection(RefusalSweep.Alone)]</c>, for <see cref="IdleClock"/>.
/// </remarks>
/// <param name="scenario">Sets up a new cluster, runs the code under test on <see cref="SweepRun.Api"/>, and describes the end.</param>
internal sealed class RefusalSweep(Func<SweepRun, Task<SweepOutcome>> scenario)
{
    public const string Alone = "sweeps of refusals";

    /// <summary>More would only repeat the same causes, and runs that miss their goal are slow.</summary>
    private const int MaxFindings = 12;

    /// <summary>By the run's clock.</summary>
    private static readonly TimeSpan RunLimit = TimeSpan.FromHours(3);

    /// <summary>When the clock of each run starts.</summary>
    public DateTimeOffset Start { get; init; } = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    /// <summary>Requests that need not be repeated, by names such as <c>PUT /apis/…/leases/x</c>. Say why where you set it.</summary>
    public Func<string, bool> Dispensable { get; init; } = _ => false;

    /// <summary>
    /// For controllers, which may reconcile once more than they need to: only the first occurrence of a request must be repeated.
    /// </summary>
    public bool HasRedundantRequests { get; init; }

    /// <summary>Requests that another scenario sweeps.</summary>
    public Func<string, bool> SweptElsewhere { get; init; } = _ => false;

    /// <summary>Whether the run without faults fails, as a command does that finds an obstacle.</summary>
    public bool FailsWithoutFaults { get; init; }

    /// <summary>A Lease that is not given back expires, and an event that is lost changes nothing.</summary>
    public static bool IsLeaseUpdateOrEvent(string request) =>
        request.StartsWith("PUT /apis/coordination.k8s.io/", StringComparison.Ordinal)
        || request.Contains(" /apis/events.k8s.io/", StringComparison.Ordinal);

    /// <summary>A command warns a user who may not read the description, and goes on.</summary>
    public static bool IsDescription(string request) => request == "GET /api/v1/namespaces/daytwo-joining/configmaps/cluster";

    /// <summary>Fails the test if the sweep finds something.</summary>
    public async Task Verify(SweepDepth depth)
    {
        var findings = await Find(depth);
        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    /// <returns>A text for each run that went wrong.</returns>
    public Task<IReadOnlyList<string>> Find(SweepDepth depth)
    {
        var test = TestContext.Current;
        Assert.True(
            test.TestCollection is IXunitTestCollection { DisableParallelization: true },
            "the test class needs [Collection(RefusalSweep.Alone)]");
        return Task.Factory.StartNew<IReadOnlyList<string>>(
            () => Sweep(depth, test.TestOutputHelper!),
            CancellationToken.None,
            TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
            TaskScheduler.Default);
    }

    private static IEnumerable<Injection> Injections(string request, int count, SweepDepth depth)
    {
        var isWrite = !request.StartsWith("GET ", StringComparison.Ordinal);
        var faults = Enum.GetValues<Fault>().Where(fault => isWrite || fault != Fault.BrokenAfterWrite);
        var occurrences = Enumerable.Range(1, count);
        if (depth == SweepDepth.Quick)
        {
            // Informers try another way at once, so only a lasting refusal leaves them empty.
            var refusal = request.Contains("watch=", StringComparison.Ordinal) ? Fault.ForbiddenForAWhile : Fault.Forbidden;
            faults = faults.Where(fault => fault == refusal || fault == Fault.BrokenAfterWrite);
            occurrences = occurrences.Take(2);
        }

        return occurrences.SelectMany(occurrence => faults.Select(fault => new Injection(request, occurrence, fault)));
    }

    private static string Difference(SweepOutcome expected, SweepOutcome found)
    {
        var (wanted, got) = ($"{expected.State}\n{expected.Failure}".Split('\n'), $"{found.State}\n{found.Failure}".Split('\n'));
        var missing = wanted.Except(got).Take(6).Select(line => "- " + line);
        var added = got.Except(wanted).Take(6).Select(line => "+ " + line);
        return "\n    " + string.Join("\n    ", missing.Concat(added).DefaultIfEmpty(found.State));
    }

    private List<string> Sweep(SweepDepth depth, ITestOutputHelper output)
    {
        var (first, second) = (Clean(), Clean());
        Assert.True(first.Outcome == second.Outcome, "two runs without faults differ:" + Difference(first.Outcome, second.Outcome));
        var names = RequestNames.Of(first.Api.Requests, second.Api.Requests);
        var requests = first.Api.Requests.Select(names.Stable).Where(request => !SweptElsewhere(request)).CountBy(name => name).ToList();
        Assert.NotEmpty(requests);
        var injections = requests.SelectMany(request => Injections(request.Key, request.Value, depth)).ToList();
        var (findings, missed) = (new List<string>(), 0);
        foreach (var injection in injections.TakeWhile(_ => findings.Count < MaxFindings))
        {
            var run = Run(names, injection);
            missed += run.Api.WasInjected ? 0 : 1;
            if (Judge(run, injection, first.Outcome) is { } finding)
            {
                findings.Add($"{injection}: {finding}");
            }
        }

        output.WriteLine($"{injections.Count} runs; in {missed} the request did not occur");
        requests.ForEach(request => output.WriteLine($"{request.Value} x {request.Key}"));
        // Concurrent work may need a request less often than in the first run. That must stay the exception.
        Assert.True(missed * 2 < injections.Count, $"{missed} of {injections.Count} faults never met their request");
        return findings;
    }

    private EndedRun Clean()
    {
        var run = Run(new RequestNames(null), null);
        var story = $"{run.Outcome.Failure}\n{run.Outcome.State}";
        Assert.True(run.Violations.Count == 0, $"without faults, this does not hold: {string.Join("; ", run.Violations)}\n{story}");
        Assert.True(run.Outcome.Failure is not null == FailsWithoutFaults, $"without faults, the run has another end:\n{story}");
        return run;
    }

    private string? Judge(EndedRun run, Injection injection, SweepOutcome expected)
    {
        if (run.Violations.Count > 0)
        {
            return "this does not hold: " + string.Join("; ", run.Violations);
        }

        if (run.Outcome.Failure is { } failure && failure.Contains(Injection.Cause, StringComparison.Ordinal))
        {
            return null;
        }

        if (run.Outcome != expected)
        {
            return (run.Outcome.Failure is null ? "it ends in another state:" : "it fails without naming the cause:")
                + Difference(expected, run.Outcome);
        }

        var isAnswered = !run.Api.WasInjected || run.Api.WasRepeated || injection.Fault == Fault.BrokenAfterWrite;
        var isDispensable = Dispensable(injection.Request) || (HasRedundantRequests && injection.Occurrence > 1);
        return isAnswered || isDispensable ? null : "it continues without an answer, and never asks again";
    }

    private EndedRun Run(RequestNames names, Injection? injection)
    {
        using var run = new SweepRun(Start, names, injection);
        try
        {
            var outcome = run.Clock.Drive(() => scenario(run), RunLimit);
            return new EndedRun(outcome, [.. run.Violations], run.Api);
        }
        catch (Exception e) when (injection is not null)
        {
            throw new InvalidOperationException($"{injection}: {e.Message}", e);
        }
    }

    private sealed record EndedRun(SweepOutcome Outcome, IReadOnlyList<string> Violations, FaultyTransport Api);
}

/// <summary>How many runs a sweep makes. A full sweep belongs in tier long.</summary>
public enum SweepDepth
{
    /// <summary>403 for every request and a lost answer for every write, at their first two occurrences.</summary>
    Quick,

    /// <summary>Every fault at every occurrence.</summary>
    Full,
}
