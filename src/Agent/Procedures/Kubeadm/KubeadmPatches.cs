using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>
/// What one machine has beyond the cluster's configuration. kubeadm does not remember the folder, so it must be the usual one.
/// </summary>
internal sealed class KubeadmPatches(MachineFiles files)
{
    public const string Folder = "/etc/kubernetes/patches";

    public bool Exist => Matching("*").Length > 0;

    /// <summary>The text of all patches for kubelet's configuration.</summary>
    public string OfKubelet => string.Join('\n', Matching("kubeletconfiguration*").Select(File.ReadAllText));

    private string[] Matching(string pattern) => files.HasFolder(Folder) ? Directory.GetFiles(files.Locate(Folder), pattern) : [];
}
