using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.AgentApi;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>One run of <c>kubeadm upgrade</c>. It has a unit of its own, so that it reaches its end even if the agent does not.</summary>
internal sealed class KubeadmRun(Machine machine, Version release)
{
    private const string Unit = "daytwo-kubeadm.service";
    private const string Folder = MachineFiles.Own + "kubeadm";
    private const string Log = Folder + "/upgrade.log";

    /// <summary>kubeadm waits five minutes for each of four pods, and as long again for a rollback.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(45);

    private static readonly string[] KubeletFiles = [KubeadmInstall.KubeletConfiguration, KubeadmInstall.KubeletFlags];

    /// <summary>kubeadm also upgrades add-ons and kubelet's configuration, which no program shows.</summary>
    public bool HasSucceeded => machine.Files.Exists(Mark);

    private string Mark => $"{Folder}/upgraded-to-v{release}";

    /// <summary>Waits for a run that an earlier agent has begun.</summary>
    public async Task Await(CancellationToken ct)
    {
        var poll = new Poll(machine.Time, TimeSpan.FromSeconds(1), Limit);
        if (!await poll.Until(async () => !(await machine.Services.Read([Unit], ct))[Unit].Active, ct))
        {
            throw new HostException($"kubeadm still runs after {Limit.TotalMinutes:0} min; see {Log}");
        }
    }

    /// <param name="isFirst">Whether this is the first control plane machine that gets the release.</param>
    /// <exception cref="HostException">kubeadm has failed. It rolls back the pod that it was at.</exception>
    public async Task Run(bool isFirst, CancellationToken ct)
    {
        machine.Files.DeleteFolder(Folder);
        machine.Files.CreatePrivateFolder(Folder);
        foreach (var path in KubeletFiles.Where(machine.Files.Exists))
        {
            machine.Files.Write(CopyOf(path), machine.Files.Read(path)!, MachineFiles.Private);
        }

        string[] step = isFirst ? ["apply", $"v{release}", "--yes"] : ["node"];
        string[] patches = new KubeadmPatches(machine.Files).Exist ? ["--patches=" + KubeadmPatches.Folder] : [];
        string[] words = [KubeadmInstall.Program, "upgrade", .. step, .. patches, "--ignore-preflight-errors=" + string.Join(',', PassedChecks())];
        await machine.Services.RunDetached(
            Unit, ["sh", "-c", "\"$@\" && touch \"$0\"", machine.Files.Locate(Mark), .. words], machine.Files.Locate(Log), ct);
        await Await(ct);
        if (!HasSucceeded)
        {
            throw new HostException($"'kubeadm upgrade {step[0]}' has failed. The end of {Log}:\n{LogExcerpt.Of(machine.Files.Read(Log) ?? "")}");
        }
    }

    /// <summary>For a kubelet that gets its old release back. kubeadm then has to run again.</summary>
    public async Task PutBackKubeletFiles(CancellationToken ct)
    {
        if (!HasSucceeded)
        {
            return;
        }

        var saved = KubeletFiles.Where(path => machine.Files.Exists(CopyOf(path)));
        await machine.Files.Replace(saved.ToDictionary(path => path, path => machine.Files.Read(CopyOf(path))!), ct);
        machine.Files.Delete(Mark);
    }

    private static string CopyOf(string path) => $"{Folder}/{Path.GetFileName(path)}";

    private IEnumerable<string> PassedChecks()
    {
        // That Job gets 15 seconds to find a Node and an image. Daytwo has judged the cluster's health itself.
        yield return "CreateJob";

        // kubeadm refuses cgroup v1 unless it is told that its owner has allowed it.
        var isV1 = !machine.Files.Exists("/sys/fs/cgroup/cgroup.controllers");
        if (isV1 && ClusterProcesses.ServiceOf("kubelet", machine.Files) is { } kubelet
            && KubeletManifests.Setting("failCgroupV1", kubelet, machine.Files) == "false")
        {
            yield return "SystemVerification";
        }
    }
}
