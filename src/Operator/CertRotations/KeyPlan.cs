using Daytwo.AgentApi.KeyRotation;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.CertRotations;

/// <summary>
/// Plans the replacement of the service account key or the encryption key. Every step follows from what the machines report, so it goes on
/// wherever it was interrupted, and in the same way back.
/// </summary>
/// <remarks>Guarantee: no apiserver uses a key before every running apiserver trusts it.</remarks>
internal sealed class KeyPlan
{
    private readonly RotationSeen _seen;
    private readonly KeyName _name;
    private readonly Member[] _members;
    private readonly AuthorityProgress _progress;
    private readonly bool _isUndone;

    /// <summary>The key that stays, and the one that goes. The new key is null until a machine has created it.</summary>
    private readonly (string? Stays, string? Goes) _key;

    private KeyPlan(RotationSeen seen, KeyName name, Member[] members)
    {
        var status = seen.Rotation.Status;
        // Another object may have begun the rotation.
        var begun = members.FirstOrDefault(member => member.Key.Next is not null)?.Key;
        (_seen, _name, _members, _progress) = (seen, name, members, status.Authority ?? new AuthorityProgress());
        // The only machine that had the new key was lost before any apiserver heard of it, so another key is as good.
        var isLost = _progress.Phase == AuthorityPhase.Preparing && members.All(member => !member.Knows(_progress.Signer));
        if (_progress.Signer is null || isLost)
        {
            _progress = _progress with { Signer = begun?.Next, Previous = begun?.Previous ?? members[0].Key.Active };
        }

        _isUndone = _progress.Phase == AuthorityPhase.Distrusting ? status.Key?.Undone == true : seen.Rotation.Spec.Undo;
        _key = _isUndone ? (_progress.Previous, _progress.Signer) : (_progress.Signer, _progress.Previous);
    }

    public static RotationPlan Of(RotationSeen seen, KeyName name, DateTimeOffset wall)
    {
        var status = seen.Rotation.Status;
        if (status.Authority?.Phase == AuthorityPhase.Complete)
        {
            return new RotationPlan(status, [], null) { Settled = Summary(status, seen.Hosts, name) };
        }

        var hosts = seen.Hosts.Where(host => host.Status.Role == HostRole.Controller).OrderBy(host => host.Metadata.Name).ToArray();
        if (hosts.Length == 0)
        {
            return Held(seen, "MachineNotReady", "No control plane machine has an agent: run 'daytwo install --spec cluster.yaml'");
        }

        // A planned restart ends by itself, so a machine that needs a person is named first.
        var unfit = hosts.Where(host => Obstacle(host, name, wall) is not null).MinBy(host => host.Health(wall).State == PartState.Planned);
        if (unfit is null)
        {
            return new KeyPlan(seen, name, [.. hosts.Select(host => new Member(host, KeyUse.On(host, name)!))]).Make(wall);
        }

        return unfit.Health(wall).State == PartState.Planned
            ? Held(seen, RotationDecisions.Waiting, $"waiting: a service on {unfit.Metadata.Name} is being restarted")
            : Held(seen, "MachineNotReady", Obstacle(unfit, name, wall)!);
    }

    private static string? Obstacle(Host host, KeyName name, DateTimeOffset wall) => KeyUse.On(host, name) switch
    {
        { Obstacle: { } obstacle } => $"{host.Metadata.Name}: {obstacle}",
        { RestartPending: true } => null,
        { Active: not null } => host.Health(wall).Trouble,
        _ => host.Health(wall).Trouble ?? $"The agent of {host.Metadata.Name} reports no keys: upgrade it with 'daytwo install --spec'",
    };

    /// <summary>A machine that restarts its apiserver for a task is not at fault.</summary>
    private static RotationPlan Held(RotationSeen seen, string reason, string message) =>
        new(seen.Rotation.Status, [], null) { Fault = seen.Task is null ? (reason, message) : null, Settled = message };

    private RotationPlan Make(DateTimeOffset wall)
    {
        if (_progress.Signer is { } next && next == _progress.Previous)
        {
            return Held(_seen, "SameKey", $"The new key {next} is the one in use, so nothing would be replaced: create this CertRotation again");
        }

        if (_members.FirstOrDefault(member => member.Key.Active != _key.Stays && member.Key.Active != _key.Goes) is { } odd)
        {
            return Held(_seen, "OtherKey", $"{odd.Name} uses the key {odd.Key.Active}, which is not part of this rotation. "
                + "If all control plane machines do, as after a restore, delete this CertRotation; otherwise give them the same key");
        }

        // Its files say more than its apiserver knows, and no other one stops meanwhile.
        if (_members.FirstOrDefault(member => member.Key.RestartPending == true) is { } late)
        {
            return new RotationPlan(_seen.Rotation.Status, [late.Order(KeyStep.Trust, late.Key.Active)], null)
            {
                Pending = $"{_progress.Phase ?? AuthorityPhase.Preparing}: {late.Name} restarts its apiserver",
            };
        }

        var use = _members.All(member => member.Key.Active == _key.Stays) && _key.Goes is not null
            ? KeyUse.Of(_seen, _members[0].Host, _key.Goes, wall)
            : KeyUse.None;
        var jwks = _isUndone || _seen.Rotation.Spec.Published == true || !_members.All(member => member.Trusts(_key.Stays))
            ? null
            : _members.Where(member => member.Key.Active != _key.Stays).Select(member => member.Key.Jwks).FirstOrDefault();
        var copyWait = _isUndone ? null : CopyWait.Of(_seen);
        var (phase, orders, waiting) = Steps(use, jwks, copyWait).First(step => step.Orders.Length > 0 || step.Waiting is not null);
        var status = _seen.Rotation.Status with
        {
            Authority = _progress with
            {
                Phase = phase,
                Sealed = phase == AuthorityPhase.Preparing ? _progress.Sealed : null,
                Restarts = phase == AuthorityPhase.Complete ? null : Restarts(),
            },
            Key = use.Progress with { Jwks = jwks, Undone = _isUndone ? true : null },
        };
        return new RotationPlan(status, orders, use.WakeAt)
        {
            Fault = waiting == copyWait ? CopyWait.Fault(_seen, copyWait) : null,
            Pending = use.Progress.Rewrite?.Left is > 0 and var left
                ? $"{phase}: {left} objects to go"
                : $"{phase}: {string.Join(", ", orders.Select(order => order.Host.Metadata.Name).Take(10))} to go",
            Settled = phase == AuthorityPhase.Complete ? Summary(status, _seen.Hosts, _name) : waiting ?? "",
        };
    }

    /// <summary>All steps in their order, with what is left of each, or what it waits for.</summary>
    private IEnumerable<(AuthorityPhase Phase, MachineEffect.Order[] Orders, string? Waiting)> Steps(
        KeyUse use, string? jwks, string? copyWait)
    {
        var behind = _members.Where(member => member.Key.Active != _key.Stays).ToArray();
        var without = behind.Where(member => _progress.Signer is null || member.Key.Next != _progress.Signer).ToArray();
        yield return (AuthorityPhase.Preparing, Prepare(without), without.Length == 0 ? null : "No machine has the new key any more: create this CertRotation again");
        yield return (AuthorityPhase.Trusting, Each(behind.Where(member => !member.Trusts(_key.Stays)), KeyStep.Trust, _key.Stays), null);
        yield return (AuthorityPhase.Trusting, [], jwks is null ? null : "Publish status.key.jwks at the issuer, wait until caches have expired, then set spec.published to true");
        // From the first write on, snapshots cannot be read without the new key.
        var beginsToEncrypt = _name == KeyName.Encryption && behind.Length == _members.Length && _progress.Phase != AuthorityPhase.Signing;
        yield return (AuthorityPhase.Trusting, [], beginsToEncrypt ? copyWait : null);
        yield return (AuthorityPhase.Signing, Each(behind, KeyStep.Use, _key.Stays), null);
        // A machine that refuses to drop the key asks for another rewrite, which must not open the way back again.
        var renewing = _progress.Phase == AuthorityPhase.Distrusting ? AuthorityPhase.Distrusting : AuthorityPhase.Renewing;
        yield return (renewing, use.Orders, null);
        yield return (AuthorityPhase.Overlapping, [], use.Waiting);
        var drops = Each(_members.Where(HasOld), KeyStep.Drop, _key.Goes, use.Progress.Rewrite?.Revision);
        // Each drop changes the copy again, so only the first one waits.
        yield return (AuthorityPhase.Overlapping, [], drops.Length > 0 && _progress.Phase != AuthorityPhase.Distrusting ? copyWait : null);
        yield return (AuthorityPhase.Distrusting, drops, _seen.Task is null ? null : "The last machine finishes");
        var unclean = NotDefragmented();
        var unknown = unclean.Length == 0 ? null : $"The etcd member of {unclean[0].Metadata.Name} must work before it is defragmented";
        yield return (AuthorityPhase.Distrusting, Defragment(unclean), unknown);
        yield return (AuthorityPhase.Complete, [], "");
    }

    /// <summary>The drop compacts etcd, which leaves old values, plain text too, in free pages. Snapshots copy those.</summary>
    private Host[] NotDefragmented() =>
    [
        .. from host in _seen.Hosts
           where _name == KeyName.Encryption && !_isUndone && host.Status is { Etcd: not null } or { Role: HostRole.Etcd }
           where _seen.Rotation.Status.Key?.Defragmented?.Contains(host.Metadata.Name) != true
           orderby host.Status.Etcd?.Role == "Leader", host.Metadata.Name
           select host,
    ];

    private static MachineEffect.Order[] Defragment(Host[] members) => members is [{ Status.Etcd.MemberID: { } id } next, ..]
        ? [new MachineEffect.Order(next, new HostTaskSpec { Defragment = new DefragmentOrder { MemberID = id } })]
        : [];

    /// <summary>One machine creates the key, and the others get it from there.</summary>
    private MachineEffect.Order[] Prepare(Member[] without)
    {
        var ready = without.Where(member => _progress.Sealed?.ContainsKey(member.Name) == true).ToArray();
        var owner = _members.FirstOrDefault(member => member.Key.Next == _progress.Signer);
        if (without.Length == 0 || ready.Length > 0 || owner is null)
        {
            return [.. ready.Select(one => one.Order(new KeyOrder { Step = KeyStep.Receive, Sealed = _progress.Sealed![one.Name] }))];
        }

        var receivers = without.Where(other => other != owner).ToDictionary(other => other.Name, other => other.Host.Status.AgentCertificate ?? "");
        return [owner.Order(new KeyOrder { Step = KeyStep.Prepare, Receivers = receivers.Count == 0 ? null : receivers })];
    }

    /// <summary>Plain text stays readable, for old snapshots.</summary>
    private bool HasOld(Member member) =>
        _key.Goes is not null && (member.Key.Next == _progress.Signer || (_key.Goes != KeyFacts.PlainText && member.Trusts(_key.Goes)));

    private string[] Restarts()
    {
        return
        [
            .. For("trust the new key", member => !member.Trusts(_key.Stays)),
            .. For("use the new key", member => member.Key.Active != _key.Stays),
            .. For("drop the old key", member => _key.Goes != KeyFacts.PlainText && member.Trusts(_key.Goes)),
        ];

        IEnumerable<string> For(string purpose, Func<Member, bool> needs) =>
            from member in _members.Where(needs)
            from program in member.Host.Status.Programs ?? []
            where program.Name == "kube-apiserver" || (program.Name == "kube-controller-manager" && _name == KeyName.ServiceAccounts)
            select $"{member.Name}: {program.Unit}, to {purpose}";
    }

    private static MachineEffect.Order[] Each(IEnumerable<Member> members, KeyStep step, string? id, long? revision = null) =>
        [.. members.Select(member => member.Order(step, id, revision))];

    private static string Summary(CertRotationStatus status, IReadOnlyList<Host> hosts, KeyName name) =>
        (status.Key?.Undone == true ? $"Went back to {status.Authority!.Previous}" : $"{status.Authority!.Signer} has replaced {status.Authority.Previous}")
        + (hosts.Select(host => KeyUse.On(host, name)?.LeftAlone).FirstOrDefault(found => found is not null) is { } resources
            ? $". Left alone, because a KMS plugin encrypts them: {string.Join(", ", resources)}"
            : "")
        + (name == KeyName.Encryption ? OldValues(status.Key?.Defragmented) : "")
        + ". If you keep a copy of the keys outside the cluster, 'daytwo status' says whether it has the new one";

    private static string OldValues(IReadOnlyList<string>? defragmented) => defragmented is null
        ? ". Old values stay in free pages of etcd's files, and so in new snapshots, until you run 'daytwo etcd defragment'"
        : $". etcd is defragmented on {string.Join(", ", defragmented)}; its write-ahead log and earlier backups still have old values";

    /// <summary>A machine with an apiserver.</summary>
    private sealed record Member(Host Host, HostKey Key)
    {
        public string Name => Host.Metadata.Name;

        public bool Trusts(string? id) => Key.Trusted?.Contains(id) == true;

        public bool Knows(string? id) => Key.Next == id || Trusts(id);

        public MachineEffect.Order Order(KeyStep step, string? id, long? revision = null) =>
            Order(new KeyOrder { Step = step, Id = id, Revision = revision });

        public MachineEffect.Order Order(KeyOrder order) => new(Host, new HostTaskSpec { Key = order with { Name = Key.Name } });
    }
}
