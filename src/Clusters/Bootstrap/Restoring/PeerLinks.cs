using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Restoring;
using Daytwo.Blockers;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Whether the members of etcd reach each other. One that is cut off may go unnoticed, until a restore waits for it.</summary>
internal static class PeerLinks
{
    /// <param name="members">By machine.</param>
    /// <param name="contact">Lets a machine try an address. Each machine is asked one thing at a time.</param>
    /// <returns>One for each machine that does not reach another.</returns>
    public static async Task<IEnumerable<Blocker>> Problems(
        IReadOnlyDictionary<string, RestorableMember> members, Func<string, string, Task<PeerContact>> contact)
    {
        return (await Task.WhenAll(members.Keys.Select(From))).SelectMany(problems => problems);

        async Task<List<Blocker>> From(string machine)
        {
            var problems = new List<Blocker>();
            foreach (var (name, other) in members.Where(member => member.Key != machine))
            {
                if (await Fault(machine, other) is { } fault)
                {
                    problems.Add(
                        Blocker.On(machine, $"cannot reach the etcd of {name} at {other.Peers} ({fault})", "check routes and firewalls"));
                }
            }

            return problems;
        }

        async Task<string?> Fault(string machine, RestorableMember other)
        {
            string? fault = null;
            foreach (var address in other.Peers.Split(','))
            {
                var found = await contact(machine, address);
                // Nothing listens for a member that does not run.
                if (found.Fault is null || (found.IsRefused && other.Live is null))
                {
                    return null;
                }

                fault = found.Fault;
            }

            return fault;
        }
    }
}
