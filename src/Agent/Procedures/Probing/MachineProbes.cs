using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi.Probing;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Procedures.Probing;

/// <summary>Asks the servers of this machine, and tries its logins on others. No key leaves the machine.</summary>
internal sealed class MachineProbes(Machine machine)
{
    public async Task<MachineAnswers> Ask(CancellationToken ct)
    {
        var programs = (await DescriptionReader.Files(machine, ct)).Programs.ToDictionary(program => program.Name);
        var answers = new MachineAnswers
        {
            Authorities = Authorities(),
            Routes = [.. KernelRoutes.Read(machine.Files.Read(KernelRoutes.Path) ?? "").Select(route => route.Range.ToString())],
        };
        if (programs.TryGetValue("kube-apiserver", out var server))
        {
            answers = answers with { ApiAnswersAnyone = await IsOpen(HealthAddress.Of(server.Name, server.Flags, machine.Files.Read), ct) };
        }

        if (programs.TryGetValue("kubelet", out var kubelet))
        {
            answers = answers with { KubeletAnswersAnyone = await IsOpen(HealthAddress.OfKubeletApi(kubelet.Flags), ct) };
        }

        return programs.ContainsKey("etcd") ? answers with { EtcdFolders = await EtcdFolders(ct) } : answers;
    }

    /// <inheritdoc cref="MachineAnswers.Authorities"/>
    public IReadOnlyDictionary<Authority, string> Authorities()
    {
        var authorities = new AuthorityFiles(machine.Files);
        return Enum.GetValues<Authority>().Where(authorities.Know)
            .ToDictionary(authority => authority, authority => machine.Files.Read(authorities.CertificateOf(authority)) ?? "");
    }

    /// <summary>Whether the certificate with which this machine's kubelet logs in to the API opens etcd, too.</summary>
    public async Task<ProbeAnswer> ReadEtcdAsKubelet(EtcdProbe probe, CancellationToken ct)
    {
        var found = await DescriptionReader.Files(machine, ct);
        var kubeconfig = found.Programs.FirstOrDefault(program => program.Name == "kubelet")?.Flags.GetValueOrDefault("kubeconfig");
        var path = found.Kubeconfigs.FirstOrDefault(one => one.Path == kubeconfig)?.Certificate;
        if (found.Certificates.FirstOrDefault(one => one.Path == path) is not { } certificate
            || (certificate.Key ?? certificate.RotatedKey) is not { } key)
        {
            return ProbeAnswer.NotAsked;
        }

        var login = new CertificatePlace(machine.Files, certificate.Path, key);
        return await machine.Probes.ReadEtcd(probe with { Certificate = login.Certificate, Key = login.Key }, ct);
    }

    private async Task<bool?> IsOpen(Uri? address, CancellationToken ct) =>
        address is null ? null : (await machine.Probes.Get(new HttpProbe(address.ToString()), ct)).LetsIn();

    private async Task<IReadOnlyList<string>> EtcdFolders(CancellationToken ct)
    {
        var access = MemberAccess.Found(machine.Files);
        var probe = new EtcdProbe(access.Address, Read(access.Authority), Read(access.Certificate), Read(access.Key));
        return (await machine.Probes.ReadEtcd(probe with { ListsFolders = true }, ct)).Folders;

        string? Read(string path) => path.Length == 0 ? null : machine.Files.Read(path);
    }
}
