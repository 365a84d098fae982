using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Procedures.Packages;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Removal;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Procedures.Removal;

/// <summary>Takes off a machine what Daytwo put there, and what the cluster left. Files of others stay.</summary>
/// <remarks>Guarantee: the profile goes last, so that an interrupted removal can be repeated.</remarks>
internal sealed class HostRemover(Machine machine, ProgramStore programs)
{
    /// <summary>What the programs of a cluster write.</summary>
    private static readonly string[] Data =
    [
        "/var/lib/etcd", "/var/lib/kubelet", "/var/lib/containerd", "/var/lib/cni", "/var/log/kubernetes", "/var/log/pods", "/var/log/containers",
    ];

    private static readonly string[] Settings = ["/etc/kubernetes", "/etc/etcd", "/etc/containerd", "/etc/cni"];

    /// <returns>Whether there was anything.</returns>
    /// <exception cref="HostException">The machine is another one; nothing was removed.</exception>
    public async Task<bool> Remove(RemovalOrder order, Action<string> progress, CancellationToken ct)
    {
        var state = order.State;
        AllowList.Check(state);
        if (ProfileFile.Read(machine.Files) is not { } profile)
        {
            return RemoveKeysAlone();
        }

        if (order.Objection(profile) is { } objection)
        {
            throw new HostException(objection);
        }

        foreach (var service in order.Others ? state.Services : [])
        {
            await new ServiceHealth(machine).CheckStop(service.Name, ct);
        }

        var services = state.Services.Reverse().Select(service => service.Name);
        foreach (var service in services.Concat(state.Replaced.Select(part => part.Service)))
        {
            progress($"stop {service}");
            await machine.Services.Disable(service, ct);
        }

        if (state.Programs.Any(program => program.Name == "containerd"))
        {
            progress("remove pods");
            await machine.Containers.RemoveAll(ct);
        }

        progress("remove files");
        if (!profile.Adopted && state.Programs.Any(program => program.Name == "etcd"))
        {
            await EtcdFolders.DeleteData(machine, ct);
        }

        RemoveOwn(state);
        new UpdateTimer(machine).Resume();
        machine.Files.DeleteFolder(Apt.Folder);
        if (!profile.Adopted)
        {
            RemoveCluster();
        }

        await machine.Services.ReadUnits(ct);
        // A restore test that a power cut interrupted has left a copy of all data.
        await Sandbox.Clear(machine, ct);
        DeleteOwnFolder();
        return true;
    }

    /// <summary>A control plane machine gets the cluster's keys before its profile, and may have got nothing more.</summary>
    private bool RemoveKeysAlone()
    {
        if (!new InstalledKeys(machine.Files).Delete())
        {
            return false;
        }

        DeleteOwnFolder();
        return true;
    }

    /// <summary>It stays if the owner has mounted a disk on it, as where <c>/var</c> has noexec, or in it for the sandbox.</summary>
    private void DeleteOwnFolder()
    {
        var isMountPoint = MountTable.Of(machine.Files, MachineFiles.Own) == MountTable.RealPath(machine.Files, MachineFiles.Own);
        if (isMountPoint || MountTable.Below(machine.Files, MachineFiles.Own) is not [])
        {
            machine.Files.DeleteContent(MachineFiles.Own);
        }
        else
        {
            machine.Files.DeleteFolder(MachineFiles.Own);
        }
    }

    private void RemoveOwn(HostState state)
    {
        var replaced = state.Replaced.Select(part => part.Program).OfType<string>();
        foreach (var program in state.Programs.Select(program => program.Name).Concat(replaced))
        {
            programs.Uninstall(program);
        }

        foreach (var path in state.Files.Select(file => file.Path)
            .Concat(state.Certificates.Select(certificate => certificate.Path))
            .Concat(state.Replaced.SelectMany(part => part.Files))
            .Where(path => path != HostProfile.Path))
        {
            machine.Files.Delete(path);
        }
    }

    /// <summary>The keys and data of a cluster that Daytwo built.</summary>
    private void RemoveCluster()
    {
        var trials = new TrialFiles(machine.Files);
        if (trials.Read() is { } trial)
        {
            trials.Write(trial with { Programs = [] });
        }

        foreach (var path in ClusterKeys.AllPaths.Append(KeyPaths.SigningCertificate))
        {
            machine.Files.Delete(path);
        }

        foreach (var folder in Data)
        {
            machine.Files.DeleteContent(folder);
        }

        foreach (var folder in Settings)
        {
            machine.Files.DeleteEmptyFolders(folder);
        }
    }
}
