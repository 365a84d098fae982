using Daytwo.Cloud;
using Daytwo.Lab.Base;
using Daytwo.Lab.Machines;
using Daytwo.Lab.Networks;
using Daytwo.LocalCloud;

namespace Daytwo.Lab.Setup;

/// <summary>The machines behind the instances of a lab's EC2.</summary>
/// <param name="shared">The folder whose files all machines see.</param>
internal sealed class LabInstances(LabPlace place, string shared, Ec2Model model, TimeProvider time) : IMachineRoom
{
    /// <summary>Begins the names of these machines, which are short because network links have them, too.</summary>
    private const string Prefix = "i-";

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    private static readonly SemaphoreSlim Gate = new(1);

    private readonly LabNetwork _network = new(place);
    private readonly LabMachines _machines = new(place, time);

    public async Task Start(Instance instance, string userData, CancellationToken ct)
    {
        var name = Name(instance);
        var keys = await LabKeys.Read(place, ct);
        var machine = new LabMachine(
            name,
            instance.PrivateAddress!,
            new Dictionary<string, string>(MachineSetup.Worker.Concat(MachineSetup.FirstBoot(userData)))
            {
                ["/etc/hostname"] = name + "\n",
                ["/etc/machine-id"] = LabSpec.MachineId(instance.Id, keys) + "\n",
                ["/etc/hosts"] = "127.0.0.1 localhost\n",
                ["/etc/resolv.conf"] = $"search lab.internal\nnameserver {LabSpec.BalancerAddress}\n",
                ["/etc/ssh/ssh_host_ed25519_key"] = keys.Host,
                ["/root/.ssh/authorized_keys"] = keys.UserPublic,
            });
        await Gate.WaitAsync(ct);
        try
        {
            await _network.Create([machine], _machines.Running(), ct);
        }
        finally
        {
            Gate.Release();
        }

        _ = Listen(instance, ct);
        await _machines.Start(machine, shared, ct);
    }

    public void Reboot(Instance instance) => _machines.AskToReboot(Name(instance));

    public Task Stop(string id, CancellationToken ct) =>
        model.Instances.FirstOrDefault(instance => instance.Id == id) is { } instance ? Remove(Name(instance), ct) : Task.CompletedTask;

    /// <summary>Those of an earlier process, which nobody knows any more.</summary>
    public async Task RemoveAll(CancellationToken ct)
    {
        foreach (var name in _machines.Names().Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)))
        {
            await Remove(name, ct);
        }
    }

    private async Task Remove(string name, CancellationToken ct)
    {
        await _machines.Remove([name], ct);
        await _network.Remove(name, ct);
    }

    /// <summary>What a machine writes to its console is what EC2 shows of it.</summary>
    private async Task Listen(Instance instance, CancellationToken ct)
    {
        var (file, read) = ($"{place.Of(Name(instance))}/console.log", 0);
        while (!ct.IsCancellationRequested)
        {
            await Task.Delay(PollInterval, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var text = File.Exists(file) ? await File.ReadAllTextAsync(file, CancellationToken.None) : "";
            if (text.Length > read)
            {
                model.WriteConsole(instance.Id, text[read..]);
                read = text.Length;
            }
        }
    }

    private static string Name(Instance instance) =>
        Prefix + instance.PrivateAddress!.Split('.')[^1];
}
