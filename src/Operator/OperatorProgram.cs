using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.AdmissionRules;
using Daytwo.Operator.CertificateRequests;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.EtcdBackups;
using Daytwo.Operator.EtcdClients;
using Daytwo.Operator.EtcdUpkeep;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.KeyCopies;
using Daytwo.Operator.MachineCopies;
using Daytwo.Operator.MachineEvents;
using Daytwo.Operator.NodePools;
using Daytwo.Operator.NodePools.Joining;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.Repairs;
using Daytwo.Operator.RestoreDrills;
using Daytwo.Operator.RuleExceptions;
using Daytwo.Operator.Spreading;
using Daytwo.Runtime;
using Daytwo.Runtime.Definitions;
using Daytwo.Runtime.Election;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Hosting;
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Probes;
using Daytwo.Runtime.Warnings;

namespace Daytwo.Operator;

/// <summary>The whole operator: elects a leader, reconciles the kinds it is given, and serves metrics and probes.</summary>
public static class OperatorProgram
{
    private const string Component = "daytwo.dev/operator";

    /// <param name="transport">The connection to the Kubernetes API, which the caller disposes.</param>
    /// <param name="host">The address of the API, for metrics.</param>
    /// <param name="stop">Requests a graceful shutdown.</param>
    /// <returns>How it ended. After <see cref="HostExit.LeadershipLost"/> the process should exit with an error, to be restarted.</returns>
    public static async Task<HostExit> Run(
        IApiTransport transport, string host, OperatorOptions options, RuntimeServices services, CancellationToken stop)
    {
        var direct = new KubernetesClient(new MeteredTransport(new WarningTransport(transport, services.Loggers), services, host));
        using var elector = options.LeaderElect
            ? new LeaderElector(
                direct,
                new LeaseReference(options.Namespace, options.LeaseName, options.Identity) { Predecessors = options.Predecessors },
                services)
            : null;
        var fence = elector?.Fence ?? LeaderFence.Open(services.Clock);
        var events = new EventRecorder(direct, services, Component, options.Identity);
        var client = new KubernetesClient(
            new DeclaredStatusTransport(new FencedTransport(direct.Transport, fence), services.Loggers, events));
        using var wiring = new Wiring(client, fence, events, services, options);
        if (elector is not null)
        {
            wiring.Host.Use(elector);
        }

        wiring.Metrics.Gauge("daytwo_operator_active", "1 in the process that works on the cluster; absent in others.").With().Set(1);
        MachineEventWriter.Start(wiring.Shared, fence, events);
        (ResourceType Kind, Action<Wiring> AddTo)[] controllers =
        [
            (Kinds.EtcdBackups.Type, EtcdBackupController.AddTo),
            // Without machines it says that none can restore anything.
            (Kinds.EtcdBackups.Type, DrillController.AddTo),
            (Kinds.EtcdBackups.Type, EtcdClientController.AddTo),
            (Kinds.EtcdBackups.Type, KeyCopyController.AddTo),
            (Kinds.EtcdBackups.Type, MachineCopyController.AddTo),
            (Kinds.AdmissionRules.Type, into => AdmissionRuleController.AddTo(into, host)),
            (Kinds.RuleExceptions.Type, RuleExceptionController.AddTo),
            (Kinds.Hosts.Type, HostController.AddTo),
            (Kinds.Hosts.Type, EtcdUpkeepController.AddTo),
            (Kinds.Hosts.Type, RepairController.AddTo),
            (Kinds.Hosts.Type, FenceController.AddTo),
            (Kinds.Hosts.Type, RebootMarkController.AddTo),
            // Agents renew their own certificates whether or not the operator renews others.
            (Kinds.Hosts.Type, CertificateRequestController.AddTo),
            (Kinds.CertRotations.Type, CertRotationController.AddTo),
            (Kinds.NodeUpgrades.Type, NodeUpgradeController.AddTo),
            // It has the rights to evict pods only for upgrades.
            (Kinds.NodeUpgrades.Type, PodSpreader.AddTo),
            (Kinds.NodePools.Type, NodePoolController.AddTo),
        ];
        foreach (var controller in controllers.Where(controller => options.Kinds.Has(controller.Kind)))
        {
            controller.AddTo(wiring);
        }

        if (options.LeaderWork is { } work)
        {
            wiring.Host.AddLeaderWork(ending => work(client, ending));
        }

        await using var probes = await ServeProbes(options, services, wiring.Ready, stop);
        await using var health = await ProbeServer.StartHealth(
            options.HealthAddress, new HealthChecks(), wiring.Ready, services.Loggers, stop);
        return await wiring.Host.Run(stop);
    }

    private static async Task<ProbeServer?> ServeProbes(
        OperatorOptions options, RuntimeServices services, HealthChecks ready, CancellationToken stop)
    {
        if (options.ProbeAddress is not { } address)
        {
            return null;
        }

        ProcessMetrics.Register(services.Metrics);
        // Machines that join the cluster get their agent from here.
        var programs = WorkerPrograms.OfProcess.Served;
        var server = new ProbeServer(address, services.Metrics, new HealthChecks(), ready, services.Loggers, programs);
        await server.Start(stop);
        return server;
    }
}
