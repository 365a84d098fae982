using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Kubeadm;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>Finds what is in a manifest, and not in kubeadm's configuration. An upgrade writes manifests anew.</summary>
/// <param name="apiVersion">That of the ClusterConfiguration, which decides how a remedy is written.</param>
internal sealed class DroppedSettings(string apiVersion)
{
    public const string Edit = "'kubectl -n kube-system edit configmap kubeadm-config'";
    private const string Patch = $"a patch in {KubeadmPatches.Folder}";

    /// <summary>They say how a member has once joined. etcd ignores them when it has data.</summary>
    private static readonly string[] OfFirstStart = ["initial-cluster", "initial-cluster-state", "initial-cluster-token"];

    /// <summary>Up to v1.30, extraArgs is a map, and there is no extraEnvs.</summary>
    private bool IsOldFormat => apiVersion.EndsWith("/v1beta3", StringComparison.Ordinal);

    /// <param name="next">What kubeadm would write for the same program; null when it has written nothing.</param>
    public IEnumerable<KubeadmFinding> Of(PodManifest present, PodManifest? next)
    {
        if (next is null)
        {
            var unknown = $"a dry run of kubeadm wrote no manifest for {present.Program}, so it is unknown what an upgrade would drop from "
                + $"{present.Path}. Compare the two yourself with 'kubeadm upgrade diff'";
            return [new KubeadmFinding($"Uncompared/{present.Program}", unknown)];
        }

        var data = new MovedEtcdData(present, next);
        var dropped = Flags(present, next).Where(lost => !data.Flags.Contains(lost.Name))
            .Concat(Volumes(present, next, data)).Concat(Variables(present, next)).Concat(OtherParts(present, next))
            .Select(lost => new KubeadmFinding($"Dropped/{present.Program}/{lost.Name}", $"{present.Path} {lost.Text}"));
        return data.Findings().Concat(dropped);
    }

    private static IEnumerable<(string Name, string Text)> Volumes(PodManifest present, PodManifest next, MovedEtcdData data)
    {
        var section = SectionOf(present);
        var lost = present.Mounts.Where(mount => next.HostPathOf(mount.InPod) != mount.OnHost && !data.Covers(mount.InPod));
        foreach (var (inPod, onHost) in lost)
        {
            var remedy = present.Program == "etcd"
                ? $"{section} has no extraVolumes, so put the volume and its mount into {Patch}"
                : $"With {Edit}, add '{{name: NAME, hostPath: {onHost}, mountPath: {inPod}}}' to {section}.extraVolumes";
            yield return ($"volume{inPod}", $"mounts {onHost} at {inPod}, and kubeadm would not. {remedy}");
        }
    }

    private static IEnumerable<(string Name, string Text)> OtherParts(PodManifest present, PodManifest next) =>
        present.OtherParts.Except(next.OtherParts)
            .Select(part => (part, $"has {part.Replace('/', ' ')}, and kubeadm would drop it. Put it into {Patch}"));

    private static string SectionOf(PodManifest manifest) => manifest.Program switch
    {
        "kube-apiserver" => "apiServer",
        "kube-controller-manager" => "controllerManager",
        "kube-scheduler" => "scheduler",
        _ => "etcd.local",
    };

    private IEnumerable<(string Name, string Text)> Flags(PodManifest present, PodManifest next)
    {
        var kept = ProgramFlags.Each(next.Words[1..]).ToLookup(flag => flag.Name, flag => flag.Value);
        var given = ProgramFlags.Each(present.Words[1..]).Where(flag => !OfFirstStart.Contains(flag.Name))
            .GroupBy(flag => flag.Name, flag => flag.Value);
        foreach (var flag in given.Where(flag => flag.Except(kept[flag.Key]).Any()))
        {
            var fate = kept.Contains(flag.Key) ? "give it another value" : "drop it";
            yield return (flag.Key, $"has --{flag.Key}, and kubeadm would {fate}. {FlagRemedy(flag.Key, [.. flag], SectionOf(present))}");
        }
    }

    private string FlagRemedy(string name, string[] values, string section)
    {
        if (IsOldFormat && values.Length > 1)
        {
            return $"extraArgs cannot repeat a flag, so put it into {Patch}";
        }

        var entries = values.Select(value => ProgramFlags.Shown(name, value))
            .Select(value => IsOldFormat ? $"'{name}: \"{value}\"'" : $"'{{name: {name}, value: \"{value}\"}}'");
        return $"With {Edit}, add {string.Join(" and ", entries)} to {section}.extraArgs. A value that differs between machines needs {Patch}";
    }

    /// <summary>kubeadm takes the settings of a proxy from its own environment, which is not that of its owner's shell here.</summary>
    private IEnumerable<(string Name, string Text)> Variables(PodManifest present, PodManifest next)
    {
        var remedy = IsOldFormat ? $"Put it into {Patch}" : $"With {Edit}, add it to {SectionOf(present)}.extraEnvs";
        return present.Variables.Where(variable => next.Variables.GetValueOrDefault(variable.Key) != variable.Value)
            .Select(variable => (variable.Key, $"sets the variable {variable.Key}, and kubeadm would not. {remedy}"));
    }
}
