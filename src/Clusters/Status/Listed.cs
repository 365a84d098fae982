using Daytwo.Kubernetes.Results;

namespace Daytwo.Status;

/// <summary>The objects of one kind, as far as the user may read them.</summary>
/// <param name="Refusal">Why the API shows none; null when it does.</param>
public sealed record Listed<T>(IReadOnlyList<T> Items, ApiError? Refusal = null)
{
    public static Listed<T> Nothing { get; } = new([]);

    /// <summary>Whether the API has answered at all.</summary>
    public bool IsRead { get; init; } = true;

    /// <summary>Whether the cluster has the kind; clusters need not have all.</summary>
    public bool IsInstalled => Refusal is not { Kind: ApiErrorKind.NotFound };

    /// <summary>The API's answer to somebody who lacks a right; null when it is not about rights.</summary>
    public string? Missing => IsInstalled ? Refusal?.Message : null;
}
