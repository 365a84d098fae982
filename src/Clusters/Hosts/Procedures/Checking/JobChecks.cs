using Daytwo.Hosts.Authorities;
using Daytwo.Hosts.KeyRotation;
using Daytwo.Hosts.Kubeadm;
using Daytwo.Hosts.Members;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Renewal;
using Daytwo.Hosts.Restoring;
using Daytwo.Hosts.Services;
using Daytwo.Hosts.State;
using Daytwo.Hosts.Trials;

namespace Daytwo.Hosts.Checking;

/// <summary>Runs the checks with which a job begins on this machine, without the job. Rules belong to the jobs, not here.</summary>
internal sealed class JobChecks(Machine machine)
{
    /// <param name="job">One of <see cref="Jobs"/>.</param>
    /// <returns>A sentence with cause and remedy for each obstacle; none also where the machine has no part in the job.</returns>
    public Task<IReadOnlyList<string>> Obstacles(string job, CancellationToken ct) => job switch
    {
        _ when JobSupport.Objection(job, machine.Files) is { } unbuilt => Task.FromResult<IReadOnlyList<string>>([unbuilt]),
        Jobs.Upgrade => new KubeadmChecks(machine).OfAnyRelease(ct),
        Jobs.Agents => OfAgent(ct),
        Jobs.Drill => new RestoreDrill(machine).Obstacles(ct),
        Jobs.Restore => new RestoreChecks(machine).Obstacles(ct),
        Jobs.Renewal => new RenewalChecks(machine).OfRenewal(ct),
        Jobs.Rescue => new RenewalChecks(machine).OfRescue(ct),
        Jobs.Restart => new RestartChecks(machine).Obstacles(ct),
        Jobs.Trial => Task.FromResult(TrialChecks.UnitObstacles(machine.Files)),
        Jobs.Defragmentation => new MemberDefragmentation(machine).Obstacles(ct),
        Jobs.EncryptionKey => new KeyChecks(machine).Obstacles(SharedKey.Encryption, ct),
        Jobs.ServiceAccountKey => new KeyChecks(machine).Obstacles(SharedKey.ServiceAccounts, ct),
        Jobs.ClusterCa => new AuthorityChecks(machine).Obstacles(Authority.Cluster, ct),
        Jobs.EtcdCa => new AuthorityChecks(machine).Obstacles(Authority.Etcd, ct),
        Jobs.FrontProxyCa => new AuthorityChecks(machine).Obstacles(Authority.FrontProxy, ct),
        _ => Task.FromResult<IReadOnlyList<string>>([]),
    };

    private async Task<IReadOnlyList<string>> OfAgent(CancellationToken ct)
    {
        const string Unit = OwnNames.AgentUnit;
        if ((await machine.Services.Read([Unit], ct))[Unit] is { Enabled: true, Active: false, IsStarting: false })
        {
            return [$"its agent does not run: run 'systemctl restart {Unit}'; 'journalctl --unit={Unit}' shows why it ended"];
        }

        return ProgramPlace.Objection(ProgramPlace.OfAgent(machine.Files), machine.Files) is { } objection ? [objection] : [];
    }
}
