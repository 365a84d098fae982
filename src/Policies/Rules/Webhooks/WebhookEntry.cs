using System.Collections.Frozen;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Rules.Webhooks;

/// <summary>
/// One entry of a webhook configuration, called by its own path. One serves all rules of its phase and failure policy; there are further
/// lanes only for rules that ask what one entry cannot give (<see cref="EntryPlan"/>).
/// </summary>
/// <param name="Phase">Whether it changes or judges.</param>
/// <param name="FailurePolicy">What the apiserver does when nobody answers.</param>
/// <param name="Lane">0, and more only where needed.</param>
public readonly record struct WebhookEntry(AdmissionPhase Phase, WebhookFailurePolicy FailurePolicy, int Lane = 0)
{
    /// <summary>The end of every entry's name.</summary>
    public const string Domain = ".webhooks.daytwo.dev";

    private const int MostLanes = 64;
    private const int MembersLength = 12;
    private const string ByMembers = "/for/";

    private static readonly FrozenDictionary<string, WebhookEntry> ByPath = Enum.GetValues<AdmissionPhase>()
        .SelectMany(phase => Enum.GetValues<WebhookFailurePolicy>(), (phase, policy) => (phase, policy))
        .SelectMany(both => Enumerable.Range(0, MostLanes), (both, lane) => new WebhookEntry(both.phase, both.policy, lane))
        .ToFrozenDictionary(entry => entry.Path, StringComparer.Ordinal);

    /// <summary>What the apiserver calls it in refusals and metrics, such as validate-ignore.webhooks.daytwo.dev.</summary>
    public string Name => $"{Words('-')}{Domain}";

    /// <summary>Where the apiserver posts reviews, such as <c>/validate/ignore</c>.</summary>
    public string Path => Members is null ? $"/{Words('/')}" : $"/{(this with { Lane = 0 }).Words('/')}{ByMembers}{Members}";

    /// <summary>Stands for the rules of the entry, and takes the place of the lane in its path; null where the lane does.</summary>
    public string? Members { get; init; }

    /// <summary>The entry that a path names; null for none.</summary>
    public static WebhookEntry? OfPath(string path)
    {
        if (ByPath.TryGetValue(path, out var entry))
        {
            return entry;
        }

        return path.Split(ByMembers) is [var first, { Length: MembersLength } members] && ByPath.TryGetValue(first, out entry)
            ? entry with { Members = members }
            : null;
    }

    /// <summary>The entry that has a name; null for none.</summary>
    public static WebhookEntry? OfName(string name)
    {
        if (!name.EndsWith(Domain, StringComparison.Ordinal))
        {
            return null;
        }

        var words = name[..^Domain.Length].Split('-');
        if (words is [var phase, var policy, var number] && int.TryParse(number, CultureInfo.InvariantCulture, out var lane))
        {
            return OfPath($"/{phase}/{policy}") is { } first ? first with { Lane = lane } : null;
        }

        return OfPath($"/{string.Join('/', words)}");
    }

    /// <param name="rules">By name.</param>
    public static string MembersOf(IEnumerable<AdmissionRule> rules)
    {
        var names = string.Join('\n', rules.Select(rule => rule.Metadata.Name));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(names)))[..MembersLength];
    }

    private string Words(char separator)
    {
        var words =
            $"{(Phase == AdmissionPhase.Validate ? "validate" : "mutate")}{separator}{(FailurePolicy == WebhookFailurePolicy.Fail ? "fail" : "ignore")}";
        return Lane == 0 ? words : string.Create(CultureInfo.InvariantCulture, $"{words}{separator}{Lane}");
    }
}

/// <summary>What the apiserver asks a webhook for: first changes, then a judgement of the final object.</summary>
public enum AdmissionPhase
{
    Mutate,
    Validate,
}

/// <summary>The kinds of webhook configurations.</summary>
public static class ConfigurationType
{
    private const string Group = "admissionregistration.k8s.io";

    private static readonly ResourceType Validating = new(
        Group, "v1", "validatingwebhookconfigurations", "ValidatingWebhookConfiguration", Namespaced: false);
    private static readonly ResourceType Mutating = new(
        Group, "v1", "mutatingwebhookconfigurations", "MutatingWebhookConfiguration", Namespaced: false);

    public static ResourceType Of(AdmissionPhase phase) => phase == AdmissionPhase.Validate ? Validating : Mutating;
}
