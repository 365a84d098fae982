using System.Runtime.InteropServices;
using Daytwo.Cli.Operation;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Services;

/// <summary>A replica of the real operator, as 'daytwo operator' starts it in a pod.</summary>
internal static class OperatorContainer
{
    public const string App = "operator", Name = "daytwo-operator";

    /// <summary>Where the kubelet keeps the CAs that pods trust.</summary>
    public const string Authorities = "/var/lib/kubelet/pods/ca.crt";

    public const string Token = "system:serviceaccount:daytwo-system:daytwo";

    public static bool Runs(Process process) => process.IsDaytwo && process.Name.StartsWith(Name, StringComparison.Ordinal);

    public static async Task Run(Process process, string pod)
    {
        // The other replica needs a moment to take over.
        process.AtEnd(() => process.World.Hindrances.Note(process));
        using var stop = new CancellationTokenSource();
        process.Handlers[PosixSignal.SIGTERM] = _ => stop.Cancel();
        var (world, disk) = (process.World, process.Computer!.Disk);
        var connection = new ClusterConnection
        {
            Servers = [new Uri($"https://{Network.ApiService}:443")],
            CertificateAuthority = PemSource.File(disk.Root + Authorities),
            Credentials = new StaticToken(Token),
        };
        using var transport = new HttpApiTransport(connection, process, ApiHealthChecks.OfPod);
        using var apiServers = new ApiServerTransports(connection, process);
        var options = new OperatorOptions
        {
            Identity = $"{pod}-{world.Chance.Next():x8}",
            Predecessors = pod + "-",
            ConnectTo = apiServers.ConnectTo,
            ConnectToApi = apiServers.ConnectToApi,
            SpoolDirectory = world.Home,
        };
        await OperatorProgram.Run(transport, connection.Servers[0].Authority, options, world.ServicesOf(process), stop.Token);
        process.Kill();
    }
}
