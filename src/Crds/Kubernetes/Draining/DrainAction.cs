namespace Daytwo.Kubernetes.Draining;

/// <summary>What a drain does with a pod.</summary>
public enum DrainAction
{
    /// <summary>Asks it to leave, as soon as its budget allows.</summary>
    Evict,

    /// <summary>Waits until it ends by itself.</summary>
    Wait,

    /// <summary>Lets it stay, as pods of DaemonSets do.</summary>
    Stay,
}
