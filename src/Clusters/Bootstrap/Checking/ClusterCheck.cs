using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Checking;

/// <summary>Finds which jobs would work on a cluster, by running the checks with which each begins.</summary>
/// <remarks>Guarantee: nothing changes, and no machine is locked. It needs neither agents nor a login to the API.</remarks>
/// <param name="ofOperator">What the operator's plan for a job would find.</param>
public sealed class ClusterCheck(ClusterSurvey survey, Func<string, IReadOnlyList<Blocker>> ofOperator, TimeProvider time)
{
    private static readonly string[] OnEtcd = [Jobs.Backup, Jobs.Restore, Jobs.Defragmentation, Jobs.EtcdCa];

    private readonly Dictionary<string, HostDescription> _found =
        survey.Machines.ToDictionary(machine => machine.Spec.Name, machine => machine.Description);

    public async Task<IReadOnlyList<JobVerdict>> Run(IReadOnlyList<string> jobs, CancellationToken ct)
    {
        var found = new Dictionary<string, Blocker[]>();
        foreach (var job in jobs.Union(jobs.SelectMany(JobVerdicts.Prerequisites)).Where(IsNeeded))
        {
            found[job] = await Obstacles(job, ct);
        }

        Blocker[] silent =
        [
            .. survey.Connections.Off.Select(worker => Blocker.That(
                worker.Name, $"does not answer, so it was not checked ({worker.Failure})", "start it, or take it out of the spec")),
        ];
        return [.. jobs.Select(job => IsNeeded(job) ? JobVerdicts.Of(job, found, silent) : new JobVerdict(job, false, Needed: false, []))];
    }

    private bool IsNeeded(string job) => job switch
    {
        _ when !survey.Controllers.Any(machine => machine.Runs("kube-apiserver")) => true,
        Jobs.EtcdCa => survey.CertificatesOf(Authority.Etcd) is not null,
        Jobs.FrontProxyCa => survey.CertificatesOf(Authority.FrontProxy) is not null,
        _ => true,
    };

    private async Task<Blocker[]> Obstacles(string job, CancellationToken ct)
    {
        // The checks of a machine look at the services that it has, and would find no fault with none.
        if (survey.Controllers.Where(machine => !machine.Runs("kube-apiserver")).ToArray() is [_, ..] unknown)
        {
            const string Lack = "is listed under 'controllers', and has neither an enabled unit nor a static pod for kube-apiserver: "
                + "bring that back, or correct the spec";
            return [.. unknown.Select(one => Blocker.That(one.Spec.Name, one.LacksKubelet ? AdoptedMachine.KubeletIsDisabled : Lack))];
        }

        if (OnEtcd.Contains(job) && survey.Members.Length == 0)
        {
            return [new Blocker("no machine of the spec runs etcd as a service", "name those that do in 'daytwo cluster adopt --ssh'")];
        }

        var machines = OnEtcd.Contains(job) || job == Jobs.Drill ? survey.Controllers.Union(survey.Members) : survey.Machines;
        return
        [
            .. await ClusterSurvey.Ask(machines, machine => survey[machine].Ask(CheckVerbs.CheckJob, job, ct)),
            .. await BetweenMachines(job, ct),
            .. ofOperator(job),
        ];
    }

    private async Task<Blocker[]> BetweenMachines(string job, CancellationToken ct) => job switch
    {
        Jobs.Agents => await new AgentTrial(survey).Obstacles(ct),
        Jobs.Backup => [.. await new BackupTrial(survey).Obstacles(ct), .. await new AgentTrial(survey).OfOperator(ct)],
        Jobs.Webhooks => [.. await new WebhookTrial(survey).Obstacles(ct), .. await new AgentTrial(survey).OfOperator(ct)],
        Jobs.Trial => survey.OfRelease(KubernetesReleases.ObjectionToTrial),
        Jobs.Restore => await BetweenMembers(ct),
        Jobs.Renewal or Jobs.ClusterCa => OfEach(name => SigningChecks.OfRenewal(survey.Spec, name, _found)),
        Jobs.Rescue => OfEach(name => SigningChecks.OfRescue(survey.Spec, name, _found, time.GetUtcNow())),
        _ => [],
    };

    private async Task<Blocker[]> BetweenMembers(CancellationToken ct)
    {
        var sessions = survey.Controllers.Union(survey.Members).ToDictionary(one => one.Spec.Name, one => survey[one]);
        return [.. await RestorePreflight.Between(sessions, ct)];
    }

    private Blocker[] OfEach(Func<string, IReadOnlyList<string>> check) =>
        [.. _found.Keys.SelectMany(check, (name, message) => Blocker.On(name, message))];
}
