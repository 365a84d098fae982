namespace Daytwo.Kubernetes.Kinds;

/// <summary>Keeps pods away that do not tolerate it.</summary>
public sealed record Taint
{
    /// <summary>The key that a toleration must match.</summary>
    public string? Key { get; init; }

    /// <summary>The value that a toleration must match.</summary>
    public string? Value { get; init; }

    /// <summary><c>NoSchedule</c>, <c>PreferNoSchedule</c> or <c>NoExecute</c>.</summary>
    public string? Effect { get; init; }
}
