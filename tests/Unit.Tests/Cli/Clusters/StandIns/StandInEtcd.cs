using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Unit.Tests.Cli.Clusters.StandIns;

/// <summary>Answers the orders for which an agent needs its etcd. Changes of members need a quorum, as in the real one.</summary>
/// <param name="runs">Whether the member on a machine runs.</param>
/// <param name="isSetUp">Whether a machine has its files.</param>
internal sealed class StandInEtcd(ClusterSpec spec, Func<string, bool> runs, Func<string, bool> isSetUp)
{
    /// <summary>The members that were added, and have not started.</summary>
    private readonly HashSet<string> _learners = [];

    /// <summary>By the names of their machines, which are also their ids.</summary>
    public SortedSet<string> Members { get; } = [.. spec.Controllers.Select(controller => controller.Name)];

    public List<MemberAlarm> Alarms { get; } = [];

    public List<string> Defragmented { get; } = [];

    /// <summary>On the disk of each member.</summary>
    public long FreeBytes { get; set; } = 10L << 30;

    private bool HasQuorum => Members.Count(runs) > Members.Count / 2;

    /// <returns>Null for other orders.</returns>
    public JsonNode? Answer(string machine, string verb, JsonElement content)
    {
        _learners.RemoveWhere(learner => runs(learner));
        if (verb == "describe-disk")
        {
            var hasData = Members.Contains(machine) && !_learners.Contains(machine) && isSetUp(machine);
            return JsonSerializer.SerializeToNode(new MemberDisk(hasData ? 1 << 20 : 0, FreeBytes), Verbs.DescribeDisk.Answer);
        }

        if (verb is not ("read-member" or "list-members" or "list-started-members" or "add-member" or "promote-member" or "remove-member"
            or "defragment"))
        {
            return null;
        }

        if (!runs(machine) || !Members.Contains(machine))
        {
            throw new HostException("etcd does not answer");
        }

        if (verb == "read-member")
        {
            var facts = new MemberFacts(machine, "Follower", 1 << 20, HasQuorum ? null : "it sees no leader") { LacksLeader = !HasQuorum, Alarms = [.. Alarms] };
            return JsonSerializer.SerializeToNode(facts, Verbs.ReadMember.Answer);
        }

        if (verb == "list-members")
        {
            return new JsonArray([.. spec.Controllers.Where(one => Members.Contains(one.Name)).Select(one => (JsonNode)Peer(one))]);
        }

        if (!HasQuorum)
        {
            throw new HostException("etcdserver: request timed out");
        }

        if (verb == "list-started-members")
        {
            var started = spec.Controllers.Where(one => Members.Contains(one.Name) && !_learners.Contains(one.Name));
            return new JsonArray([.. started.Select(one => (JsonNode)Peer(one))]);
        }

        return Change(verb, content.GetString()!);
    }

    private static string Peer(MachineSpec machine) => $"https://{machine.Address}:2380";

    private JsonNode Change(string verb, string member)
    {
        var name = spec.Controllers.Single(one => one.Name == member || Peer(one) == member).Name;
        switch (verb)
        {
            case "add-member":
                _learners.Add(name);
                return Members.Add(name);
            case "remove-member":
                Alarms.RemoveAll(alarm => alarm.Member == name);
                return Members.Remove(name);
            case "defragment":
                Defragmented.Add(name);
                return new JsonObject();
            default:
                return true;
        }
    }
}
