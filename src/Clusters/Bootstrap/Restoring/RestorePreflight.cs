using System.Net;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup.Manifests;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Finds what would make a restore fail, before anything changes.</summary>
internal static class RestorePreflight
{
    public const string NoMember = "no machine has a member of etcd to restore to: name the machines with etcd under 'etcd' in the spec";

    /// <summary>The cluster without the machines that are gone for good.</summary>
    /// <exception cref="BootstrapException">The spec has no such machine, or no controller is left.</exception>
    public static ClusterSpec Left(ClusterSpec spec, IReadOnlyList<string> without)
    {
        var names = ExternalEtcd.ControlPlane(spec).Select(machine => machine.Name);
        if (without.Except(names).ToArray() is { Length: > 0 } unknown)
        {
            throw new BootstrapException($"--without: the spec has no control plane machine {string.Join(", ", unknown)}; it has {string.Join(", ", names)}");
        }

        return spec.Controllers.Where(machine => !without.Contains(machine.Name)).ToArray() is { Length: > 0 } left
            ? spec with { Controllers = left, Etcd = spec.Etcd?.Where(machine => !without.Contains(machine.Name)).ToArray() }
            : throw new BootstrapException(
                "--without names all control plane machines, so none is left to restore to. " + (spec.Adopted
                    ? "Start new machines, and run 'daytwo restore apply --kit DIR' without --without"
                    : "Set up new machines with 'daytwo cluster apply', then restore a backup"));
    }

    /// <summary>Whether those who are said to be gone for good cannot come back with the data from before.</summary>
    /// <param name="gone">Those that answer all the same, by machine.</param>
    public static IEnumerable<Blocker> Gone(IReadOnlyDictionary<string, RestorableMember> gone) =>
        from machine in gone
        where machine.Value is { DataBytes: > 0, Starts: true }
        select Blocker.That(
            machine.Key,
            "answers, and its etcd still has the cluster's data: it would keep running with that, next to the restored cluster",
            "Leave it out of --without; or, if it must not come back, disable its etcd and kube-apiserver first");

    /// <param name="members">By machine.</param>
    /// <param name="skews">How far each machine's clock is ahead of the administrator's.</param>
    public static IReadOnlyList<Blocker> Of(
        ClusterSpec spec,
        SnapshotManifest snapshot,
        IReadOnlyDictionary<string, RestorableMember> members,
        IReadOnlyDictionary<string, HostFacts> facts,
        IReadOnlyDictionary<string, TimeSpan> skews) =>
    [
        .. ExternalEtcd.ControlPlane(spec).Where(machine => facts.ContainsKey(machine.Name))
            .SelectMany(machine => Preflight.Identity(spec, machine, facts[machine.Name], skews[machine.Name])),
        .. members.SelectMany(member => Of(snapshot, member.Key, member.Value)),
        .. Membership([.. members.Values]),
        .. Versions(members),
        .. Unlisted(members.Values, gone: LostMembers(spec, members, facts).Length),
        .. Strangers(spec, members),
        .. Origin(spec, snapshot, members.Values),
    ];

    /// <summary>The machines that are gone and had a member. A lost controller cannot be asked, so it counts like the others.</summary>
    /// <param name="members">By machine.</param>
    /// <param name="facts">Of the machines that are left.</param>
    public static string[] LostMembers(
        ClusterSpec spec, IReadOnlyDictionary<string, RestorableMember> members, IReadOnlyDictionary<string, HostFacts> facts)
    {
        var gone = ExternalEtcd.ControlPlane(spec).Select(machine => machine.Name).Where(name => !facts.ContainsKey(name));
        var hasMembersOnControllers = spec.Controllers.Any(machine => members.ContainsKey(machine.Name));
        return [.. gone.Where(name => hasMembersOnControllers || ExternalEtcd.IsListed(spec, name))];
    }

    /// <summary>What would stop any restore, and what no machine can see alone.</summary>
    /// <param name="machines">All controllers and machines of etcd, by name.</param>
    public static async Task<IReadOnlyList<Blocker>> Between(IReadOnlyDictionary<string, HostSession> machines, CancellationToken ct)
    {
        var members = new Dictionary<string, RestorableMember>();
        try
        {
            foreach (var (name, machine) in machines)
            {
                if (await ExternalEtcd.HasMember(machine, profile: null, ct))
                {
                    members[name] = await machine.Ask(Verbs.DescribeMember, Nothing.Value, ct);
                }
            }

            if (members.Count == 0)
            {
                return [new Blocker(NoMember)];
            }

            var links = await PeerLinks.Problems(members, (name, peer) => machines[name].Ask(RestoreVerbs.ContactPeer, peer, ct));
            return [.. Membership([.. members.Values]), .. Versions(members), .. Unlisted(members.Values, gone: 0), .. links];
        }
        catch (HostException e)
        {
            return [e.Blocker];
        }
    }

    /// <summary>A member that the restore does not reach would go on serving the data from before.</summary>
    private static IEnumerable<Blocker> Unlisted(IEnumerable<RestorableMember> members, int gone)
    {
        var voters = members.Select(member => member.Voters).ToArray();
        if (voters.Max() > voters.Length + gone)
        {
            yield return new Blocker(
                $"etcd has {voters.Max()} members, and the spec has machines for {voters.Length + gone}",
                "add the others to it, under 'etcd' if they have no kube-apiserver. If they are gone for good, then name them with "
                    + "--without. If the spec has 'etcd', a lost controller that had a member belongs there, too");
        }
    }

    /// <summary>Where etcd has machines of its own, the etcd on a controller may hold something else, such as events.</summary>
    private static IEnumerable<Blocker> Strangers(ClusterSpec spec, IReadOnlyDictionary<string, RestorableMember> members)
    {
        var live = members.Where(member => member.Value.Live is not null).ToLookup(member => ExternalEtcd.IsListed(spec, member.Key));
        var clusters = live[true].Select(member => member.Value.Live!.Cluster).ToArray();
        return
            from member in live[false]
            where clusters.Length > 0 && !clusters.Contains(member.Value.Live!.Cluster) && RestoreDecisions.Begun(members.Values) is null
            select Blocker.On(
                member.Key,
                "its etcd is of another cluster than those under 'etcd' in the spec, and a restore would replace its data, too",
                "If it should, stop that etcd; otherwise move it to another machine");
    }

    private static IEnumerable<Blocker> Of(SnapshotManifest snapshot, string machine, RestorableMember member)
    {
        if (member.Restore is { Phase: RestorePhase.Exchanging, Undo: true })
        {
            yield return Blocker.On(machine, "the undoing of a restore was interrupted; repeat 'daytwo restore undo' first");
        }
        else if (member.Restore is { Phase: RestorePhase.Exchanging } begun && begun.Order.Snapshot != snapshot.Id)
        {
            yield return Blocker.On(
                machine,
                $"the restore of {begun.Order.Snapshot} has begun; continue with that snapshot, or go back with 'daytwo restore undo'");
        }

        if (member.Restore?.Phase is not (RestorePhase.Ready or RestorePhase.Exchanging)
            && MemberSpace.ObjectionToRestore(snapshot.Plain.Size, member.Folder, member.FreeBytes) is { } objection)
        {
            yield return Blocker.That(machine, objection);
        }

        if (RestoreReleases.IsTooOld(member.Version, snapshot))
        {
            yield return Blocker.That(
                machine,
                $"has etcd {member.Version}, which cannot read data written by etcd {snapshot.StorageVersion}",
                "install that release, or choose an older snapshot");
        }
    }

    /// <summary>Members with different ideas of who they are would not become one cluster.</summary>
    private static IEnumerable<Blocker> Membership(IReadOnlyCollection<RestorableMember> members)
    {
        if (members.DistinctBy(member => member.Name).Count() < members.Count
            || members.DistinctBy(member => member.Peers).Count() < members.Count)
        {
            yield return new Blocker(
                "several etcd members have the same name or peer address",
                "start each with its own --name and --initial-advertise-peer-urls");
            yield break;
        }

        if (RestoreDecisions.Begun(members) is { Undo: false, Order: var order } && !RestoreDecisions.IsFor(order, members))
        {
            yield return new Blocker(
                $"the restore of {order.Snapshot} has begun for {string.Join(", ", order.Peers.Keys)}",
                "repeat it with the same --without, or go back with 'daytwo restore undo'");
        }
    }

    private static IEnumerable<Blocker> Versions(IReadOnlyDictionary<string, RestorableMember> members)
    {
        foreach (var (machine, _) in members.Where(member => member.Value.Version.Length == 0))
        {
            yield return Blocker.On(
                machine, "etcd does not name its release, which a restore must know", "check that it runs with --version");
        }

        if (members.Values.Select(member => Minor(member.Version)).Distinct().Count() > 1)
        {
            yield return new Blocker(
                "the control plane machines run different etcd releases "
                    + $"({string.Join(", ", members.Select(member => $"{member.Key} {member.Value.Version}"))})",
                "install the same one on all");
        }
    }

    /// <summary>Keys and certificates of another cluster would not fit the data.</summary>
    private static IEnumerable<Blocker> Origin(ClusterSpec spec, SnapshotManifest snapshot, IEnumerable<RestorableMember> members)
    {
        var origin = snapshot.Origin;
        var host = new Uri(origin.Endpoint).Host;
        // An address that says nothing of the machine: the loopback, or the name of a Service.
        var isVague = !IPAddress.TryParse(host, out var address) || IPAddress.IsLoopback(address);
        if (!members.Any(member => member.Live?.Cluster == origin.ClusterId || (isVague && member.Name == origin.MemberName))
            && !ExternalEtcd.ControlPlane(spec).Any(machine => machine.Address == host || machine.Name == host))
        {
            yield return new Blocker(
                $"the snapshot was taken from {origin.MemberName} at {origin.Endpoint}, which is not a control plane machine of "
                    + $"'{spec.Name}'",
                "choose a snapshot of this cluster");
        }
    }

    private static Version Minor(string version) =>
        Version.TryParse(version, out var parsed) ? new Version(parsed.Major, parsed.Minor) : new Version(0, 0);
}
