using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Spec;
using Daytwo.Bootstrap.Upkeep;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Pki.Keys;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster apply</c>, once the machines exist.</summary>
/// <param name="ec2">Null when they are not made on EC2.</param>
internal sealed class ApplyRun(
    Surroundings around, ClusterSpec spec, SshMachines machines, ClusterBuilder builder, Ec2Machines? ec2) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private HttpApiTransport? _turn;

    /// <param name="kubeconfig">Where the administrator's kubeconfig goes; null for the usual place, unless one is there.</param>
    public async Task Run(string? kubeconfig, CancellationToken ct)
    {
        var path = kubeconfig ?? spec.Name + ".kubeconfig";
        var built = await builder.Apply(
            authority => !spec.Adopted && (kubeconfig is not null || !Administrator.HasKubeconfig(path, authority)),
            (administrator, token) =>
            {
                if (administrator is not null)
                {
                    Save(path, administrator);
                }

                return AcquireLock(ClusterOptions.Connection(path, around.Time), token);
            },
            ct);
        if (built.Administrator is { } created)
        {
            Save(path, created);
            around.Output.WriteLine($"wrote {path}");
        }

        await Complete(built, () => ClusterOptions.Connection(path, around.Time), ct);
    }

    /// <summary>As someone who can use the cluster already.</summary>
    public async Task Run(ClusterConnection connection, CancellationToken ct) =>
        await Complete(await builder.Apply(_ => false, (_, token) => AcquireLock(connection, token), ct), () => connection, ct);

    public void Dispose() => _turn?.Dispose();

    private void Save(string path, Administrator administrator) =>
        PrivateFile.Write(path, administrator.Kubeconfig(spec.Name, spec.Server));

    private async Task Complete(BuiltCluster built, Func<ClusterConnection> connection, CancellationToken ct)
    {
        if (!spec.Adopted)
        {
            // Also when no machine has changed: the last run may have ended before it came to this.
            using var transport = machines.Api(spec, connection(), around.Time);
            var client = new KubernetesClient(transport);
            await new ClusterReadiness(client, around.Time).Api(Timeout, ct);
            if (ec2 is not null)
            {
                await ec2.NotePools(client, ct);
            }

            // Before the Nodes of new machines get their ranges: agents set routes to machines that are described.
            await ClusterDescription.Update(client, spec, what => ClusterCommand.Progress(around)(spec.Name, what), ct);
            await ClusterObjects.Create(client, spec, ct);
            await new ClusterReadiness(client, around.Time).Nodes(spec, Timeout, ct);
            await NodeRanges.Write(client, built.PodRanges, ct);
            if (ec2 is not null)
            {
                await ec2.Identify(client, ct);
            }
        }

        around.Output.WriteLine(PlanText.Summary(built.Done));
    }

    private async Task<IAsyncDisposable?> AcquireLock(ClusterConnection connection, CancellationToken ct)
    {
        if (await WriteStop.IsOn(spec, machines.Open, ct))
        {
            return null;
        }

        _turn = machines.Api(spec, connection, around.Time);
        return await ControlPlaneTurn.Take(_turn, ControlPlaneTurn.Identity("daytwo cluster apply"), around, ct);
    }
}
