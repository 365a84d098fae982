using System.Collections.Concurrent;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Writing;

/// <summary>One run of a plan, wave after wave. The objects of a wave are written side by side.</summary>
/// <remarks>
/// Guarantee: no object names an owner that does not exist. It is created without, and gets its owners as soon as they are there.
/// A run that is interrupted leaves objects that the next plan finishes: see <see cref="FieldManagers"/>.
/// </remarks>
internal sealed class RecoveryRun
{
    private const int SideBySide = 16;

    /// <summary>Objects are reported in their order, this many at a time.</summary>
    private const int Batch = 250;

    /// <summary>Waits after rounds that brought nothing: what is missing may be under way.</summary>
    private static readonly TimeSpan[] Waits = [.. new[] { 0.5, 1, 2, 4, 8 }.Select(TimeSpan.FromSeconds)];

    private readonly TimeProvider _time;
    private readonly RecoveryPlan _plan;
    private readonly Action<RecoveryResult> _done;
    private readonly ObjectWriter _writer;
    private readonly Preconditions _preconditions;
    private readonly Dictionary<ObjectKey, RecoveryStep> _due;
    private readonly ConcurrentDictionary<ObjectKey, RecoveryResult> _results = new();

    /// <summary>What the API answered in this round when it was asked whether it would take a workload.</summary>
    private readonly Dictionary<ObjectKey, RecoveryResult?> _trials = [];

    /// <summary>Objects that are there, and wait for their owners or their field managers.</summary>
    private readonly List<RecoveryStep> _unfinished = [];

    public RecoveryRun(KubernetesClient client, TimeProvider time, RecoveryPlan plan, Action<RecoveryResult> done)
    {
        (_time, _plan, _done) = (time, plan, done);
        _writer = new ObjectWriter(client, time, plan);
        _preconditions = new Preconditions(client, time);
        _due = plan.Steps.Where(step => step.IsDue).ToDictionary(step => step.Key);
    }

    public async Task<IReadOnlyList<RecoveryResult>> Run(CancellationToken ct)
    {
        foreach (var release in _plan.Releases)
        {
            await _preconditions.Release(release, ct);
        }

        RecoveryStep[] pending = [.. _plan.Steps.Where(step => step.IsDue)];
        for (var waited = 0; ; waited++)
        {
            await Round(pending, ct);
            RecoveryStep[] left = [.. pending.Where(step => !_results[step.Key].IsFinal)];
            (waited, pending) = (left.Length < pending.Length ? 0 : waited, left);
            if (pending.Length == 0 || waited == Waits.Length)
            {
                break;
            }

            await Task.Delay(Waits[waited], _time, ct);
        }

        Array.ForEach(pending, step => _done(_results[step.Key]));
        _unfinished.ForEach(step => Note(step, "it has no owner yet, because that was not recovered"));
        return [.. _plan.Steps.Where(step => step.IsDue).Select(step => _results[step.Key])];
    }

    private static Task ForEach(IEnumerable<RecoveryStep> steps, Func<RecoveryStep, Task> work, CancellationToken ct) =>
        Parallel.ForEachAsync(
        steps, new ParallelOptions { MaxDegreeOfParallelism = SideBySide, CancellationToken = ct }, async (step, _) => await work(step));

    private async Task Round(RecoveryStep[] pending, CancellationToken ct)
    {
        _trials.Clear();
        foreach (var batch in pending.GroupBy(step => step.Wave).SelectMany(wave => wave.Chunk(Batch)))
        {
            await TryWorkloads(batch, ct);
            await ForEach(batch, async step => _results[step.Key] = Obstacle(step) ?? await Write(step, ct), ct);
            RecoveryStep[] written =
                [.. batch.Where(step => _results[step.Key].Outcome is not (RecoveryOutcome.Refused or RecoveryOutcome.Existed))];
            _unfinished.AddRange(written.Where(ObjectWriter.NeedsFinish));
            await FinishThoseWithOwners(ct);
            await ForEach(written, step => _preconditions.AwaitEffect(step, ct), ct);
            foreach (var result in batch.Select(step => _results[step.Key]).Where(result => result.IsFinal))
            {
                _done(result);
            }
        }
    }

    /// <summary>A ReplicaSet starts pods by itself. It must not where a policy refuses its Deployment.</summary>
    private async Task TryWorkloads(RecoveryStep[] batch, CancellationToken ct)
    {
        foreach (var key in batch.Select(step => step.RolloutOwner).OfType<ObjectKey>().Where(key => !_trials.ContainsKey(key)))
        {
            if (_due.GetValueOrDefault(key) is { Action: RecoveryAction.Create } workload && !IsThere(key))
            {
                _trials[key] = Obstacle(workload) ?? await Guarded(workload, () => _writer.Trial(workload, ct));
            }
        }
    }

    /// <returns>Why a step is not tried in this round; null when it is.</returns>
    private RecoveryResult? Obstacle(RecoveryStep step)
    {
        if (_trials.GetValueOrDefault(step.Key) is { } refusal)
        {
            return refusal;
        }

        if (step.RolloutOwner is { } owner && _trials.GetValueOrDefault(owner) is { } ofOwner)
        {
            return HeldBack(step, $"{owner} was refused", ofOwner);
        }

        if (step.Needs.FirstOrDefault(key => !IsThere(key)) is not { } needed)
        {
            return null;
        }

        var why = needed.IsNamespace ? $"{needed} was refused" : $"{needed} was refused, and a controller would make that anew";
        return HeldBack(step, why, _results.GetValueOrDefault(needed));
    }

    private static RecoveryResult HeldBack(RecoveryStep step, string why, RecoveryResult? cause) =>
        new(step.Key, RecoveryOutcome.Refused, $"it is held back, because {why}") { IsFinal = cause?.IsFinal == true };

    private bool IsThere(ObjectKey key) => _results.GetValueOrDefault(key) is { Outcome: not RecoveryOutcome.Refused };

    private async Task<RecoveryResult> Write(RecoveryStep step, CancellationToken ct) =>
        (await Guarded(step, async () => await _writer.Write(step, ct)))!;

    private static async Task<RecoveryResult?> Guarded(RecoveryStep step, Func<Task<RecoveryResult?>> request)
    {
        try
        {
            return await request();
        }
        catch (ApiUnreachableException e)
        {
            return new RecoveryResult(step.Key, RecoveryOutcome.Refused, e.Message);
        }
    }

    private async Task FinishThoseWithOwners(CancellationToken ct)
    {
        RecoveryStep[] ready = [.. _unfinished.Where(_writer.KnowsOwners)];
        _unfinished.RemoveAll(_writer.KnowsOwners);
        await ForEach(ready, async step => Note(step, await _writer.Finish(step, ct)), ct);
    }

    private void Note(RecoveryStep step, string? problem)
    {
        if (problem is not null)
        {
            _results[step.Key] = _results[step.Key] with { Problem = problem };
        }
    }
}
