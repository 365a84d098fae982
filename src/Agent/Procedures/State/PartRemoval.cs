using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;
using Daytwo.Platforms;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.State;

/// <summary>Ends parts of a machine that something else has replaced.</summary>
/// <remarks>Guarantee: a part that nothing has replaced goes on.</remarks>
internal sealed class PartRemoval(Machine machine)
{
    private const string Proxy = "kube-proxy";
    private const int Attempts = 5;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Called before anything is removed.</summary>
    /// <exception cref="HostException">New pods would have no network.</exception>
    public void CheckNetwork(HostPlan plan)
    {
        var removed = plan.Changes.Where(change => change.Kind == ChangeKind.RemoveFile).Select(change => change.Subject).ToArray();
        if (removed.FirstOrDefault(path => path.StartsWith(PodNetworks.Folder, StringComparison.Ordinal)) is { } network
            && PodNetworks.Of(machine.Files).All(name => removed.Contains(PodNetworks.Folder + name)))
        {
            throw new HostException(
                $"{network} was not removed: it is the only network for pods on this machine. Install the one that replaces it, such as "
                + "Cilium, wait until it runs here, and apply again");
        }
    }

    /// <exception cref="HostException">Nothing does its work when it ends: it runs again.</exception>
    public async Task End(ReplacedPart part, CancellationToken ct)
    {
        await machine.Components[part.Service].Stop(ct);
        var isReplaced = false;
        try
        {
            await RemoveRules(part, ct);
            isReplaced = part.Probe is null || await Answers(IPEndPoint.Parse(part.Probe), ct);
        }
        finally
        {
            if (!isReplaced)
            {
                await machine.Components[part.Service].Restart(CancellationToken.None);
            }
        }

        if (!isReplaced)
        {
            throw new HostException(
                $"{part.Service} runs again: without it nothing answered at {part.Probe}, the Service of the API. Install what replaces "
                + "it, such as Cilium with kubeProxyReplacement, wait until it runs on this machine, and apply again");
        }

        await machine.Services.Disable(part.Service, ct);
    }

    /// <summary>What kube-proxy wrote into the kernel outlives it, and only it knows all of that.</summary>
    private async Task RemoveRules(ReplacedPart part, CancellationToken ct)
    {
        const string installed = ProgramStore.Links + Proxy;
        var program = machine.Files.Locate(machine.Files.LinkTarget(installed) ?? installed);
        if (part.Program != Proxy || !File.Exists(program))
        {
            return;
        }

        // Some programs are several in one file, and go by the name that they are called by.
        const string named = MachineFiles.Own + "trial/" + Proxy;
        machine.Files.Link(named, program);
        try
        {
            await Command.Run(machine.Files.Locate(named), ["--cleanup"], ct);
        }
        finally
        {
            machine.Files.Delete(named);
        }
    }

    private Task<bool> Answers(IPEndPoint address, CancellationToken ct) =>
        new Poll(machine.Time, PollInterval) { MostTries = Attempts }.Until(() => Connects(address, ct), ct);

    private static async Task<bool> Connects(IPEndPoint address, CancellationToken ct)
    {
        using var limit = new TimeLimit(Timeout, ct);
        try
        {
            await using var connection = await Platform.Current.Connect(address, limit.Token);
            return true;
        }
        catch (Exception e) when (e is SocketException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return false;
        }
    }
}
