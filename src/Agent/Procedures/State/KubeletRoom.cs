using System.Globalization;
using Daytwo.AgentApi.State;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Agent.Procedures.State;

/// <summary>Finds flags with which a kubelet would offer less than its pods have. It ends those pods when it starts.</summary>
/// <param name="edit">Of kubelet's unit.</param>
/// <param name="configured">Reads a field of kubelet's configuration file, which counts where there is no flag.</param>
internal sealed class KubeletRoom(HostChange edit, Func<string, string?> configured)
{
    private const int DefaultPods = 110;
    private const string DefaultEvictions = "memory.available<100Mi,nodefs.available<10%";
    private const string Remedy = "Kubelet would end some of them: choose another value, or drain the Node first";

    /// <returns>Null when the pods keep their room.</returns>
    public string? Objection(NodeLoad load)
    {
        var requests = load.Running.SelectMany(pod => PodRequests.Of(pod.Spec)).ToLookup(one => one.Key, one => one.Value);
        var (most, pods) = (MostPods(edit.After, load), load.Running.Count());
        if (most < MostPods(edit.Before, load) && most < pods)
        {
            return $"with its --max-pods and --pods-per-core, kubelet takes {most} pods, and its Node has {pods}. {Remedy}";
        }

        foreach (var resource in load.Allocatable.Keys.Intersect(["cpu", "memory", "ephemeral-storage"]))
        {
            var more = Reserved(edit.After, resource, load) - Reserved(edit.Before, resource, load);
            var (left, needed) = (ResourceQuantity.ToDouble(load.Allocatable[resource]) - more, requests[resource].Sum());
            if (more > 0 && Math.Round(needed - left, 3) > 0)
            {
                return $"with its reservations and --eviction-hard, kubelet leaves {Amount(resource, Math.Max(0, left))} "
                    + $"of {resource} to pods, and those of its Node request {Amount(resource, needed)}. {Remedy}";
            }
        }

        return null;
    }

    private static string Amount(string resource, double amount) =>
        resource == "cpu" ? $"{amount * 1000:0}m" : $"{amount / (1 << 20):0}Mi";

    private static double Capacity(NodeLoad load, string resource) =>
        ResourceQuantity.ToDouble(load.Capacity.GetValueOrDefault(resource) ?? "");

    /// <summary>From a list such as <c>cpu=1,memory=1Gi</c>; null when it has no such entry.</summary>
    private static string? Listed(string list, string lead) => list.Split(',', StringSplitOptions.TrimEntries)
        .LastOrDefault(entry => entry.StartsWith(lead, StringComparison.Ordinal))?[lead.Length..];

    private static int? Number(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Of a list such as <c>0-2,5</c>.</summary>
    private static int CountCpus(string list) => list.Split(',').Select(range => range.Split('-'))
        .Sum(ends => Number(ends[^1]) - Number(ends[0]) + 1 ?? 0);

    private string? Setting(string? unit, string flag, string field) =>
        FixedSettings.Value(unit, flag) is { Length: > 0 } given ? given : configured(field);

    private int MostPods(string? unit, NodeLoad load)
    {
        var most = Number(Setting(unit, "max-pods", "maxPods")) ?? DefaultPods;
        var byCores = (Number(Setting(unit, "pods-per-core", "podsPerCore")) ?? 0) * (int)Capacity(load, "cpu");
        return byCores > 0 ? Math.Min(most, byCores) : most;
    }

    private double Reserved(string? unit, string resource, NodeLoad load)
    {
        // It takes the place of both reservations.
        if (resource == "cpu" && Setting(unit, "reserved-cpus", "reservedSystemCPUs") is { Length: > 0 } cpus)
        {
            return CountCpus(cpus);
        }

        return Of("system") + Of("kube") + ForEvictions(unit, resource, load);

        double Of(string whom) => ResourceQuantity.ToDouble(
            (FixedSettings.Value(unit, whom + "-reserved") is { Length: > 0 } list
                ? Listed(list, resource + "=")
                : configured($"{whom}Reserved.{resource}")) ?? "");
    }

    private static double ForEvictions(string? unit, string resource, NodeLoad load)
    {
        var list = FixedSettings.Value(unit, "eviction-hard") is { Length: > 0 } given ? given : DefaultEvictions;
        var threshold = Listed(list, resource == "ephemeral-storage" ? "nodefs.available<" : $"{resource}.available<") ?? "";
        return threshold.EndsWith('%')
            ? Capacity(load, resource) * ResourceQuantity.ToDouble(threshold[..^1]) / 100
            : ResourceQuantity.ToDouble(threshold);
    }
}
