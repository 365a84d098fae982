using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;

namespace Daytwo.Simulation.Stories;

/// <summary>Draws a story from a seed. Each seed uses only a few kinds of steps, so that rare ones meet.</summary>
internal sealed class Generator
{
    /// <summary>Words that also occur in Daytwo's messages.</summary>
    private static readonly string[] Names =
        ["store", "backup", "etcd", "bucket", "key", "node", "ready", "agent", "main", "machine", "snapshot", "the", "operator", "update"];

    private static readonly int[] Pauses = [0, 0, 1, 3, 10, 20, 40, 60, 120, 240];
    private static readonly int[] Lengths = [5, 20, 60, 100, 100, 200, 400, 900];

    private readonly Random _random;
    private readonly Subject _subject;
    private readonly Shape _shape;
    private readonly SpecEdits _edits;

    /// <summary>The kinds of which the story has an object, so far.</summary>
    private readonly HashSet<string> _present = ["EtcdBackup", "NodePool"];

    /// <summary>The machines that most steps concern. Those of one role depend on each other, so their steps meet.</summary>
    private readonly string[] _focus;

    private Generator(int seed)
    {
        _random = new Random(seed);
        string[] names = [.. Names];
        _random.Shuffle(names);
        _subject = _random.Pick(
            Subject.Backups, Subject.Workers, Subject.Workers, Subject.ControlPlane, Subject.ControlPlane, Subject.Keys, Subject.Pool,
            Subject.None);
        var (hasKit, isKubeadms) = (seed % 8 == 7, seed % 8 == 3 || seed % 32 == 31);
        // Machines that the subject does not need only cost time.
        var (controllers, workers) = _subject switch
        {
            _ when hasKit => (_random.Pick(1, 3, 3), 1),
            Subject.ControlPlane => (3, 1),
            Subject.Workers => (1, _random.Pick(2, 2, 3)),
            Subject.None => (_random.Pick(1, 3), _random.Next(1, 6)),
            _ => (_random.Pick(1, 1, 3), _random.Pick(1, 1, 2)),
        };
        _shape = new Shape(seed, names[0], names[1..(1 + controllers)], names[4..(4 + workers)])
        {
            IsAdopted = _random.OneIn(4) || hasKit || isKubeadms,
            IsKubeadms = isKubeadms,
            HasKit = hasKit,
            HasPool = !hasKit && !isKubeadms && (_subject == Subject.Pool || _random.OneIn(10)),
        };
        _focus = _subject switch
        {
            Subject.ControlPlane => _shape.Controllers,
            Subject.Workers => _shape.Workers,
            _ => _shape.Machines,
        };
        _edits = new SpecEdits(_random, _shape);
    }

    /// <summary>Steps that touch the same thing are the ones that get in each other's way.</summary>
    [Flags]
    private enum Subject
    {
        None = 0,
        Backups = 1,
        Workers = 2,
        Keys = 4,
        Pool = 8,
        ControlPlane = 16,
        Machines = Workers | ControlPlane,
        All = Backups | Machines | Keys | Pool,
    }

    /// <summary>One of cluster.yaml.</summary>
    private string Described => _random.Pick(_random.OneIn(5) ? _shape.Machines : _focus);

    private string Machine => _shape.HasPool && _random.OneIn(3) ? Step.Pooled : Described;

    private string Worker => _shape.HasPool && _random.OneIn(2) ? Step.Pooled : _random.Pick(_shape.Workers);

    private string Controller => _random.Pick(_shape.Controllers);

    private int Length => _random.Pick(Lengths);

    private int Steps => _random.Next(_random.Pick(4, 12, 40));

    private Kind[] Commands =>
    [
        new(Subject.Machines, () => $"reboot {Machine}{(_shape.Controllers.Length == 3 ? "" : " --allow-downtime")}"),
        new(Subject.Machines, () => $"restart {Service()}"),
        new(Subject.Workers, () => $"drain {Worker}{_random.Pick("", " --delete-emptydir-data")} --timeout 5m"),
        new(Subject.Backups, () => "backup now"),
        new(Subject.All & ~Subject.ControlPlane, () => _random.Pick(
            "restore apply --yes", $"restore apply --from-host {Controller} --yes", $"restore apply --from-host {Controller} --yes",
            "restore undo --yes")),
        new(Subject.Backups, () => "resume --yes"),
        new(Subject.Machines, () => _random.Pick("upgrade undo", "upgrade commit")),
        new(Subject.Keys, () => _random.Pick("cluster apply", "install", "etcd defragment", "certs rescue", "cluster keys backup")),
        new(Subject.Backups, () => _random.Pick("backup prune --keep-last 1 --yes", $"backup recover configmap/{Installation.Settings} --yes")),
        new(Subject.None, () => $"fence {Worker} --is-off"),
        new(Subject.None, () => _random.Pick("uninstall --keep-namespace", "install", "install")),
        .. IfBuilt(new(Subject.None, () => _random.Pick($"cluster replace {Described} --start-anew", $"cluster remove {Described}"))),
    ];

    private Kind[] Declarations =>
    [
        new(Subject.Backups, () => Declaration("EtcdBackup")),
        new(Subject.Machines, () => Declaration("NodeUpgrade")),
        new(Subject.Keys, () => Declaration("CertRotation")),
        new(Subject.None, () => Declaration("AdmissionRule")),
        new(Subject.None, () => $"patch Host {Machine} {_edits.Edit("Host")}"),
        new(Subject.None, () => $$"""patch Node {{Worker}} {"unschedulable":{{_random.Pick("true", "false")}}}"""),
        new(Subject.Workers, () => $"pin {Worker}"),
        new(Subject.Workers | Subject.Pool, () => $"local-data {_random.Next(4)}"),
        .. IfWithoutKit(new(Subject.Backups, () => "replace-key")),
        .. IfPool(new(Subject.Pool, () => _random.OneIn(2) ? $"scale {_random.Next(4)}" : Declaration("NodePool"))),
    ];

    private Kind[] Accidents =>
    [
        new(Subject.All, () => $"{_random.Pick("power-off", "cut-off")} {Machine} {Length}"),
        new(Subject.All, () => $"{_random.Pick("stop", "freeze", "crash-loop")} {Service()} {Length}"),
        new(Subject.Workers, () => $"full-disk {Machine} {Length}"),
        new(Subject.Keys, () => $"wrong-clock {Machine} {_random.Pick(-7200, -600, 600, 7200)} {Length}"),
        new(Subject.None, () => $"stale-watches {Controller} {Length}"),
        new(Subject.Backups, () => $"{_random.Pick("store-down", "store-refuses", "store-garbles")} {Length}"),
        new(Subject.Backups, () => $"store-loses {_random.Pick("newest", "everything")}"),
        new(Subject.None, () => "delete-settings"),
        new(Subject.ControlPlane, () => $"split {Controller} {Length}"),
        .. IfBuilt(new(Subject.None, () => $"lose-disk {Described}")),
        new(Subject.None, () => $"no-operator {Length}"),
        new(Subject.Pool, () => $"crash-operator {Steps}"),
        new(Subject.Machines | Subject.Keys, () => $"{_random.Pick("crash-agent", "power-cut")} {Machine} {Steps}"),
        new(Subject.Workers, () => $"bad-packages {Machine} {Length}"),
        new(Subject.Machines, () => $"no-boot {Machine} {_random.Pick(400, 1500)}"),
        new(Subject.Workers, () => $"publish {_random.Pick([.. Archive.First.Keys])}"),
        new(Subject.Backups | Subject.Keys, () => $"idle-days {_random.Pick(1, 7, 21, 365)}"),
        .. IfPool(new(Subject.Pool, () => $"{_random.Pick("ec2-down", "ec2-full", "ec2-loses-answers")} {Length}")),
        .. IfPool(new(Subject.Pool, () => $"{_random.Pick("reclaim", "delete NodeClaim", "delete Node")} {Step.Pooled}")),
    ];

    public static Story Draw(int seed) => new Generator(seed).Draw();

    private Story Draw()
    {
        var declarations = Some(Declarations, 1, 2);
        Kind[] others = [.. Some(Commands, 1, 3).Select(Typed), .. Some(Accidents, 2, 4)];
        // Some kinds come late, so that they meet finished work. What people declare goes on for long, so it gets twice the weight.
        Kind[] kinds = [.. declarations, .. declarations, .. others.Select(kind => kind with { From = _random.Pick(0, 0, 0, 10, 20) })];
        var losses = _shape.HasKit ? new Losses(_random, _shape) : null;
        var steps = Enumerable.Range(0, _random.Next(30, 41))
            .Select(index => losses is null ? Usual(index) : losses.Next(() => Usual(index)))
            .SelectMany(step => _shape.IsKubeadms && _random.OneIn(12) ? [step, .. CutWhileManifestIsAway()] : new[] { step })
            .SelectMany(WithProbe);
        // Only a loss that no step mends leaves the runbook to the recovery.
        return new Story(_shape, _shape.HasKit && _random.OneIn(2) ? [.. steps, new Step(240, "lose-control-plane")] : [.. steps]);

        Step Usual(int index) => new(_random.Pick(Pauses), _random.Pick([.. kinds.Where(kind => kind.From <= index)]).Draw());
    }

    /// <summary>The rules about quorum and Ready apply only after such steps, which few subjects draw.</summary>
    private Step[] WithProbe(Step step) => _random.Next(40) switch
    {
        0 => [step, new(0, $"stop {_random.Pick(_shape.Workers)} kubelet 400")],
        1 or 2 or 3 when _shape.Controllers.Length == 3 => [step, new(10, $"daytwo restart {Controller} etcd")],
        _ => [step],
    };

    /// <summary>The agent takes a few steps before kubelet sees the manifest go.</summary>
    private Step[] CutWhileManifestIsAway()
    {
        var machine = Controller;
        var program = _random.Pick(Kubernetes.Manifest.Programs);
        return [new(60, $"power-cut {machine} {_random.Next(2, 8)}"), new(0, $"daytwo restart {machine} {program}")];
    }

    /// <summary>Kinds that touch the subject are the likeliest.</summary>
    private Kind[] Some(Kind[] kinds, int least, int most) =>
        [.. kinds.OrderBy(kind => _random.Next((kind.Touches & _subject) == 0 ? 800 : 100)).Take(_random.Next(least, most + 1))];

    /// <summary>In an adopted cluster Daytwo only rebuilds machines, which <see cref="Losses"/> draws.</summary>
    private Kind[] IfBuilt(Kind kind) => _shape.IsAdopted ? [] : [kind];

    /// <summary>The person makes no new kit, so it would keep the former key.</summary>
    private Kind[] IfWithoutKit(Kind kind) => _shape.HasKit ? [] : [kind];

    private Kind[] IfPool(Kind kind) => _shape.HasPool ? [kind] : [];

    private Kind Typed(Kind command) => command with
    {
        Draw = () => _random.OneIn(5) ? $"{_random.Pick("interrupt", "kill")} {Steps} daytwo {command.Draw()}" : $"daytwo {command.Draw()}",
    };

    private string Service()
    {
        var machine = Machine;
        var role = _shape.Controllers.Contains(machine) ? Role.Controller : Role.Worker;
        var isMember = role == Role.Controller && _random.OneIn(2);
        if (role == Role.Controller && _shape.IsKubeadms && _random.OneIn(5))
        {
            return $"{machine} {_random.Pick("kubelet", "containerd")}";
        }

        return $"{machine} {(isMember ? "etcd" : _random.Pick(Truth.UnitsOf(machine == _shape.Balancer ? Role.Balancer : role)))}";
    }

    private string Declaration(string kind)
    {
        var name = kind switch { "EtcdBackup" => Installation.Backup, "NodePool" => Installation.Pool, _ => "next" };
        if (_present.Add(kind) || _random.OneIn(6))
        {
            return $"apply {kind} {name} {_edits.Spec(kind)}";
        }

        return _random.OneIn(7) && _present.Remove(kind) ? $"delete {kind} {name}" : $"patch {kind} {name} {_edits.Edit(kind)}";
    }

    /// <param name="From">The first step at which it may come.</param>
    private sealed record Kind(Subject Touches, Func<string> Draw, int From = 0);
}
