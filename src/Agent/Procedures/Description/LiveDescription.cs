using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Trials;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Procedures.Description;

/// <summary>Describes this machine, with what its running servers say of themselves.</summary>
internal sealed class LiveDescription(Machine machine)
{
    public async Task<HostDescription> Read(CancellationToken ct)
    {
        var found = await new DescriptionReader(machine).Read(program => ProgramVersion.Of(program, machine.Files, ct), ct);
        found = await new ContainerdFindings(machine).AddTo(found, ct);
        var plugins = new CniPlugins(machine.Files);
        if (plugins.Folder is { } folder && found.Programs.Any(program => program.Name == "containerd"))
        {
            var flags = new Dictionary<string, string> { ["folder"] = folder };
            found = found with { Programs = [.. found.Programs, new FoundProgram(CniPlugins.Name, "", await plugins.Version(ct), flags)] };
        }

        if (found.IsSetUpFor("kubelet") && KubeadmInstall.Describe(machine.Files) is { } kubeadm)
        {
            found = found with { Programs = [.. found.Programs, kubeadm] };
        }

        found = found with
        {
            Certificates = await new ServedCertificates(machine.Files).Compare(found, ct),
            Etcd = await Member(found, ct),
        };
        found = await WithControlPlane(found, ct);
        return found.Programs.FirstOrDefault(program => program.Name == "kube-apiserver") is { } server
            ? await WithClients(found, server.Flags, ct)
            : found;
    }

    /// <summary>After the versions, so that a new binary is never described without its trial.</summary>
    private async Task<HostDescription> WithControlPlane(HostDescription found, CancellationToken ct)
    {
        var (trial, programs) = (new TrialFiles(machine.Files).Read(), new List<FoundProgram>());
        foreach (var program in found.Programs)
        {
            var emulates = trial?.Find(program.Name) is null ? null : await Emulated(program, ct);
            programs.Add(await WithSettings(program with { Emulates = emulates }, ct));
        }

        return found with { Programs = [.. programs], Trial = trial };
    }

    private async Task<FoundProgram> WithSettings(FoundProgram program, CancellationToken ct)
    {
        if (ControlPlaneEdits.ServiceOf(program.Name, machine.Files) is not { } service)
        {
            return program;
        }

        return program with
        {
            Edited = UntriedSettings.First(service, machine.Components, machine.Files),
            Alpha = program.Name != "etcd" && await AlphaSettings.Of(service, machine.Files, ct) is [_, ..] alpha ? alpha : null,
        };
    }

    private async Task<string?> Emulated(FoundProgram program, CancellationToken ct)
    {
        if (program.Name != TrialRecord.ApiServer)
        {
            return program.Flags.GetValueOrDefault(TrialRecord.Flag);
        }

        return machine.HasNetwork ? (await ServedVersion.Read(machine.Files, ct))?.Emulated : null;
    }

    private async Task<HostDescription> WithClients(HostDescription found, IReadOnlyDictionary<string, string> flags, CancellationToken ct)
    {
        var log = await AuditLog.Read(machine.Files.Locate(flags.GetValueOrDefault("audit-log-path") ?? "-"), machine.Time.GetUtcNow(), ct);
        var deprecated = await DeprecationMetrics.Read(machine.Files, HealthAddress.Of("kube-apiserver", flags, machine.Files.Read), ct);
        return found with
        {
            Clients = log.Clients,
            DeprecatedApis = deprecated?.Select(api => api with { Callers = log.Callers.GetValueOrDefault(api.Name) ?? [] }).ToArray(),
        };
    }

    private async Task<MemberFacts?> Member(HostDescription found, CancellationToken ct)
    {
        if (!found.Programs.Any(program => program.Name == "etcd")
            || (MemberAccess.Of(machine.Files).Certificate is { Length: > 0 } certificate && !machine.Files.Exists(certificate)))
        {
            return null;
        }

        try
        {
            var facts = await LocalMember.Use(machine.Files, machine.Time, member => member.Describe(ct));
            var flags = found.Programs.First(program => program.Name == "etcd").Flags;
            return facts with { FreeDiskBytes = MemberSpace.FreeBytes(machine.Files, flags) };
        }
        catch (HostException e)
        {
            return new MemberFacts("", "", 0, e.Message);
        }
    }
}
