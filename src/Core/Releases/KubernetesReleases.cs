namespace Daytwo.Releases;

/// <summary>What needs which release of Kubernetes. Each job asks here, and so does <c>daytwo cluster check</c>.</summary>
/// <remarks>Each method takes a release such as <c>v1.30.3</c>, and returns null if that will do or is unknown.</remarks>
public static class KubernetesReleases
{
    /// <summary>The first that serves Daytwo's admission policies.</summary>
    public static Version Oldest { get; } = new(1, 30);

    /// <summary>The first whose <c>/version</c> says what it emulates.</summary>
    private static readonly Version FirstOnTrial = new(1, 33);

    /// <summary>Before, that mode of kube-proxy is alpha and off.</summary>
    private static readonly Version FirstWithNftables = new(1, 31);

    public static string? ObjectionToInstall(string? running) => Minor(running) is { } minor && minor < Oldest
        ? $"the cluster runs Kubernetes v{minor}, and the operator and its agents need v{Oldest} or later: upgrade it by hand that far"
        : null;

    /// <param name="running">The release before the trial, which is of the next minor release.</param>
    public static string? ObjectionToTrial(string? running) => Minor(running) is { } minor && minor.Minor + 1 < FirstOnTrial.Minor
        ? $"the cluster runs Kubernetes v{minor}, and only v{FirstOnTrial} and later can be on trial: upgrade to "
            + $"v{FirstOnTrial.Major}.{FirstOnTrial.Minor - 1} without spec.trial, and take a backup before"
        : null;

    public static string? ObjectionToNftables(string? running) => Minor(running) is { } minor && minor < FirstWithNftables
        ? $"new workers would run kube-proxy v{minor} in the mode nftables, which needs v{FirstWithNftables}"
        : null;

    private static Version? Minor(string? release) =>
        Version.TryParse(release?.TrimStart('v').Split('-', '+')[0], out var number) && number.Major == 1 ? new(1, number.Minor) : null;
}
