using System.Text.RegularExpressions;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Tests.Support.Sweeping;

/// <summary>Names requests so that they have the same names in every run, such as <c>GET /api/v1/nodes/w1</c>.</summary>
/// <param name="stableWords">Other words of paths are generated names, and become <c>*</c>. Null keeps all.</param>
internal sealed partial class RequestNames(IReadOnlySet<string>? stableWords)
{
    /// <summary>The other parameters say where a list or a watch continues, and for how long.</summary>
    private static readonly string[] NamingParameters = ["watch", "fieldSelector", "labelSelector", "dryRun"];

    /// <summary>Learns from two runs which names are generated.</summary>
    public static RequestNames Of(IEnumerable<string> first, IEnumerable<string> second) =>
        new(Words(first).Intersect(Words(second)).ToHashSet());

    public string Of(ApiRequest request)
    {
        var parts = request.Path.Split('?', 2);
        var query = parts.Skip(1).SelectMany(all => all.Split('&')).Where(pair => NamingParameters.Contains(pair.Split('=')[0]));
        return Stable($"{request.Method} {parts[0]}?{Uri.UnescapeDataString(string.Join('&', query))}".TrimEnd('?'));
    }

    public string Stable(string name) => Word().Replace(name, word => stableWords?.Contains(word.Value) == false ? "*" : word.Value);

    private static IEnumerable<string> Words(IEnumerable<string> names) =>
        names.SelectMany(name => Word().Matches(name)).Select(word => word.Value);

    [GeneratedRegex("[^ /?&=,]+")]
    private static partial Regex Word();
}
