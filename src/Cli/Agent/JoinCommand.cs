using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Machines;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Joining;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Waiting;
using Surroundings = Daytwo.Cli.CommandLine.Surroundings;

namespace Daytwo.Cli.Agent;

/// <summary><c>daytwo agent join</c>: what a machine of a NodePool runs when it boots for the first time.</summary>
internal static class JoinCommand
{
    /// <summary>As long as the token of a machine is valid.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    public static Command Create(Surroundings around)
    {
        var file = new Argument<string>("FILE") { Description = "The join file that the operator wrote for this machine; deleted after use" };
        return new Command("join", "Make this machine a worker of a cluster; machines of a NodePool start it") { file }
            .WithExamples("daytwo agent join /var/lib/daytwo/join.json")
            .Runs(async (parsed, ct) =>
            {
                var path = InputFile.Find(parsed.GetValue(file)!);
                var order = JoinOrder.Read(InputFile.Text("FILE", path));
                if (!await new Poll(around.Time, RetryDelay, Timeout).Until(() => Try(around, order, ct), ct))
                {
                    throw new CliException($"{order.Name} did not join within {Timeout.TotalMinutes:0} minutes");
                }

                File.Delete(path);
                around.Output.WriteLine($"{order.Name} is a worker of the cluster");
                return ExitCode.Success;
            });
    }

    private static async Task<bool> Try(Surroundings around, JoinOrder order, CancellationToken ct)
    {
        try
        {
            var server = new Uri(order.Server);
            using var transport = new HttpApiTransport(
                new ClusterConnection
                {
                    Servers = [server],
                    CertificateAuthority = PemSource.Text("the order to join", System.Text.Encoding.ASCII.GetBytes(order.Authority)),
                    Credentials = new StaticToken(order.Token),
                },
                around.Time);
            var join = new WorkerJoin(
                Machine.This(around.Time),
                order,
                new KubernetesClient(transport),
                OwnAddress(server),
                ThisProgram.Published("a worker needs"),
                around.Output.WriteLine);
            await join.Run(ct);
            return true;
        }
        catch (Exception e) when (
            e is HostException or BootstrapException or ApiErrorException or ApiUnreachableException or SocketException)
        {
            around.Error.WriteLine(e.Message);
            return false;
        }
    }

    /// <summary>The address by which this machine speaks with the cluster. No packet is sent.</summary>
    private static string OwnAddress(Uri server)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Connect(server.Host, server.Port);
        return ((IPEndPoint)socket.LocalEndPoint!).Address.ToString();
    }
}
