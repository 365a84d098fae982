using System.Text.Json.Serialization;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds.Hosts;
using Daytwo.Display;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>etcd's members, as one that works lists them, against the cluster's description.</summary>
/// <param name="Members">Those with a vote.</param>
/// <param name="Described">How many the description has; null when it is unknown.</param>
/// <param name="Working">How many are known to work now.</param>
public sealed record EtcdState(int Members, int? Described, int Working, string? Leader, string? Version, long? DatabaseBytes)
{
    private const string Name = "etcd";

    /// <summary>The smallest of the members.</summary>
    public long? QuotaBytes { get; init; }

    [JsonIgnore]
    public Concern? Concern { get; private init; }

    /// <summary>Two members are less safe than one, but somebody may have chosen that.</summary>
    [JsonIgnore]
    public Concern? Notice { get; private init; }

    /// <param name="isChanging">Whether a command is at work, which may be adding or removing a member.</param>
    /// <returns>Null when no member that works has been heard.</returns>
    public static EtcdState? Of(IReadOnlyList<MachineHealth> machines, IReadOnlyList<RecordedMachine>? described, bool isChanging)
    {
        var working = machines.Where(machine => machine.Checkup?.EtcdMembers is not null).ToArray();
        if (working.MaxBy(machine => machine.Checkup!.ChangedAt)?.Checkup!.EtcdMembers is not { } peers)
        {
            return null;
        }

        var voters = peers.Where(peer => peer.Learner != true).ToArray();
        var reports = working.Where(machine => machine.Hearing == Hearing.Heard).Select(machine => machine.Host!).ToArray();
        var versions = reports.SelectMany(host => host.Status.Programs ?? []).Where(program => program.Name == Name);
        var state = new EtcdState(
            voters.Length,
            described?.Count,
            working.Length,
            reports.Where(host => host.Status.Etcd?.Role == "Leader").MaxBy(host => host.Status.ReportedAt)?.Metadata.Name,
            versions.Select(program => program.Version).OfType<string>().Distinct().Order(StringComparer.Ordinal).ToArray() is [_, ..] found
                ? string.Join(" and ", found)
                : null,
            reports.Max(host => host.Status.Etcd?.DatabaseBytes))
        {
            QuotaBytes = reports.Min(host => host.Status.Etcd?.QuotaBytes),
        };
        if (isChanging)
        {
            return state;
        }

        if (described is not null && described.Count != voters.Length)
        {
            return state with { Concern = Difference(voters, described, machines) };
        }

        if (voters.Length != 2)
        {
            return state;
        }

        const string Two = "etcd has 2 members, and stops when either fails: add a third controller";
        return state with
        {
            Notice = machines[0].IsAdopted
                ? About(Two + " as you did the others, and to the spec. Then run", "daytwo install --spec cluster.yaml")
                : About(Two, "daytwo cluster apply -f cluster.yaml"),
        };
    }

    private static Concern Difference(
        HostEtcdPeer[] voters, IReadOnlyList<RecordedMachine> described, IReadOnlyList<MachineHealth> machines)
    {
        var problem = $"etcd has {Human.Count(voters.Length, "member")}, and the cluster is described with {described.Count}";
        var missing = described.Where(machine => !voters.Any(peer => IsAt(peer, machine))).Select(machine => machine.Name).ToArray();
        // Members that are known under other names cannot be told apart.
        if (missing.Length != described.Count - voters.Length)
        {
            return About(problem, "daytwo etcd status --spec cluster.yaml");
        }

        // A machine that still reports has the data of a member that is no more, and 'replace' refuses to wipe it unasked.
        var (first, lack) = (missing[0], $"{problem}: it lacks {string.Join(" and ", missing)}");
        var advice = new MachineAdvice(machines[0].IsAdopted);
        var anew = advice.StartAnew(first);
        var concern = machines.Any(machine => machine.Name == first && machine.Checkup is not null)
            ? About($"{lack}. {anew.Explanation}", anew.Command)
            : About(lack, advice.Replace(first));
        return concern with { LackedMembers = missing };
    }

    private static bool IsAt(HostEtcdPeer peer, RecordedMachine machine) =>
        Uri.TryCreate(peer.Address, UriKind.Absolute, out var address)
        && ((string[])[machine.Address, machine.Name, .. machine.Names]).Contains(address.IdnHost, StringComparer.OrdinalIgnoreCase);

    private static Concern About(string problem, string command) =>
        new(Concern.Cluster, Name, problem, command) { Reason = ConcernReasons.EtcdMembers };
}
