namespace Daytwo.Bootstrap.Objects;

/// <summary>Whether nodes may pull an image.</summary>
internal static class PullPolicy
{
    /// <summary>
    /// Nobody serves a registry of this name. Anyone who did could give nodes any program, so they only run what was imported on them.
    /// </summary>
    private const string Own = "daytwo.dev/";

    /// <returns>The <c>imagePullPolicy</c> of containers that run the image.</returns>
    public static string Of(string image) => image.StartsWith(Own, StringComparison.Ordinal) ? "Never" : "IfNotPresent";
}
