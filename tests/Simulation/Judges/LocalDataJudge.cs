using Daytwo.Embedded.Store;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Judges;

/// <summary>Sees that Daytwo ends no pod with local data without consent.</summary>
internal sealed class LocalDataJudge
{
    /// <summary>A decision may rest on a consent that was taken back a moment ago.</summary>
    private static readonly TimeSpan ToLearn = TimeSpan.FromSeconds(45);

    private readonly World _world;
    private readonly Person _person;

    /// <summary>When a consent last ended, by collection.</summary>
    private readonly Dictionary<string, TimeSpan> _consentedUntil = [];

    public LocalDataJudge(World world, Person person)
    {
        (_world, _person) = (world, person);
        world.Changed += Follow;
        world.Safety.EndingPod += Check;
    }

    private static bool Consents(JsonNode? stored) => stored.Is("spec.drain.deleteLocalData") || stored.Is("spec.deleteLocalData");

    private void Follow(Change change)
    {
        if (Consents(change.Previous?.Value) || Consents(change.Object.Value))
        {
            _consentedUntil[change.Collection] = _world.Scheduler.Now;
        }
    }

    /// <param name="by">Null when a pool terminates the machine.</param>
    private void Check(Process? by, string name)
    {
        var machine = _world.Computers.FirstOrDefault(one => one.Pods.Any(pod => pod.Name == name && pod.App == Installation.Cache));
        var isDeleted = _world.Cluster?.Find("pods", "default", name)?.Value.IsDeleted() != false;
        if (machine is { IsOn: true, IsReclaimed: false } && !isDeleted && !HasConsent(by, machine))
        {
            _world.Fail("local data is deleted without consent", $"{by?.ToString() ?? "the pool"} ends {name} on {machine}");
        }
    }

    private bool HasConsent(Process? by, Computer machine)
    {
        if (_person.Typing.Find(command => command.Process == by).Line is { } line)
        {
            return line.Contains("--delete-emptydir-data", StringComparison.Ordinal) || line.Contains("--is-off", StringComparison.Ordinal);
        }

        var hasPool = _world.Cluster?.Find("nodepools.daytwo.dev", null, Installation.Pool) is not null;
        var ofPool = machine.Instance is not null && (IsGiven("nodepools.daytwo.dev") || (!hasPool && IsGiven("nodeclaims.daytwo.dev")));
        return ofPool || (by is not null && IsGiven("nodeupgrades.daytwo.dev"));
    }

    private bool IsGiven(string collection) => _world.Cluster?.All(collection).Any(stored => Consents(stored.Value)) == true
        || (_consentedUntil.TryGetValue(collection, out var until) && _world.Scheduler.Now - until < ToLearn);
}
