using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Kubeadm;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>Finds whether etcd would still find its data with the manifest that kubeadm writes.</summary>
/// <remarks>
/// A flag names a folder of the container, and a mount leads from there to the machine. Only the two together say where the data is, and
/// etcd starts empty when one of them changes alone. So they are judged by the folder of the machine, and get one remedy.
/// </remarks>
internal sealed class MovedEtcdData(PodManifest present, PodManifest next)
{
    private const string DataFlag = "data-dir", LogFlag = "wal-dir";

    /// <summary>The flags that are judged here. One whose folder is not on the machine is compared as it is written.</summary>
    public string[] Flags { get; } =
        [.. new[] { DataFlag, LogFlag }.Where(flag => present.Program == ComponentPrograms.Etcd && Folder(present, flag) is not null)];

    /// <summary>Whether a mount of the present manifest serves these flags and no other.</summary>
    public bool Covers(string inPod)
    {
        var users = ProgramFlags.Each(present.Words[1..]).Where(flag => MountOf(flag.Value) == inPod).ToArray();
        return users.Length > 0 && users.All(flag => Flags.Contains(flag.Name));
    }

    public IEnumerable<KubeadmFinding> Findings()
    {
        foreach (var flag in Flags)
        {
            var (folder, wanted) = (Folder(present, flag)!, Folder(next, flag));
            if (folder != wanted)
            {
                var remedy = flag == DataFlag ? DataRemedy(folder) : LogRemedy(folder);
                yield return new KubeadmFinding(
                    $"Moved/etcd/{flag}",
                    $"{present.Path} has etcd's --{flag} in {folder} on this machine. kubeadm would use {wanted ?? "another folder"}, "
                    + $"and etcd would start without its data. Leave the manifest as it is. {remedy}");
            }
        }
    }

    /// <summary>The ConfigMap is for all machines, so a folder that only one of them has needs a patch.</summary>
    private static string DataRemedy(string folder) =>
        $"With {DroppedSettings.Edit}, set etcd.local.dataDir to {folder}, and take {DataFlag} out of etcd.local.extraArgs and of patches: "
        + $"kubeadm then changes --{DataFlag} and the mount together. If other control plane machines use another folder, "
        + $"leave dataDir, and write '{{\"spec\": {{\"volumes\": [{Volume("etcd-data", folder)}]}}}}' "
        + $"into {KubeadmPatches.Folder}/etcd-data+strategic.json here instead";

    /// <summary>kubeadm has no field for this folder, and mounts none for it.</summary>
    private static string LogRemedy(string folder)
    {
        string[] steps =
        [
            Add("containers/0/command", $"\"--{LogFlag}={folder}\""),
            Add("containers/0/volumeMounts", $"{{\"name\": \"etcd-wal\", \"mountPath\": \"{folder}\"}}"),
            Add("volumes", Volume("etcd-wal", folder)),
        ];
        return $"Write '[{string.Join(", ", steps)}]' into {KubeadmPatches.Folder}/etcd-wal+json.json: it sets flag and mount";

        static string Add(string list, string value) => $"{{\"op\": \"add\", \"path\": \"/spec/{list}/-\", \"value\": {value}}}";
    }

    private static string Volume(string name, string folder) => $"{{\"name\": \"{name}\", \"hostPath\": {{\"path\": \"{folder}\"}}}}";

    /// <returns>The folder of the machine; null without the flag, or when its folder is inside the container.</returns>
    private static string? Folder(PodManifest manifest, string name)
    {
        var values = ProgramFlags.Each(manifest.Words[1..]).Where(flag => flag.Name == name).Select(flag => flag.Value);
        return values.LastOrDefault() is { } path ? manifest.HostPathOf(path.TrimEnd('/')) : null;
    }

    private string? MountOf(string path) =>
        present.Mounts.Select(mount => mount.InPod).FirstOrDefault(inPod => (path + "/").StartsWith(inPod + "/", StringComparison.Ordinal));
}
