using Daytwo.AgentApi;
using Daytwo.AgentApi.Probing;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;

namespace Daytwo.Bootstrap.Checking;

/// <summary>Logs in to etcd as the operator would, with a certificate like the one in its Secret.</summary>
internal sealed class BackupTrial(ClusterSurvey survey)
{
    public async Task<Blocker[]> Obstacles(CancellationToken ct)
    {
        var members = survey.Members.Where(member => EtcdGaps.BackupObstacle(member) is null).ToArray();
        if (members.Length == 0)
        {
            return [.. survey.Members.Select(member => Blocker.On(member.Spec.Name, EtcdGaps.BackupObstacle(member)!))];
        }

        (string Certificate, string Key) login;
        try
        {
            login = await Signers.First(
                ExternalEtcd.ControlPlane(survey.Spec),
                signer => IssuedClient.ForTrial(survey.Connections[signer.Name], Authority.Etcd, IssuedClient.Operator, ct));
        }
        catch (HostException e)
        {
            const string Otherwise =
                "Or make the Secret etcd-client yourself, as docs/guides/write-etcdbackup.md says; that is not checked here";
            return [e.Blocker with { Problem = e.Blocker.Message, Remedy = Otherwise }];
        }

        // Only members get the key: they have the data anyway.
        var refusals = await ClusterSurvey.Ask(members, member => LogIn(member, login.Certificate, login.Key, ct));
        // One member is enough for a snapshot.
        var open = members.ExceptBy(refusals.Select(refusal => refusal.Subject), member => member.Spec.Name).ToArray();
        return open.Length == 0 ? refusals : await ClusterSurvey.Ask(survey.Workers, worker => ReachAny(worker, open, ct));
    }

    private static string AddressOf(AdoptedMachine member) => EtcdEndpoints.Text(new EtcdEndpoints(member).Remote!);

    private async Task<string[]> LogIn(AdoptedMachine member, string certificate, string key, CancellationToken ct)
    {
        var address = AddressOf(member);
        var probe = new EtcdProbe(address, survey.CertificatesOf(Authority.Etcd), certificate, key);
        var answer = await survey[member].Ask(CheckVerbs.ProbeEtcd, probe, ct);
        return answer.Access switch
        {
            Access.Denied =>
            [
                $"etcd refuses the operator's certificate ({answer.Detail}): where etcd has users, add {IssuedClient.Operator} with the role "
                + "root; where it has --client-cert-allowed-hostname, make the Secret etcd-client yourself, as docs/guides/write-etcdbackup.md says",
            ],
            Access.Untrusted =>
                [$"the operator would not trust etcd at {address} ({answer.Detail}): sign etcd's --cert-file again for this address"],
            Access.NoAnswer => [$"etcd does not answer at {address} ({answer.Detail}): repair it, or correct --advertise-client-urls"],
            _ => [],
        };
    }

    private async Task<string[]> ReachAny(AdoptedMachine worker, AdoptedMachine[] members, CancellationToken ct)
    {
        foreach (var member in members)
        {
            if ((await survey[worker].Ask(RestoreVerbs.ContactPeer, AddressOf(member), ct)).Fault is null)
            {
                return [];
            }
        }

        var addresses = string.Join(", ", members.Select(AddressOf));
        return [$"an operator on this node would not reach etcd at {addresses}: open the firewall, or keep the operator off this node"];
    }
}
