using Daytwo.Agent.Balancing;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Renewal;
using Daytwo.Agent.Reporting;
using Daytwo.Agent.Routes;
using Daytwo.Agent.Signing;
using Daytwo.Agent.Tasks;
using Daytwo.Agent.Upkeep;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Definitions;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Hosting;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;
using Daytwo.Runtime.Warnings;

namespace Daytwo.Agent;

/// <summary>The agent of a machine: reports what the machine is, does one task at a time, and renews its own certificate.</summary>
public static class AgentProgram
{
    /// <param name="transport">The connection to the Kubernetes API, which the caller disposes.</param>
    /// <param name="stop">Requests a graceful shutdown.</param>
    /// <exception cref="HostException">The machine belongs to no cluster.</exception>
    public static async Task Run(
        IApiTransport transport, Machine machine, AgentOptions options, RuntimeServices services, CancellationToken stop)
    {
        // A stop that comes now is no failure, and takes effect below.
        var profile = await Profile(machine, CancellationToken.None);
        var logger = services.Loggers.CreateLogger("Daytwo.Agent");
        var client = new KubernetesClient(
            new DeclaredStatusTransport(new WarningTransport(transport, services.Loggers), services.Loggers, NoEvents.Instance));
        var tasks = new Informer<HostTask>(
            client, Kinds.HostTasks, services, new InformerOptions { FieldSelector = "metadata.name=" + profile.Name });
        using var reporter = new HostReporter(client, machine, profile, options, services);
        using var heartbeat = new Heartbeat(client, machine, profile.Name, reporter, services);
        reporter.BeforeReport = heartbeat.Begin;
        var renewals = new MachineRenewal(client, profile, services.Time);
        var effects = new TaskEffects(client, machine, profile, tasks, new TaskJournal(machine.Files), renewals, reporter);
        using var controller = new Controller(
            "hosttask", new ObserveDecideAct<TaskDecisions, TaskSeen, HostTaskStatus, TaskOrder>(effects, NoEvents.Instance, services.Time), services)
            .For(tasks);
        var renewal = new OwnRenewal(machine, profile, renewals, options, services);
        var nodes = new Informer<Node>(client, Node.Resource, services);
        var claims = new Informer<NodeClaim>(client, Kinds.NodeClaims, services);
        var record = new ClusterRecord(client, services.Time);
        using var routes = new PodRoutes(machine, profile, nodes, claims, record, logger);
        using var nodeRoutes = new Controller("noderoutes", routes, services).For(nodes, PodRoutes.Concerns);
        var network = new PodNetworkWatch(machine, PodNetworkWatch.ListTables, Note, logger);
        // Apart, because the cluster may not have the kind yet.
        using var claimRoutes = new Controller("claimroutes", routes, services).For(claims).Reads(nodes);
        var host = new OperatorHost(services).Add(tasks).Add(controller);
        var requests = new Informer<CertificateSigningRequest>(
            client, CertificateSigningRequest.Resource, services, new InformerOptions { FieldSelector = "spec.signerName=" + Kinds.Signer });
        using var signing = new Controller("certificaterequest", new RequestSigner(client, machine, profile, requests), services).For(requests);
        if (profile.IsController)
        {
            host.Add(requests).Add(signing);
        }

        if (PodRoutes.AreOurs(machine))
        {
            host.Add(nodes).Add(nodeRoutes).Add(claims).Add(claimRoutes).AddLeaderWork(network.Run);
        }

        if (profile.Components.Any(component => component.Program == "haproxy"))
        {
            host.AddLeaderWork(new FormerWorkers(machine, logger).Run);
        }

        if (!profile.Adopted && profile.Components.Any(component => component.Program == "kubelet"))
        {
            host.AddLeaderWork(new RevisionWatch(client, machine, profile, () => tasks.Visibility.Seen, logger).Run);
        }

        if (options.ChecksJobs)
        {
            var jobs = new JobWatch((job, ct) => JobWatch.Check(machine, job, ct), reporter.IsCalm, reporter.NoteObstacles);
            host.AddLeaderWork(ct => jobs.Run(services.Time, ct));
        }

        var spot = new SpotWatch(machine, reporter);
        if (spot.IsNeeded)
        {
            host.AddLeaderWork(spot.Run);
        }

        SystemdNotification.Ready();
        await host
            .AddLeaderWork(effects.Resume)
            .AddLeaderWork(reporter.Run)
            .AddLeaderWork(heartbeat.Run)
            .AddLeaderWork(renewal.Run)
            .AddLeaderWork(new TimerWatch(client, machine, profile.Name, reporter.NoteTimer, logger).Run)
            .AddLeaderWork(new RollbackWatch(machine, logger).Run)
            .AddLeaderWork(new TrialWatch(machine, reporter.Hurry, logger).Run)
            .Run(stop);

        void Note(PodNetworkState pods)
        {
            reporter.PodNetwork = pods;
            reporter.Hurry();
        }
    }

    private static async Task<HostProfile> Profile(Machine machine, CancellationToken ct)
    {
        await using var session = await HostSession.Here("this machine", machine, ct);
        return (await session.Ask(Verbs.Facts, Nothing.Value, ct)).Profile
            ?? throw new HostException("this machine belongs to no cluster that Daytwo looks after; 'daytwo cluster apply' puts the agent where it is needed");
    }

    /// <summary>Agents may not write events, which could claim anything about other objects.</summary>
    private sealed class NoEvents : IEventRecorder
    {
        public static NoEvents Instance { get; } = new();

        public void Record(ObjectReference regarding, Notice notice)
        {
        }
    }
}
