using Daytwo.Kubernetes;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Writing;

namespace Daytwo.Objects.Recovery;

/// <summary>Carries out a plan: again and again until everything is there, or refused for good.</summary>
public sealed class Recoverer(KubernetesClient client, TimeProvider time)
{
    /// <param name="done">Gets each object as soon as it is there or refused for good.</param>
    /// <returns>The result of each step that was due.</returns>
    public Task<IReadOnlyList<RecoveryResult>> Run(RecoveryPlan plan, Action<RecoveryResult> done, CancellationToken ct) =>
        new RecoveryRun(client, time, plan, done).Run(ct);
}

/// <summary>The result for one object.</summary>
/// <param name="Why">The API's own words when it refused; null otherwise.</param>
public sealed record RecoveryResult(ObjectKey Key, RecoveryOutcome Outcome, string? Why)
{
    /// <summary>Whether another try cannot change it.</summary>
    public bool IsFinal { get; init; }

    /// <summary>What the API warned of.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>What went wrong although the object is there; null when nothing did.</summary>
    internal string? Problem { get; init; }
}

/// <summary>How a step ended.</summary>
public enum RecoveryOutcome
{
    Created,
    Replaced,

    /// <summary>Somebody else created it meanwhile, and it stays as it is.</summary>
    Existed,
    Refused,

    /// <summary>It got what an interrupted recovery had not written yet.</summary>
    Finished,
}
