using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Packages;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>Tests a machine before and after an update. A Node is also Ready when no pod starts on it, or reaches anything.</summary>
/// <remarks>
/// The pod is that of config/manager/network_test.yaml. Only its sandbox starts, so it needs no image, and the connections are made from
/// here within its network namespace.
/// </remarks>
internal sealed class MachineTrial(Machine machine)
{
    private const string DaemonSet = "daytwo-network-test";
    private const string PodLogs = "/var/log/pods";
    private const int MaxResolverBytes = 64 << 10;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(3);

    /// <summary>After a boot, services wait for each other, and the pod network for its own pods.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);

    /// <exception cref="HostException">Something does not work.</exception>
    public async Task Run(TestOrder order, CancellationToken ct)
    {
        IPAddress? api = null;
        if (order.ApiService is not null && !IPAddress.TryParse(order.ApiService, out api))
        {
            throw new HostException($"test.apiService: '{order.ApiService}' is not an IP address");
        }

        if (await new Poll(machine.Time, PollInterval, Limit).UntilHealthy(Fault, ct) is { } fault)
        {
            throw new HostException(fault);
        }

        async Task<string?> Fault()
        {
            var ofServices = await ServiceFault(ct);
            return ofServices is null && api is not null ? await PodFault(api, order.Dns, ct) : ofServices;
        }
    }

    /// <summary>The pod's sandbox, and whether that reaches its name server; null while there is none.</summary>
    public async Task<(string Sandbox, bool HasDns)?> FindPod(CancellationToken ct) =>
        Sandbox() is { } sandbox ? (sandbox, await DnsFault(sandbox, ct) is null) : null;

    private async Task<string?> ServiceFault(CancellationToken ct)
    {
        foreach (var component in ProfileFile.Read(machine.Files)?.Components ?? [])
        {
            if (await machine.Components[component.Unit].Diagnose(ct) is { } fault)
            {
                return $"{component.Program} does not work ({fault}); '{ComponentCommands.Of(component.Unit).Log}' shows why";
            }
        }

        return null;
    }

    private async Task<string?> PodFault(IPAddress api, bool needsDns, CancellationToken ct)
    {
        if (Sandbox() is not { } sandbox)
        {
            return $"the pod that tests the pod network does not start; 'kubectl -n daytwo-system get events' shows why, for {DaemonSet}";
        }

        if (await Unreached(sandbox, new IPEndPoint(api, 443), ct) is { } ofApi)
        {
            return $"the pod network does not work: a new pod does not reach the Service kubernetes {ofApi}";
        }

        if (!needsDns)
        {
            return null;
        }

        var ofDns = await DnsFault(sandbox, ct);
        return ofDns is null
            ? null
            : $"the pod network or DNS does not work: a new pod does not reach its name server {ofDns}. "
                + "If the cluster has no DNS, add 'PodNetwork/DNS' to spec.acknowledge";
    }

    /// <summary>The folder of its process in /proc. Kubelet names a pod's log folder and its cgroup after the pod's UID.</summary>
    private string? Sandbox()
    {
        var files = machine.Files;
        var logs = files.HasFolder(PodLogs) ? Directory.GetDirectories(files.Locate(PodLogs), $"daytwo-system_{DaemonSet}-*") : [];
        string[] pods = [.. logs.Select(folder => folder.Split('_')[^1])];
        var first = ProcessTable.Text(files.Locate("/proc/1/cgroup"));
        return ProcessTable.Read(files.Locate("")).Select(process => files.Locate($"/proc/{process.Id}")).LastOrDefault(IsInPod);

        bool IsInPod(string process)
        {
            // The runtime's own processes pass through that cgroup with the machine's network.
            return pods.Contains(ControlGroup.PodOf(ProcessTable.Text(process + "/cgroup"), first))
                && new FileInfo(process + "/ns/net").LinkTarget != files.LinkTarget("/proc/self/ns/net")
                && !ProcessTable.Text(process + "/comm").StartsWith("runc", StringComparison.Ordinal);
        }
    }

    private async Task<string?> DnsFault(string sandbox, CancellationToken ct) =>
        NameServer(sandbox) is { } server ? await Unreached(sandbox, new IPEndPoint(server, 53), ct) : "(it has none)";

    internal static IPAddress? NameServer(string sandbox) => ResolverText(sandbox + "/root/etc/resolv.conf").Split('\n')
        .Select(line => line.Split(' ') is ["nameserver", var text] && IPAddress.TryParse(text, out var address) ? address : null)
        .FirstOrDefault(address => address is not null);

    /// <returns>Empty for all but a small plain file.</returns>
    private static string ResolverText(string path)
    {
        var text = FileStatus.Of(path) is { Kind: FileKind.Regular } ? ProcessOwner.Root.Read(path) : "";
        return text.Length <= MaxResolverBytes ? text : "";
    }

    private async Task<string?> Unreached(string sandbox, IPEndPoint target, CancellationToken ct)
    {
        using var late = new CancellationTokenSource(ConnectLimit, machine.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, ct);
        try
        {
            await Kernel.Current.ConnectFrom(sandbox + "/ns/net", target, either.Token);
            return null;
        }
        catch (Exception e) when (e is SocketException or HostException)
        {
            return $"at {target} ({e.Message})";
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return $"at {target} (no answer)";
        }
    }
}
