using Daytwo.Embedded.Store;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Judges;

/// <summary>Sees that Daytwo ends no pod with local data without consent.</summary>
internal sealed class LocalDataJudge
{
    private readonly World _world;
    private readonly Person _person;

    public LocalDataJudge(World world, Person person)
    {
        (_world, _person) = (world, person);
        world.Safety.EndingPod += (by, name, _) => Check(by, name, isDrain: true);
        world.Safety.Terminated += (by, machine) => machine.Pods.ForEach(pod => Check(by, pod.Name, isDrain: false));
    }

    private static bool Consents(StoredObject stored) =>
        stored.Value.Is("spec.drain.deleteLocalData") || stored.Value.Is("spec.deleteLocalData");

    private void Check(Process by, string name, bool isDrain)
    {
        var machine = _world.Computers.FirstOrDefault(one => one.Pods.Any(pod => pod.Name == name && pod.App == Installation.Cache));
        var isDeleted = _world.Cluster?.Find("pods", "default", name)?.Value.IsDeleted() == true;
        if (machine is { IsOn: true, IsReclaimed: false } && !isDeleted)
        {
            _world.Check(Rule.LocalDataNeedsConsent, !HasConsent(by, machine, isDrain), $"{by} ends {name} on {machine}");
        }
    }

    private bool HasConsent(Process by, Computer machine, bool isDrain)
    {
        if (_person.Typing.Find(command => command.Process == by).Line is { } line)
        {
            return line.Contains("--delete-emptydir-data", StringComparison.Ordinal) || line.Contains("--is-off", StringComparison.Ordinal);
        }

        return _world.ViewsOf(by).Any(view =>
        {
            // A claim remembers the consent of a pool that is gone.
            var owners = view(Collections.Pools) is [_, ..] pools
                ? pools
                : view(Collections.Claims).Where(claim => claim.Name == machine.Name);
            return (machine.Instance is not null && owners.Any(Consents)) || (isDrain && view(Collections.Upgrades).Any(Consents));
        });
    }
}
