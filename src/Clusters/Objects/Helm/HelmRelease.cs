using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Helm;

/// <summary>A release of Helm, as the names, labels and annotations of objects tell of it.</summary>
/// <remarks>
/// Helm keeps a record of each revision in a Secret or a ConfigMap. Its content is never read: any tenant can write one, and list
/// anything in it.
/// </remarks>
public sealed partial record HelmRelease(string Namespace, string Name)
{
    public const string NameAnnotation = "meta.helm.sh/release-name", NamespaceAnnotation = "meta.helm.sh/release-namespace";

    /// <summary>The word for releases, unless a cluster has a resource of that name.</summary>
    public const string Word = "release";

    /// <summary>The word for releases in any cluster.</summary>
    public const string FullWord = "release.helm.sh";

    public static bool IsWord(string word) => word.ToLowerInvariant() is Word or "releases" or FullWord or "releases.helm.sh";

    /// <summary>The release whose record an object is, or that its annotations name; null for none.</summary>
    public static HelmRelease? Of(SavedObject saved)
    {
        if (OfRecord(saved.Key) is { } recorded)
        {
            return recorded;
        }

        var (ns, name) = (saved.Json.Annotation(NamespaceAnnotation), saved.Json.Annotation(NameAnnotation));
        return ns.Length > 0 && name.Length > 0 ? new HelmRelease(ns, name) : null;
    }

    /// <returns>Null when the object is no record.</returns>
    public static HelmRelease? OfRecord(ObjectKey key) =>
        key is { Group: "", Plural: "secrets" or "configmaps", Namespace: { } ns } && RecordName().Match(key.Name) is { Success: true } name
            ? new HelmRelease(ns, name.Groups[1].Value)
            : null;

    /// <summary>The revision that a record is of.</summary>
    public static long NumberOf(ObjectKey record) =>
        long.TryParse(record.Name.AsSpan(record.Name.LastIndexOf('v') + 1), CultureInfo.InvariantCulture, out var number) ? number : 0;

    /// <summary>Helm notes this in the newest record before it runs a hook or deletes anything.</summary>
    public static bool IsUninstalling(JsonObject? record) => record.Label("status") == "uninstalling";

    /// <summary>Only an uninstall that keeps the history leaves such a record.</summary>
    public static bool IsUninstalled(JsonObject? record) => record.Label("status") == "uninstalled";

    /// <summary>Whether an object is a record that an uninstall has reached.</summary>
    public static bool HasEnded(ObjectKey key, JsonObject? json) =>
        (IsUninstalling(json) || IsUninstalled(json)) && OfRecord(key) is not null;

    /// <summary>When Helm says that it last changed a record; null when it does not say.</summary>
    public static DateTimeOffset? ModifiedAt(JsonObject? record) =>
        uint.TryParse(record.Label("modifiedAt"), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;

    /// <returns>Why a hook must not be created again; null for other hooks and objects.</returns>
    public static string? WhyHookIsOver(JsonObject json)
    {
        var events = Words(json.Annotation("helm.sh/hook"));
        // After 'helm template | kubectl apply' a hook is an object like any other.
        if (events.Length == 0 || !FieldManagers.Names(json).Any(manager => manager.Contains("helm", StringComparison.OrdinalIgnoreCase)))
        {
            return null;
        }

        var ofUninstall = events.Count(name => name is "pre-delete" or "post-delete");
        var runs = json.Kind() is ("batch", "Job") or ("", "Pod");
        if (ofUninstall > 0 && (runs || ofUninstall == events.Length))
        {
            return "a hook of 'helm uninstall'";
        }

        var isRemoved = Words(json.Annotation("helm.sh/hook-delete-policy")).Contains("hook-succeeded");
        return isRemoved ? "a hook that Helm deletes once it has run" : null;
    }

    private static string[] Words(string list) => list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    [GeneratedRegex(@"^sh\.helm\.release\.v1\.(.+)\.v[0-9]+$")]
    private static partial Regex RecordName();
}
