using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Authorities;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Kubeadm;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Services;
using Daytwo.Agent.Procedures.Trials;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Procedures.Checking;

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
