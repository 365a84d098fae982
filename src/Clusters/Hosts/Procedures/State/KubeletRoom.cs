using System.Globalization;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Hosts.State;

/// <summary>Finds flags with which a kubelet would offer less than its pods have. It ends those pods when it starts.</summary>
/// <param name="edit">Of kubelet's unit.</param>
/// <param name="configured">Reads a field of kubelet's configuration file, which counts where there is no flag.</param>
internal sealed class KubeletRoom(HostChange edit, Func<string, string?> configured)
{
    private const string Remedy = "Kubelet would end some of them: choose another value, or drain the Node first";

    /// <returns>Null when the pods keep their room.</returns>
    public string? Objection(NodeLoad load)
    {
        var requests = load.Running.SelectMany(pod => PodRequests.Of(pod.Spec)).ToLookup(one => one.Key, one => one.Value);
        var (most, pods) = (FixedSettings.Value(edit.After, "max-pods"), load.Running.Count());
        var isChanged = most != FixedSettings.Value(edit.Before, "max-pods");
        if (isChanged && int.TryParse(most, CultureInfo.InvariantCulture, out var room) && room < pods)
        {
            return $"--max-pods of kubelet is {room}, and its Node has {pods} pods. {Remedy}";
        }

        foreach (var resource in load.Allocatable.Keys.Intersect(["cpu", "memory", "ephemeral-storage"]))
        {
            var more = Reserved(edit.After, resource) - Reserved(edit.Before, resource);
            var (left, needed) = (ResourceQuantity.ToDouble(load.Allocatable[resource]) - more, requests[resource].Sum());
            if (more > 0 && Math.Round(needed - left, 3) > 0)
            {
                return $"with its --system-reserved, --kube-reserved and --eviction-hard, kubelet leaves {Amount(resource, Math.Max(0, left))} "
                    + $"of {resource} to pods, and those of its Node request {Amount(resource, needed)}. {Remedy}";
            }
        }

        return null;
    }

    private static string Amount(string resource, double amount) =>
        resource == "cpu" ? $"{amount * 1000:0}m" : $"{amount / (1 << 20):0}Mi";

    /// <summary>From a list such as <c>cpu=1,memory=1Gi</c>. Zero for a percentage, which the checks after the restart judge.</summary>
    private static double Listed(string list, string lead) => list.Split(',', StringSplitOptions.TrimEntries)
        .Where(entry => entry.StartsWith(lead, StringComparison.Ordinal))
        .Sum(entry => ResourceQuantity.ToDouble(entry[lead.Length..]));

    private double Reserved(string? unit, string resource)
    {
        var eviction = FixedSettings.Value(unit, "eviction-hard") is { Length: > 0 } given ? given : "memory.available<100Mi";
        return Of("system") + Of("kube") + Listed(eviction, resource + ".available<");

        double Of(string whom) => FixedSettings.Value(unit, whom + "-reserved") is { Length: > 0 } list
            ? Listed(list, resource + "=")
            : ResourceQuantity.ToDouble(configured($"{whom}Reserved.{resource}") ?? "");
    }
}
