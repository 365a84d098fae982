using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>The order in which objects are created: what others need comes first, and so does what they would make anew.</summary>
internal sealed class RecoveryOrder
{
    private const string OtherBuiltIn = "(built in)", Custom = "(custom)";

    /// <summary>Leaves room between two ranks for owners that wait for what they own.</summary>
    private const int WavesPerRank = 1000;

    /// <summary>
    /// Quotas and limits come before all that makes pods, and after the objects that they would judge a second time: those may be older
    /// than they are. Webhooks come last, because their servers must run.
    /// </summary>
    private static readonly string[] Ranks =
    [
        "namespaces", "customresourcedefinitions", "priorityclasses", "storageclasses", "persistentvolumes", "serviceaccounts", "secrets",
        "configmaps", "persistentvolumeclaims", "clusterroles", "roles", "networkpolicies", "services", OtherBuiltIn, "pods", "limitranges",
        "resourcequotas", Custom, "controllerrevisions", "replicationcontrollers", "replicasets", "daemonsets", "deployments",
        "statefulsets", "jobs", "cronjobs", "horizontalpodautoscalers", "ingresses", "apiservices", "mutatingwebhookconfigurations",
        "validatingwebhookconfigurations",
    ];

    private readonly ILookup<string, RecoveryStep> _owned;
    private readonly ILookup<(string? Namespace, string Name), RecoveryStep> _data;
    private readonly Dictionary<ObjectKey, RecoveryStep> _due;
    private readonly Dictionary<ObjectKey, int> _waves = [];

    private RecoveryOrder(IReadOnlyList<RecoveryStep> steps)
    {
        _due = steps.Where(step => step.IsDue).ToDictionary(step => step.Key);
        _owned = _due.Values.SelectMany(step => step.Body.Map("metadata").Items("ownerReferences").Select(owner => (owner, step)))
            .ToLookup(pair => pair.owner.Text("uid"), pair => pair.step);
        _data = _due.Values.Where(step => step.Key.HoldsData).ToLookup(step => (step.Key.Namespace, step.Key.Name));
    }

    /// <returns>The steps in their order, each with its wave and with what it needs.</returns>
    public static RecoveryStep[] Sort(IReadOnlyList<RecoveryStep> steps)
    {
        var order = new RecoveryOrder(steps);
        return [.. steps.Select(step => step with { Wave = order.Wave(step), Needs = order.Needs(step) }).OrderBy(step => step.Wave)];
    }

    private static bool HasController(ObjectKey key) => !SavedCluster.IsBuiltIn(key) || key.Group is "apps" or "batch";

    private static int Rank(ObjectKey key)
    {
        var name = SavedCluster.IsBuiltIn(key) ? key.Plural : Custom;
        return Array.IndexOf(Ranks, Ranks.Contains(name) ? name : OtherBuiltIn);
    }

    /// <summary>It gets any address, port or volume that is free, which may be one that another object is about to get back.</summary>
    private static bool TakesWhatIsFree(RecoveryStep step) => step.Key switch
    {
        { Group: "", Plural: "persistentvolumeclaims" } => step.PromisedVolume is null,
        { Group: "", Plural: "services" } => step.Announced.Count > 0,
        _ => false,
    };

    private int Wave(RecoveryStep step)
    {
        if (_waves.TryGetValue(step.Key, out var known))
        {
            return known;
        }

        // Noted first, because owners can form a circle.
        var wave = _waves[step.Key] = (Rank(step.Key) * WavesPerRank) + (TakesWhatIsFree(step) ? 1 : 0);
        if (step.IsDue && HasController(step.Key))
        {
            wave = _waves[step.Key] = _owned[step.FormerUid].Select(owned => Wave(owned) + 1).Append(wave).Max();
        }

        return wave;
    }

    /// <summary>A controller that misses a Secret or a claim makes an empty one, or one with another password.</summary>
    private ObjectKey[] Needs(RecoveryStep step)
    {
        if (step.Action != RecoveryAction.Create)
        {
            return [];
        }

        var needs = new List<ObjectKey>();
        if (step.Key.Namespace is { } ns && _due.GetValueOrDefault(ObjectKey.OfNamespace(ns)) is { Action: RecoveryAction.Create } place)
        {
            needs.Add(place.Key);
        }

        if (HasController(step.Key))
        {
            var referred = NamesIn(step).SelectMany(name => _data[(step.Key.Namespace, name)]);
            var data =
                _owned[step.FormerUid].Concat(referred).Where(other => other.Action == RecoveryAction.Create && other.Key.HoldsData);
            needs.AddRange(data.Select(other => other.Key));
        }

        return [.. needs.Distinct()];
    }

    private IEnumerable<string> NamesIn(RecoveryStep step)
    {
        var spec = step.Body.Map("spec");
        if (!SavedCluster.IsBuiltIn(step.Key))
        {
            return spec.AllTexts();
        }

        return from template in spec.Items("volumeClaimTemplates")
               let prefix = $"{template.Map("metadata").Text("name")}-{step.Key.Name}-"
               from name in _data.Select(data => data.Key.Name)
               where name.StartsWith(prefix, StringComparison.Ordinal) && name[prefix.Length..].All(char.IsAsciiDigit)
               select name;
    }
}
