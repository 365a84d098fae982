using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Election;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Hosting;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Probes;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator;

/// <summary>What all controllers of the operator share, and where they register to be run, awaited and disposed.</summary>
internal sealed class Wiring : IDisposable
{
    /// <summary>Their objects have the name of their machine.</summary>
    private static readonly ResourceType[] OfMachines = [Kinds.Hosts.Type, Kinds.HostTasks.Type, Kinds.NodeClaims.Type, Node.Resource.Type];

    private readonly Stack<IDisposable> _owned = [];

    public Wiring(KubernetesClient client, LeaderFence fence, EventRecorder events, RuntimeServices services, OperatorOptions options)
    {
        (Client, Fence, Events, Services, Options) = (client, fence, events, services, options);
        // What another process knows better would keep an alert firing, or hide it.
        Metrics = services.Metrics.While(() => fence.IsOpen);
        Host = new OperatorHost(services).Use(events);
        Ready = new HealthChecks().Add(Host);
        Shared = new SharedInformers(this);
        Hosts = new HostReader(client, Shared.Hosts, services.Time);
        Gate = Own(new GateKeeper(client, Shared, options.Kinds, services.Time));
    }

    /// <summary>Sends changes only while this process leads.</summary>
    public KubernetesClient Client { get; }

    public LeaderFence Fence { get; }

    public IEventRecorder Events { get; }

    public RuntimeServices Services { get; }

    public OperatorOptions Options { get; }

    /// <summary>Shown only while this process leads.</summary>
    public MetricsRegistry Metrics { get; }

    public OperatorHost Host { get; }

    public HealthChecks Ready { get; }

    public SharedInformers Shared { get; }

    /// <summary>The machines as plans may see them. The informer has their reports as they were written.</summary>
    public HostReader Hosts { get; }

    /// <summary>Keeps long operations apart.</summary>
    public GateKeeper Gate { get; }

    public TimeProvider Time => Services.Time;

    /// <summary>Runs an informer; the operator is ready only while it has a current copy.</summary>
    public T Follow<T>(T informer) where T : IInformer
    {
        Host.Add(informer);
        Ready.Add(informer);
        return informer;
    }

    /// <summary>Adds a controller that observes, decides and acts. The caller says what it watches.</summary>
    public Controller Reconcile<TDecisions, TSeen, TStatus, TEffect>(
        string name, IEffects<TSeen, TStatus, TEffect> effects, int workers = 1)
        where TDecisions : IRules<TSeen, TStatus, TEffect>
        where TSeen : class
        where TEffect : class
    {
        var reconciler = new ObserveDecideAct<TDecisions, TSeen, TStatus, TEffect>(effects, Events, Time);
        var options = new ControllerOptions { Workers = workers, Namesakes = OfMachines };
        var controller = Own(new Controller(name, reconciler, Services, options));
        Host.Add(controller);
        return controller;
    }

    /// <summary>For a controller with one worker: there is one turn at the control plane.</summary>
    /// <param name="identity">Holds that turn. Each controller needs its own, or two would hold it at once.</param>
    /// <param name="label">On tasks: the object that ordered them.</param>
    public HostOrders Orders(string identity, string label) =>
        new(Client, Shared.Tasks, new ControlPlaneLock(Client, identity, Services), label);

    /// <summary>Disposes it when the operator has stopped.</summary>
    public T Own<T>(T resource) where T : IDisposable
    {
        _owned.Push(resource);
        return resource;
    }

    public void Dispose()
    {
        while (_owned.TryPop(out var resource))
        {
            resource.Dispose();
        }
    }
}
