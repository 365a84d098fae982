using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>
/// Tells a machine of the control plane that someone else set up, and that has no agent, how etcd is reached there and which units run
/// what. It must know before anything of it stops.
/// </summary>
internal static class Introduction
{
    /// <exception cref="BootstrapException">The machine does not say how its etcd is reached.</exception>
    public static async Task Run(ClusterSpec spec, HostSession machine, HostFacts facts, CancellationToken ct)
    {
        if (!spec.Adopted || facts.Profile is not null)
        {
            return;
        }

        var profile = AdoptedHost.Profile(spec.Name, machine.Host, facts.MachineId, await machine.Ask(Verbs.Describe, Nothing.Value, ct));
        var lacksApi = spec.Controllers.Any(controller => controller.Name == machine.Host)
            && profile.Components.All(component => component.Program != "kube-apiserver");
        if (lacksApi || (profile.Etcd is null && ExternalEtcd.IsListed(spec, machine.Host)))
        {
            throw new BootstrapException(
                $"{machine.Host} does not say how its etcd is reached, because the units of etcd or kube-apiserver are missing or disabled: "
                + "'systemctl enable' them, then repeat the command. Nothing was stopped");
        }

        var state = new HostState(machine.Host) { Files = [new WantedFile(HostProfile.Path, profile.ToJson())] };
        await machine.Ask(Verbs.Apply, new ApplyOrder(state, []), ct);
    }
}
