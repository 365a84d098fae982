using System.Text.Json.Nodes;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Helm;

/// <summary>Compares the saved records of releases with those that the cluster has. Helm takes the highest number for current.</summary>
internal sealed class HelmHistory(RecoveryRequest request, LiveState live)
{
    private readonly ILookup<HelmRelease?, SavedObject> _saved = request.Objects.ToLookup(saved => HelmRelease.OfRecord(saved.Key));
    private readonly ILookup<HelmRelease?, ObjectKey> _live = live.Contents.Keys.ToLookup(HelmRelease.OfRecord);

    /// <summary>Whether a saved record would land among those of a later installation, which stay.</summary>
    public bool WouldMix(ObjectKey key) =>
        request is { Overwrite: false, Into: null } && HelmRelease.OfRecord(key) is { } release && !live.Objects.ContainsKey(key)
        && _live[release].Any(record => _saved[release].Any(saved => IsOfLaterInstallation(record, saved)) && !IsSaved(record));

    /// <returns>What to do when Helm will not take a recovered record for the current one; null when it will.</returns>
    public string? FollowUp(SavedObject saved)
    {
        if (HelmRelease.OfRecord(saved.Key) is not { } release || saved.Json.Label("status") != "deployed")
        {
            return null;
        }

        var number = HelmRelease.NumberOf(saved.Key);
        var reset = _saved[release].Where(record => record.Json.Label("status") != "deployed").Select(record => record.Key);
        var deployed = _live[release].Where(record => live.Contents[record].Label("status") == "deployed").Except(reset);
        var current = deployed.Select(HelmRelease.NumberOf).DefaultIfEmpty().Max();
        return current > number
            ? $"Helm takes the later revision {current} for the current one, and would upgrade from its values: "
                + $"run 'helm rollback {release.Name} {number} -n {release.Namespace}'"
            : null;
    }

    private static string Created(JsonObject? json) => json.Map("metadata").Text("creationTimestamp");

    /// <summary>It has the name of a saved record, or a lower number although it is newer and is still in use.</summary>
    private bool IsOfLaterInstallation(ObjectKey record, SavedObject saved) => record == saved.Key
        || (HelmRelease.NumberOf(record) < HelmRelease.NumberOf(saved.Key) && live.Contents[record].Label("status") != "superseded"
            && string.CompareOrdinal(Created(live.Contents[record]), Created(saved.Json)) > 0);

    private bool IsSaved(ObjectKey record) => _saved[HelmRelease.OfRecord(record)].Any(saved => saved.Key == record
        && (live.Objects[record].Uid == saved.Json.Map("metadata").Text("uid")
            || JsonNode.DeepEquals(live.Contents[record]["data"], saved.Json?["data"])));
}
