using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Probing;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Checking;

/// <summary>The machines of a cluster that answer, with what runs on them and what their servers say.</summary>
public sealed record ClusterSurvey(ClusterSpec Spec, ClusterMachines Connections, IReadOnlyList<AdoptedMachine> Machines)
{
    public AdoptedMachine[] Controllers => Among(Spec.Controllers);

    public AdoptedMachine[] Workers => Among(Spec.Workers);

    /// <summary>Those with a member of the cluster's etcd. One on a worker may be an application's.</summary>
    public AdoptedMachine[] Members => [.. Among(ExternalEtcd.ControlPlane(Spec)).Where(machine => machine.Runs("etcd"))];

    public HostSession this[AdoptedMachine machine] => Connections[machine.Spec.Name];

    public static async Task<ClusterSurvey> Read(ClusterSpec spec, ClusterMachines connections, CancellationToken ct)
    {
        var machines = await Task.WhenAll(connections.Answering(spec.Machines).Select(async machine =>
        {
            var session = connections[machine.Name];
            return new AdoptedMachine(machine, connections.Facts[machine.Name], await session.Ask(Verbs.Describe, Nothing.Value, ct))
            {
                Answers = await session.Ask(CheckVerbs.ProbeMachine, Nothing.Value, ct),
            };
        }));
        return new ClusterSurvey(spec, connections, machines);
    }

    /// <summary>The certificates of a CA, as the control plane knows them; null when the cluster has none of that kind.</summary>
    public string? CertificatesOf(Authority authority) => Controllers.Concat(Members)
        .Select(machine => machine.Answers.Authorities.GetValueOrDefault(authority))
        .FirstOrDefault(certificates => certificates is not null);

    /// <summary>What the releases of the apiservers rule out.</summary>
    public Blocker[] OfRelease(Func<string?, string?> objection) =>
    [
        .. Controllers.Select(machine => objection(machine["kube-apiserver"]?.Version)).OfType<string>().Distinct()
            .Select(problem => new Blocker(problem)),
    ];

    /// <summary>Asks machines at the same time. A check that fails is an obstacle, too.</summary>
    public static async Task<Blocker[]> Ask(IEnumerable<AdoptedMachine> machines, Func<AdoptedMachine, Task<string[]>> check)
    {
        var found = await Task.WhenAll(machines.Select(async machine =>
        {
            try
            {
                return (await check(machine)).Select(message => Blocker.On(machine.Spec.Name, message));
            }
            catch (HostException e)
            {
                return [e.Blocker];
            }
        }));
        return [.. found.SelectMany(obstacles => obstacles)];
    }

    /// <summary>The answers of all machines by their names, after trying whom each member of etcd lets in.</summary>
    public async Task<Dictionary<string, MachineAnswers>> AnswersWithEtcd(CancellationToken ct)
    {
        var answers = Machines.ToDictionary(machine => machine.Spec.Name, machine => machine.Answers);
        foreach (var member in Members)
        {
            var endpoints = new EtcdEndpoints(member);
            if ((endpoints.Remote ?? endpoints.Secure.FirstOrDefault()) is not { } address)
            {
                continue;
            }

            var probe = new EtcdProbe(EtcdEndpoints.Text(address), CertificatesOf(Authority.Etcd));
            // A kubelet next to the member is behind no firewall.
            var node = member.Runs("kubelet") || address.IsLoopback ? member : Workers.FirstOrDefault(member);
            answers[member.Spec.Name] = member.Answers with
            {
                EtcdAnswersAnyone = (await this[member].Ask(CheckVerbs.ProbeEtcd, probe, ct)).LetsIn(),
                EtcdAnswersKubelets = (await this[node].Ask(CheckVerbs.ProbeEtcdAsKubelet, probe, ct)).LetsIn(),
            };
        }

        return answers;
    }

    private AdoptedMachine[] Among(IEnumerable<MachineSpec> named) =>
        [.. Machines.IntersectBy(named.Select(machine => machine.Name), machine => machine.Spec.Name)];
}
