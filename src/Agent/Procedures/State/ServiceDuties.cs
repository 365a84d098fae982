using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Health;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.Pki;
using Daytwo.Platforms;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.State;

/// <summary>What a service does for the cluster. Its health check also passes when it locks everybody out, or reports to nobody.</summary>
/// <remarks>Only what worked before a change must work after it, so an API that is down judges nothing.</remarks>
internal sealed partial class ServiceDuties(Machine machine, string unit, IReadOnlyList<Duty> duties)
{
    /// <summary>Many programs answer their health check before they read the setting that ends them.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(5);

    /// <summary>A kubelet renews its Lease and updates its Node every ten seconds.</summary>
    private static readonly TimeSpan KubeletSettling = TimeSpan.FromSeconds(15);

    public static async Task<ServiceDuties> Read(Machine machine, string unit, CancellationToken ct)
    {
        var working = new List<Duty>();
        foreach (var duty in machine.HasNetwork ? All(machine, ProfileFile.ProgramOf(unit, machine.Files)) : [])
        {
            if (await duty.Fault(ct) is null)
            {
                working.Add(duty);
            }
        }

        return new ServiceDuties(machine, unit, working);
    }

    /// <summary>Call it when the service has passed its health check.</summary>
    /// <returns>What it no longer does; null when it does all.</returns>
    public async Task<string?> Neglected(CancellationToken ct)
    {
        var program = ProfileFile.ProgramOf(unit, machine.Files);
        // The load balancer is about to send clients to an apiserver, so that one gets no time.
        if (program == "kube-apiserver" && await FirstFault(ct) is { } early)
        {
            return early;
        }

        var process = (await machine.Components[unit].ReadState(ct)).MainProcess;
        await Task.Delay(program == "kubelet" ? KubeletSettling : Settling, machine.Time, ct);
        if ((await machine.Components[unit].ReadState(ct)).MainProcess != process)
        {
            return $"it exits again; '{ComponentCommands.Of(unit).Log}' shows why";
        }

        return await new Poll(machine.Time, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(10)).UntilHealthy(() => FirstFault(ct), ct);
    }

    private static Duty[] All(Machine machine, string program)
    {
        var flags = ClusterProcesses.FlagsOf(program, machine.Files) ?? new Dictionary<string, string>();
        return program switch
        {
            "etcd" =>
            [
                new("backups and other machines do not reach it", ct => Connect(flags.GetValueOrDefault("advertise-client-urls"), ct)),
                new("the other members do not reach it", ct => Connect(flags.GetValueOrDefault("initial-advertise-peer-urls"), ct)),
            ],
            "kube-apiserver" => new ApiDuties(machine, flags).OfApiServer(),
            "kubelet" => [.. new ApiDuties(machine, flags).OfKubelet(), new("its --cluster-dns does not answer", ct => ReachDns(machine, ct)), NewPods()],
            "containerd" => [new("it lacks the sandbox image that every pod needs", ct => GetSandboxImage(machine, ct)), NewPods()],
            SchedulerSync.Program => [new("it schedules nothing", ct => AwaitScheduler(machine, ct))],
            "kube-controller-manager" or "kube-proxy" =>
                [new("its --master does not answer", ct => Connect(CurrentFlag(machine, program, "master"), ct))],
            _ => [],
        };

        Duty NewPods() => new ApiDuties(machine, ClusterProcesses.FlagsOf("kubelet", machine.Files) ?? flags).OfNewPods();
    }

    private static async Task Connect(string? addresses, CancellationToken ct)
    {
        if (Uri.TryCreate(addresses?.Split(',')[0], UriKind.Absolute, out var address))
        {
            await using var connection = await Platform.Current.Connect(new DnsEndPoint(address.IdnHost, address.Port), ct);
        }
    }

    private static string? CurrentFlag(Machine machine, string program, string name) =>
        ClusterProcesses.FlagsOf(program, machine.Files)?.GetValueOrDefault(name);

    private static async Task AwaitScheduler(Machine machine, CancellationToken ct)
    {
        if (ClusterProcesses.ServiceOf(SchedulerSync.Program, machine.Files) is not { } scheduler)
        {
            throw new HostException("it does not run");
        }

        var poll = new Poll(machine.Time, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(15));
        var fault = await poll.Until(() => SchedulerSync.Check(scheduler.Unit, scheduler.Flags, machine.Files, ct), one => one is null, ct);
        if (fault is not null)
        {
            throw new HostException("it cannot read the cluster");
        }
    }

    private static Task ReachDns(Machine machine, CancellationToken ct) =>
        IPAddress.TryParse(CurrentFlag(machine, "kubelet", "cluster-dns")?.Split(',')[0], out var server)
            ? Connect($"tcp://{new IPEndPoint(server, 53)}", ct)
            : Task.CompletedTask;

    private static Task GetSandboxImage(Machine machine, CancellationToken ct) =>
        machine.Containers.PullIfMissing(SandboxImage().Match(machine.Files.Read("/etc/containerd/config.toml") ?? "").Value, ct);

    private async Task<string?> FirstFault(CancellationToken ct)
    {
        foreach (var duty in duties)
        {
            if (await duty.Fault(ct) is { } fault)
            {
                return fault;
            }
        }

        return null;
    }

    [GeneratedRegex("(?<=sandbox = \")[^\"]+")]
    private static partial Regex SandboxImage();
}

/// <param name="Failure">What it means when the try throws.</param>
internal sealed record Duty(string Failure, Func<CancellationToken, Task> Try)
{
    public TimeSpan Limit { get; init; } = TimeSpan.FromSeconds(20);

    public async Task<string?> Fault(CancellationToken ct)
    {
        using var deadline = new TimeLimit(Limit, ct);
        try
        {
            await Try(deadline.Token);
            return null;
        }
        catch (Exception e) when (e is HostException or HttpRequestException or SocketException or PkiException or UriFormatException)
        {
            return $"{Failure} ({e.GetBaseException().Message})";
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return $"{Failure} (no answer within {Limit.TotalSeconds:0} s)";
        }
    }
}
