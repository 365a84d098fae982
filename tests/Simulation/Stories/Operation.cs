namespace Daytwo.Simulation.Stories;

/// <summary>What the sweep takes apart.</summary>
/// <param name="Seconds">How long it takes without an accident, and a little more.</param>
/// <param name="Clusters">The kinds of cluster that have it.</param>
internal sealed record Operation(string Name, int Seconds, Shape[] Clusters, params Step[] Steps)
{
    private const string Reboots = """{"system":{"updates":"Security"},"reboot":"Always","acknowledge":["Downtime/lb","Downtime/c0"]}""";

    private static readonly Shape Built = new(1, "lb", ["c0"], ["w0"]);
    private static readonly Shape Adopted = Built with { IsAdopted = true };
    private static readonly Shape[] Any = [Built, Adopted, Adopted with { IsKubeadms = true }];
    private static readonly Shape Three = Built with { Controllers = ["c0", "c1", "c2"] };
    private static readonly Shape[] Pooled = [Built with { HasPool = true }, Adopted with { HasPool = true }];

    public static IReadOnlyList<Operation> All { get; } =
    [
        new("backup", 30, Any, At(0, "daytwo backup now")),
        new("prune", 30, Any, At(0, """patch EtcdBackup main {"retention":{"keepLast":1}}"""))
        {
            Before = [At(0, """patch EtcdBackup main {"schedule":"* * * * *"}""")],
        },
        new("restore", 180, Any, At(0, "daytwo restore apply --yes"), At(120, "daytwo resume --yes")),
        new("undo", 120, Any, At(0, "daytwo restore undo --yes")) { Before = [At(0, "daytwo restore apply --yes")] },
        new("upgrade", 420, Any, At(0, """apply NodeUpgrade next {"version":"v1.36.2"}""")),
        new("patching", 600, Any, At(0, $"apply NodeUpgrade next {Reboots}")),
        new("reboot", 180, [Three with { Workers = ["w0", "w1"] }], At(0, "daytwo reboot c1"), At(90, "daytwo reboot w1")),
        new("renewal", 240, Any, At(0, """apply CertRotation next {"renewIssuedBefore":"NOW"}""")),
        new("authority", 600, Any, At(0, """apply CertRotation next {"authority":"Etcd","distrustOld":true}""")),
        new("defragment", 60, [Three], At(0, "daytwo etcd defragment")),
        new("replace", 120, [Three], At(0, "daytwo cluster replace c1")) { Before = [At(0, "lose-disk c1")] },
        new("rebuild", 180, [Adopted with { HasKit = true }], At(0, "daytwo restore apply --kit --yes"))
        {
            Before = [At(60, "lose-control-plane")],
        },
        new("pool", 480, Pooled, At(0, "scale 3"), At(180, "scale 1")),
    ];

    /// <summary>What leads up to it, and is not hit. Two minutes pass afterwards.</summary>
    public Step[] Before { get; private init; } = [];

    /// <summary>Its story with an accident after so many steps.</summary>
    public Story On(Shape shape, int steps, string accident) => new(
        shape,
        [
            // The restore test of the first day ends meanwhile.
            .. Before, At(Before.Length > 0 ? 120 : 15, $"at-step {steps} {accident}"),
            .. Steps, At(Seconds - Steps.Sum(step => step.Pause), Step.End),
        ]);

    private static Step At(int pause, string text) => new(pause, text);
}
