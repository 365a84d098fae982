using Daytwo.Kubernetes.Draining;

namespace Daytwo.Operator.Draining;

/// <summary>How NodeUpgrades and NodePools speak of pods whose emptyDir data keeps them on their machine.</summary>
public static class LocalData
{
    /// <summary>Of conditions and events.</summary>
    public const string Reason = "LocalData";

    public const string Consent = "set spec.drain.deleteLocalData to true";

    public static string Objection(string pods) => DrainedPods.LocalDataObjection(pods, Consent);
}
