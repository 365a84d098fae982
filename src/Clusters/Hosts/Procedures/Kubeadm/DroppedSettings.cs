using Daytwo.Hosts.Description;
using Daytwo.Hosts.Pods;

namespace Daytwo.Hosts.Kubeadm;

/// <summary>Finds what is in a manifest, and not in kubeadm's configuration. An upgrade writes manifests anew.</summary>
internal static class DroppedSettings
{
    private const string Edit = "'kubectl -n kube-system edit configmap kubeadm-config'";

    /// <summary>They say how a member has once joined. etcd ignores them when it has data.</summary>
    private static readonly string[] OfFirstStart = ["initial-cluster", "initial-cluster-state", "initial-cluster-token"];

    /// <param name="next">What kubeadm would write for the same program.</param>
    public static IEnumerable<KubeadmFinding> Of(PodManifest present, PodManifest next)
    {
        var (program, section) = (present.Program, SectionOf(present.Program));
        var kept = ProgramFlags.Each(next.Words[1..]).ToLookup(flag => flag.Name, flag => flag.Value);
        var shown = ProgramFlags.Parse(present.Words[1..]);
        var lost = ProgramFlags.Each(present.Words[1..])
            .Where(flag => !OfFirstStart.Contains(flag.Name) && !kept[flag.Name].Contains(flag.Value));
        foreach (var name in lost.Select(flag => flag.Name).Distinct())
        {
            var fate = kept.Contains(name) ? "give it another value" : "drop it";
            yield return new KubeadmFinding(
                $"Dropped/{program}/{name}",
                $"{present.Path} has --{name}, and kubeadm would {fate}. With {Edit}, add "
                + $"'{{name: {name}, value: \"{shown[name]}\"}}' to {section}.extraArgs");
        }

        foreach (var (inPod, onHost) in present.Mounts.Where(mount => next.HostPathOf(mount.InPod) != mount.OnHost))
        {
            var remedy = section == SectionOf("etcd")
                ? $"If that is its data, set {section}.dataDir to {onHost} with {Edit}, and mount it under the same path"
                : $"With {Edit}, add '{{name: NAME, hostPath: {onHost}, mountPath: {inPod}}}' to {section}.extraVolumes";
            yield return new KubeadmFinding(
                $"Dropped/{program}/volume{inPod}", $"{present.Path} mounts {onHost} at {inPod}, and kubeadm would not. {remedy}");
        }

        // kubeadm takes the settings of a proxy from its own environment, which is not that of its owner's shell here.
        foreach (var name in present.Variables.Keys.Where(name => next.Variables.GetValueOrDefault(name) != present.Variables[name]))
        {
            yield return new KubeadmFinding(
                $"Dropped/{program}/{name}", $"{present.Path} sets the variable {name}, and kubeadm would not. With {Edit}, add it to {section}.extraEnvs");
        }
    }

    private static string SectionOf(string program) => program switch
    {
        "kube-apiserver" => "apiServer",
        "kube-controller-manager" => "controllerManager",
        "kube-scheduler" => "scheduler",
        _ => "etcd.local",
    };
}
