using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>Gives the control plane or the kubelet of this machine another release, by the steps in kubeadm's documentation.</summary>
/// <remarks>
/// Guarantees: packages and images are on the machine before anything stops. Interrupted anywhere, the same order goes on. Success is what
/// the programs show afterwards.
/// </remarks>
internal sealed class KubeadmUpgrade(Machine machine, Version release, Action<string> progress)
{
    private readonly KubeadmChecks _checks = new(machine);
    private readonly KubeadmRun _run = new(machine, release);
    private readonly ServiceHealth _health = new(machine);

    private ServiceProcess[] Pods =>
    [
        .. ComponentPrograms.OfControlPlane.Select(program => ClusterProcesses.ServiceOf(program, machine.Files))
            .OfType<ServiceProcess>().Where(service => service.Image is not null),
    ];

    /// <param name="program">kubelet; any other stands for the whole control plane.</param>
    /// <exception cref="HostException">It was refused, or has failed.</exception>
    public async Task Run(string program, CancellationToken ct)
    {
        if (KubeadmInstall.Objection(program, machine.Files) is { } objection)
        {
            throw new HostException($"{program} keeps its version: {objection}");
        }

        await _run.Await(ct);
        var archive = await _checks.OpenArchive(release, ct);
        archive.RequireOneStep();
        if (machine.Packages!.HasOpenJournal())
        {
            await machine.Packages.ConfigurePending(ct);
        }

        await archive.Download(KubeadmInstall.Installed(machine.Files).Keys, ct);
        await (program == "kubelet" ? UpgradeKubelet(archive, ct) : UpgradeControlPlane(archive, ct));
        await archive.Keep(ct);
        await machine.Packages.DeleteDownloads(ct);
    }

    private async Task UpgradeControlPlane(KubernetesArchive archive, CancellationToken ct)
    {
        string[] pods = [.. Pods.Select(pod => pod.Unit)];
        if (!_run.HasSucceeded || Outdated() is not null)
        {
            await RunKubeadm(archive, ct);
        }

        await RequireHealthy(pods, "after the upgrade", ct);
        if (Outdated() is { } outdated)
        {
            throw new HostException($"kubeadm has ended, and {outdated.Name} still has the image {outdated.Image}");
        }

        if (machine.HasNetwork && (await ServedVersion.Read(machine.Files, ct))?.GitVersion is { } served
            && ProgramVersion.Parse(served) != $"{release}")
        {
            throw new HostException($"kubeadm has ended, and kube-apiserver still answers as {served}");
        }
    }

    private async Task UpgradeKubelet(KubernetesArchive archive, CancellationToken ct)
    {
        var kubelet = machine.Components[ProfileFile.UnitOf("kubelet", machine.Files)];
        var before = KubeadmChecks.Parse("v" + await kubelet.ReadRelease(ct));

        // A kubelet that goes back, or to another release than its control plane, must not take the pods along.
        if (!_run.HasSucceeded && Outdated() is null)
        {
            await (before <= release ? RunKubeadm(archive, ct) : archive.Install([KubeadmInstall.Name], ct));
        }

        progress($"start kubelet v{release}");
        if (await InstallKubelet(archive, kubelet, ct) is not { } fault)
        {
            return;
        }

        await _run.PutBackKubeletFiles(ct);
        var outcome = await InstallKubelet(before == release ? archive : await _checks.OpenArchive(before, ct), kubelet, ct);
        throw new HostException(outcome is null
            ? $"{kubelet.Name} has v{before} back, because it did not work with v{release}: {fault}"
            : $"{kubelet.Name} does not work with v{release} ({fault}), and could not get back to a working release: {outcome}");
    }

    /// <returns>What does not work; null when kubelet does.</returns>
    private async Task<string?> InstallKubelet(KubernetesArchive archive, IComponent kubelet, CancellationToken ct)
    {
        try
        {
            await archive.Install([.. KubeadmInstall.Installed(machine.Files).Keys.Except([KubeadmInstall.Name])], ct);
        }
        catch (HostException e)
        {
            return e.Message;
        }

        await machine.Services.ReadUnits(ct);
        return await _health.TryCycle(kubelet.Name, ct);
    }

    private async Task RunKubeadm(KubernetesArchive archive, CancellationToken ct)
    {
        string[] pods = [.. Pods.Select(pod => pod.Unit)];
        await RequireHealthy(pods, "before the upgrade, so nothing was changed", ct);
        await new RestartChecks(machine).RequireStarts(pods, ct);
        var configuration = await KubeadmConfiguration.Read(machine, ct);
        progress($"install kubeadm v{release}");
        await archive.Install([KubeadmInstall.Name], ct);

        // Only the new kubeadm knows which etcd it wants.
        await _checks.PullImages(configuration, release, ct);
        foreach (var pod in pods)
        {
            await _health.CheckStop(pod, ct);
        }

        progress("run kubeadm upgrade");
        await _run.Run(isFirst: pods.Length > 0 && configuration.Release != $"v{release}", ct);
    }

    /// <returns>A pod of Kubernetes with another release; null when there is none.</returns>
    private ServiceProcess? Outdated() =>
        Pods.FirstOrDefault(pod => pod.Name != ComponentPrograms.Etcd && ProgramVersion.OfImage(pod.Image!) != $"{release}");

    private async Task RequireHealthy(string[] pods, string moment, CancellationToken ct)
    {
        foreach (var pod in pods)
        {
            if (await _health.Await(pod, ct) is { } fault)
            {
                throw new HostException($"{pod} does not work {moment}: {fault}; '{ComponentCommands.Of(pod).Log}' shows more");
            }
        }
    }
}
