namespace Daytwo.Packages;

/// <summary>How much both sides do.</summary>
internal static class Workload
{
    /// <summary>How often all pods are read.</summary>
    public const int Rounds = 5;

    public const int PageSize = 500;
    public const int Requests = 1000;

    // Daytwo's programs do not scale HTTP/2 windows, so the package gets the window that our client has.
    public const int ApiWindow = 512 << 10;

    public const string Namespace = "default";

    /// <summary>The name that <c>twin fill</c> gives to a pod.</summary>
    public static string PodName(int number) => $"pod-{number:D6}";
}
