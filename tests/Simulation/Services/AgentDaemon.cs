using Daytwo.Agent;
using Daytwo.AgentApi;
using Daytwo.Cli.Operation;
using Daytwo.Cli.Version;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Transport;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Services;

/// <summary>The real agent, as 'daytwo agent' starts it.</summary>
internal sealed class AgentDaemon(Launch launch) : Daemon(launch, isDaytwo: true)
{
    public const string Name = "daytwo-agent";

    private readonly CancellationTokenSource _stop = new();

    public static bool Runs(Process process) => process is { IsDaytwo: true, Name: Name };

    public override Task Start()
    {
        Process.Start(Run);
        return base.Start();
    }

    public override Task Terminate() => IsStarted ? _stop.CancelAsync() : base.Terminate();

    private async Task Run()
    {
        var login = Kubeconfig.Parse(Computer.Disk.Read(Flag("kubeconfig")));
        var connection = new ClusterConnection
        {
            Servers = [login.Server],
            CertificateAuthority = OnDisk(login.Authority),
            Credentials = new ClientCertificateFiles(OnDisk(login.Certificate), OnDisk(login.Certificate), Process),
        };
        using var transport = new HttpApiTransport(connection, Process, ApiHealthChecks.OfAgent);
        var options = new AgentOptions { Version = VersionInfo.Current.Version, ChecksJobs = true };
        try
        {
            await AgentProgram.Run(transport, Computer.AsSeenBy(Process), options, World.ServicesOf(Process), _stop.Token);
            Exit("");
        }
        catch (HostException e)
        {
            Exit(e.Message);
        }
    }

    private PemSource OnDisk(string path) => PemSource.File(Computer.Disk.Root + path);
}
