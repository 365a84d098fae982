using System.Runtime.Versioning;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Ssh;
using Daytwo.AgentApi;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Programs;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;
using Daytwo.Platforms;

namespace Daytwo.Cli.Clusters;

/// <summary>Reaches the machines of a cluster as its spec says.</summary>
/// <param name="program">The published program, which machines get.</param>
[method: SupportedOSPlatform("linux")]
internal sealed class SshMachines(SshSpec ssh, string program) : IMachines
{
    private static readonly SemaphoreSlim KnownHostsTurn = new(1);

    private readonly SshConnection _connection = new(program);

    public string Program => program;

    public Task<HostSession> Open(MachineSpec machine, CancellationToken ct) => _connection.Open(Target(machine), ct);

    public async Task Trust(MachineSpec machine, Func<string, Task> confirm, CancellationToken ct)
    {
        var shown = await KnownHosts.Shown(Target(machine), ct);
        if (shown.IsKnown)
        {
            return;
        }

        await confirm(shown.Fingerprint);
        // ssh-keygen writes the file anew, and would lose the key that is added for another machine meanwhile.
        await KnownHostsTurn.WaitAsync(ct);
        try
        {
            await Remember(machine, shown, ct);
        }
        finally
        {
            KnownHostsTurn.Release();
        }
    }

    public IProgramSource Programs(ProgramFinder finder) => new CatalogPrograms(finder, program);

    public ApiLink Link(ClusterSpec spec, ClusterConnection connection, TimeProvider time, string? except = null) =>
        new(Api(spec, connection, time, except));

    /// <inheritdoc cref="IMachines.Link"/>
    public HttpApiTransport Api(ClusterSpec spec, ClusterConnection connection, TimeProvider time, string? except = null)
    {
        var others = spec.Controllers.Where(controller => controller.Name != except).ToArray();
        var reaching = connection;
        if (others.Length < spec.Controllers.Count && connection.Proxy is null)
        {
            // The kubeconfig may lead through the control plane machine that is about to stop. Then the others take over.
            var servers = others.Select(other => new Uri(ClusterSpec.ServerOf(other)));
            reaching = connection with { Servers = [.. connection.Servers, .. servers] };
        }

        if (reaching.Servers.All(server => server.IsLoopback))
        {
            // Something on this machine leads there.
            return new HttpApiTransport(reaching, time);
        }

        var through = Target(others.FirstOrDefault() ?? spec.Controllers[0]);
        var local = connection.Servers.Where(server => server.IsLoopback).Select(server => (server.IdnHost, server.Port)).ToHashSet();
        return new HttpApiTransport(reaching, time, new HttpTransportOptions
        {
            Connect = (server, ct) => local.Contains((server.Host.Trim('[', ']'), server.Port))
                ? new ValueTask<Stream>(Platform.Current.Connect(server, ct))
                : new ValueTask<Stream>(SshConnection.Tunnel(through, server.Host, server.Port)),
        });
    }

    private async Task Remember(MachineSpec machine, ShownKey confirmed, CancellationToken ct)
    {
        await KnownHosts.Forget(Target(machine), ct);
        var isKept = false;
        try
        {
            await (await _connection.Open(Target(machine) with { IsNew = true }, ct)).DisposeAsync();
            // Another machine may have answered in between.
            isKept = await KnownHosts.Shown(Target(machine), ct) == confirmed with { IsKnown = true };
        }
        finally
        {
            await (isKept ? Task.CompletedTask : KnownHosts.Forget(Target(machine), CancellationToken.None));
        }

        if (!isKept)
        {
            throw new HostException($"ssh has not kept {confirmed.Fingerprint} as the key of {machine.Name}: check its UserKnownHostsFile");
        }
    }

    private SshTarget Target(MachineSpec machine) => Target(ssh, machine);

    /// <summary>A machine may have a user and a port of its own.</summary>
    public static SshTarget Target(SshSpec ssh, MachineSpec machine)
    {
        var address = SshAddress.Parse(machine.Ssh ?? machine.Address);
        return new SshTarget(machine.Name, address?.Host ?? machine.Ssh ?? machine.Address)
        {
            User = address?.User ?? ssh.User,
            Port = address?.Port ?? ssh.Port,
            Configuration = ssh.Config,
        };
    }
}
