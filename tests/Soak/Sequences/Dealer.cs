namespace Daytwo.Soak.Sequences;

/// <summary>Chooses the next operation and the next accident.</summary>
internal sealed class Dealer(Random random)
{
    /// <summary>A lab begins with the first.</summary>
    public static readonly string[] Releases = ["v1.35.4", "v1.36.3", "v1.37.1"];

    private static readonly Step[] FailingServices =
    [
        .. from machine in new[] { "c0", "w0", Machines.Balancer }
        from service in Machines.Services(machine)
        from kind in new[] { Kind.Stopped, Kind.Frozen, Kind.CrashLoop }
        select new Step(kind, machine, service),
    ];

    private static readonly Step[] OtherAccidents =
    [
        new(Kind.PowerCut, "c0"), new(Kind.PowerCut, "w0"), new(Kind.PowerCut, Machines.Balancer),
        new(Kind.Partition, "c0"), new(Kind.Partition, "w0"),
        new(Kind.FullDisk, "c0"), new(Kind.FullDisk, "w0"),
        new(Kind.NoOperator), new(Kind.StoreAway), new(Kind.StoreRefusing),
    ];

    private readonly Deck<Kind> _operations = new(random, [.. Enum.GetValues<Kind>().Where(kind => !new Step(kind).IsAccident)]);
    private readonly Deck<Step> _failingServices = new(random, FailingServices);
    private readonly Deck<Step> _otherAccidents = new(random, OtherAccidents);
    private readonly Deck<string> _keys = new(random, "Encryption", "ServiceAccounts");
    private readonly Deck<string> _authorities = new(random, "Cluster", "Etcd", "FrontProxy");
    private readonly Deck<string> _replaced = new(random, "c0", "c0", "w0");
    private readonly Deck<string> _replacements = new(random, Step.Lost, Step.StartAnew);
    private readonly Deck<string> _restores = new(random, Step.Snapshot, Step.Moment);
    private readonly Deck<string> _rebooted = new(random, "c0", "w0");
    private readonly Deck<string> _misconfigured = new(random, "kubelet", "kube-apiserver");
    private readonly Queue<string> _upgrades = new(Releases.Skip(1));
    private int _poolSize;
    private int _accidents;

    public Step Operation()
    {
        var kind = _operations.Draw();
        while (kind is Kind.Upgrade or Kind.Rehearsal or Kind.Undo && _upgrades.Count == 0)
        {
            kind = _operations.Draw();
        }

        return kind switch
        {
            Kind.Upgrade => Estimated(kind, _upgrades.Dequeue(), minutes: 8),
            Kind.Rehearsal => Estimated(kind, _upgrades.Peek(), minutes: 1),
            Kind.Undo => Estimated(kind, _upgrades.Peek(), minutes: 5),
            Kind.KeyRotation => Estimated(kind, _keys.Draw(), minutes: 7),
            Kind.AuthorityRotation => Estimated(kind, _authorities.Draw(), minutes: 7),
            Kind.Replacement => Estimated(kind, _replacements.Draw(), minutes: 2) with { Machine = AnyLike(_replaced.Draw()) },
            Kind.Restore => Estimated(kind, _restores.Draw(), minutes: 2),
            Kind.PoolChange => Estimated(kind, $"{NextPoolSize()}", minutes: 2),
            Kind.SystemUpdate => Estimated(kind, "", minutes: 6),
            Kind.Reboot => Estimated(kind, "", minutes: 1) with { Machine = AnyLike(_rebooted.Draw()) },
            Kind.Repair => Estimated(kind, "", minutes: 1) with { Machine = AnyLike("w0") },
            Kind.WrongSetting => Estimated(kind, _misconfigured.Draw(), minutes: 1),
            _ => Estimated(kind, "", minutes: 3),
        };
    }

    /// <summary>It lasts well over the minute for which <c>status</c> may miss it.</summary>
    public Step Accident()
    {
        var deck = _accidents++ % 3 == 0 ? _otherAccidents : _failingServices;
        var card = deck.Draw();
        var machine = card.Machine == "" ? "" : AnyLike(card.Machine);
        return card with { Machine = machine, Lasts = TimeSpan.FromSeconds(random.Next(85, 126)) };
    }

    private static Step Estimated(Kind kind, string detail, int minutes) => new(kind, "", detail) { Lasts = TimeSpan.FromMinutes(minutes) };

    private string AnyLike(string machine)
    {
        var role = Machines.RoleOf(machine);
        return role[random.Next(role.Length)];
    }

    /// <summary>Up to two machines, and never as many as before.</summary>
    private int NextPoolSize()
    {
        _poolSize = (_poolSize + random.Next(1, 3)) % 3;
        return _poolSize;
    }
}
