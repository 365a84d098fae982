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
    private readonly Shape _shape;
    private readonly SpecEdits _edits;

    private Generator(int seed)
    {
        _random = new Random(seed);
        string[] names = [.. Names];
        _random.Shuffle(names);
        var controllers = _random.Pick(1, 3);
        _shape = new Shape(seed, names[0], names[1..(1 + controllers)], names[4..(4 + _random.Pick(1, 2, 2, 2, 3, 5))]);
        _edits = new SpecEdits(_random, _shape);
    }

    private string Machine => _random.Pick(_random.Pick(_shape.Machines, _shape.Workers));

    private string Worker => _random.Pick(_shape.Workers);

    private string Controller => _random.Pick(_shape.Controllers);

    private int Length => _random.Pick(Lengths);

    private int Steps => _random.Next(_random.Pick(4, 12, 40));

    private Func<string>[] Commands =>
    [
        () => $"reboot {Machine} --allow-downtime",
        () => $"restart {Service()}",
        () => $"drain {Worker} --delete-emptydir-data --timeout 5m",
        () => "backup now",
        () => _random.Pick(
            "restore apply --yes", "restore apply --yes", $"restore apply --from-host {Controller} --yes", "restore undo --yes"),
        () => "resume --yes",
        () => _random.Pick("upgrade undo", "upgrade commit"),
        () => _random.Pick("cluster apply", "install", "etcd defragment", "certs rescue"),
    ];

    private Func<string>[] Declarations =>
    [
        () => Declaration("EtcdBackup"),
        () => Declaration("NodeUpgrade"),
        () => Declaration("NodeUpgrade"),
        () => Declaration("CertRotation"),
        () => $"patch Host {Machine} {_edits.Edit("Host")}",
        () => $$"""patch Node {{Worker}} {"unschedulable":{{_random.Pick("true", "false")}}}""",
    ];

    private Func<string>[] Accidents =>
    [
        () => $"power-off {Machine} {Length}",
        () => $"cut-off {Machine} {Length}",
        () => $"{_random.Pick("stop", "freeze", "crash-loop")} {Service()} {Length}",
        () => $"full-disk {Machine} {Length}",
        () => $"wrong-clock {Machine} {_random.Pick(-7200, -600, 600, 7200)} {Length}",
        () => $"stale-watches {Controller} {Length}",
        () => $"{_random.Pick("store-down", "store-refuses")} {Length}",
        () => $"store-loses {_random.Pick("newest", "everything")}",
        () => $"no-operator {Length}",
        () => $"crash-operator {Steps}",
        () => $"{_random.Pick("crash-agent", "power-cut")} {Machine} {Steps}",
        () => _random.Pick($"bad-packages {Machine} {Length}", $"publish {_random.Pick([.. Archive.First.Keys])}"),
        () => $"idle-days {_random.Pick(1, 7, 21)}",
    ];

    public static Story Draw(int seed) => new Generator(seed).Draw();

    private Story Draw()
    {
        // What people declare goes on for long, so it gets twice the weight.
        var declarations = Some(Declarations, 1, 2);
        Func<string>[] kinds = [.. Some(Commands, 0, 2).Select(Typed), .. declarations, .. declarations, .. Some(Accidents, 0, 3)];
        var steps = Enumerable.Range(0, _random.Next(30, 41)).Select(_ => new Step(_random.Pick(Pauses), _random.Pick(kinds)()));
        return new Story(_shape, [.. steps]);
    }

    private Func<string>[] Some(Func<string>[] kinds, int least, int most)
    {
        _random.Shuffle(kinds);
        return kinds[.._random.Next(least, most + 1)];
    }

    private Func<string> Typed(Func<string> command) =>
        () => _random.OneIn(5) ? $"{_random.Pick("interrupt", "kill")} {Steps} daytwo {command()}" : $"daytwo {command()}";

    private string Service()
    {
        var machine = Machine;
        var role = _shape.Workers.Contains(machine) ? Role.Worker : Role.Controller;
        return $"{machine} {_random.Pick(Truth.UnitsOf(machine == _shape.Balancer ? Role.Balancer : role))}";
    }

    private string Declaration(string kind)
    {
        var name = kind == "EtcdBackup" ? Installation.Backup : "next";
        if (_edits.IsFirst(kind) || _random.OneIn(6))
        {
            return $"apply {kind} {name} {_edits.Spec(kind)}";
        }

        return _random.OneIn(12) ? $"delete {kind} {name}" : $"patch {kind} {name} {_edits.Edit(kind)}";
    }
}
