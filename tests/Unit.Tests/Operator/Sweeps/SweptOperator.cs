using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Operator;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Tests.Support.Sweeping;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>The operator, or some of its controllers, in one run of a sweep.</summary>
internal sealed class SweptOperator(SweepRun run)
{
    /// <summary>Longer than an informer or a controller waits after one failure.</summary>
    public static readonly TimeSpan AWhile = TimeSpan.FromSeconds(8);

    private OperatorOptions _options = new() { Identity = "test" };

    public SweepRun Run => run;

    public SweptCluster Cluster => run.Cluster;

    public RuntimeServices Services { get; } = NewServices(run.Clock);

    public static RuntimeServices NewServices(TimeProvider time) =>
        new(time, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);

    /// <param name="kinds">As for <c>daytwo install --kinds</c>.</param>
    public void Install(string kinds)
    {
        _options = _options with { Kinds = KindSelection.Parse(kinds) };
        Cluster.Install(_options.Kinds.Types);
        if (_options.Kinds.Has(Kinds.Hosts.Type))
        {
            Cluster.DescribeMachines();
        }
    }

    /// <summary>Runs the whole program, with the election of its leader.</summary>
    public Task<SweepOutcome> While(Func<Task<SweepOutcome>> story) =>
        run.While(stop => OperatorProgram.Run(run.Api, "test", _options, Services, stop), story);

    /// <summary>Runs only some controllers, so that no other repeats a request that these forget.</summary>
    public async Task<SweepOutcome> While(Action<Wiring> controllers, Func<Task<SweepOutcome>> story)
    {
        var client = new KubernetesClient(run.Api);
        var events = new EventRecorder(Cluster.Client, Services, "daytwo.dev/operator", "test");
        using var wiring = new Wiring(client, LeaderFence.Open(Services.Clock), events, Services, _options);
        controllers(wiring);
        return await run.While(wiring.Host.Run, story);
    }

    /// <summary>Waits until no task is left and the control plane's Lease is free.</summary>
    public Task UntilIdle() => run.Until(
        "no task is left and the Lease is free",
        () => Cluster.All(Kinds.HostTasks).Count == 0 && Cluster.LeaseHolder is null,
        TimeSpan.FromMinutes(2));
}
