namespace Daytwo.AgentApi.Restoring;

/// <summary>How a control plane machine is prepared for any restore.</summary>
/// <param name="Obstacles">A sentence for each, with the remedy.</param>
/// <param name="Warnings">What may be an obstacle, and could not be checked.</param>
/// <param name="KubernetesVersion">Of its kube-apiserver, such as <c>1.36.3</c>; empty when that does not say.</param>
/// <param name="EtcdPrefix">Below it, kube-apiserver keeps its objects in etcd.</param>
public sealed record RestoreReadiness(string[] Obstacles, string[] Warnings, string KubernetesVersion, string EtcdPrefix, bool HasApi);

/// <summary>How the data of a snapshot fits a control plane machine.</summary>
/// <param name="TooLarge">Why etcd cannot hold it, with the remedy; null when it can.</param>
public sealed record DataFit(MissingKey[] Missing, string? TooLarge)
{
    /// <summary>The keys without which the API does not work.</summary>
    public string[] Essential() => [.. Missing.Where(key => key.Kind != StoredKind.Optional).Select(key => key.Name).Distinct()];

    /// <returns>Why kube-apiserver cannot read it; null when it can.</returns>
    public string? Unreadable()
    {
        if (Essential() is not { Length: > 0 } keys)
        {
            return null;
        }

        var what = Missing.Any(key => key.Kind == StoredKind.Secret) ? "Secrets" : "objects";
        return $"kube-apiserver cannot read the {what} of the snapshot, and would never become ready: "
            + $"they need {string.Join(" and ", keys)}, which neither its --encryption-provider-config nor the retired keys have"
            + ForResources();
    }

    /// <summary>Everything that makes a restore fail, a sentence each.</summary>
    public IEnumerable<string> Problems() => new[] { Unreadable(), TooLarge }.OfType<string>();

    /// <summary>The configuration may have the key, but only for other resources.</summary>
    private string ForResources()
    {
        const int Examples = 5;
        string[] names = [.. Missing.Where(key => key.Resource is not null).Select(key => $"{key.Resource}").Distinct()];
        if (names is [] or ["secrets"])
        {
            return "";
        }

        return $" for {string.Join(", ", names.Take(Examples))}" + (names.Length > Examples ? $" and {names.Length - Examples} more" : "");
    }
}

/// <summary>What kube-apiserver lacks to read a kind of objects.</summary>
/// <param name="Name">Such as "the key key1 (aesgcm)".</param>
public sealed record MissingKey(StoredKind Kind, string Name, StoredResource? Resource);
