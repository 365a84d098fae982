using System.Text;
using Daytwo.Agent.Machines.Commands;

namespace Daytwo.Lab.Networks;

/// <summary>
/// The network of a lab: a bridge in a namespace of its own, and a namespace for each machine. Nothing of it is in the network of the host,
/// so that addresses cannot clash and nothing outside can reach it.
/// </summary>
internal sealed class LabNetwork(LabPlace place)
{
    private const string Ip = "ip";

    /// <summary>The bridge's address, and the machines' default route.</summary>
    public const string Gateway = "10.240.0.1";

    /// <summary>Creates the network, or connects the machines that it lacks.</summary>
    /// <param name="running">Machines that use it now. Without any, an incomplete network is made anew.</param>
    public async Task Create(IReadOnlyList<LabMachine> machines, IReadOnlyList<string> running, CancellationToken ct)
    {
        var present = Names();
        var missing = machines.Where(machine => !present.Contains(place.NetworkOf(machine.Name))).ToArray();
        if (missing.Length == 0)
        {
            return;
        }

        if (running.Count == 0)
        {
            await Remove(ct);
            missing = [.. machines];
            await Batch([], [$"netns add {place.Network}"], ct);
            await Batch(
                ["-n", place.Network],
                ["link set lo up", "link add br0 type bridge", $"addr add {Gateway}/24 dev br0", "link set br0 up"],
                ct);
        }

        await Batch([], missing.Select(machine => $"netns add {place.NetworkOf(machine.Name)}"), ct);
        await Batch(
            ["-n", place.Network],
            missing.SelectMany(machine => new[]
            {
                $"link add {LinkTo(machine.Name)} type veth peer name eth0 netns {place.NetworkOf(machine.Name)}",
                $"link set {LinkTo(machine.Name)} master br0 up",
            }),
            ct);
        await Task.WhenAll(missing.Select(machine => Batch(
            ["-n", place.NetworkOf(machine.Name)],
            ["link set lo up", $"addr add {machine.Address}/24 dev eth0", "link set eth0 up", $"route add default via {Gateway}"],
            ct)));
    }

    /// <summary>Takes one machine out of the network.</summary>
    public async Task Remove(string machine, CancellationToken ct)
    {
        if (!Names().Contains(place.NetworkOf(machine)))
        {
            return;
        }

        // Unanswered connections keep a deleted namespace alive for minutes, and the next machine may need its link's name and address.
        var links = await Command.Run(Ip, ["-n", place.Network, "-oneline", "link", "show"], ct);
        if (links.Contains($" {LinkTo(machine)}@", StringComparison.Ordinal))
        {
            await Batch(["-n", place.Network], [$"link delete {LinkTo(machine)}"], ct);
        }

        await Batch([], [$"netns delete {place.NetworkOf(machine)}"], ct);
    }

    /// <summary>Removes every namespace of the lab, and with them their links.</summary>
    public async Task Remove(CancellationToken ct)
    {
        var names = Names();
        if (names.Length > 0)
        {
            await Batch([], names.Select(name => $"netns delete {name}"), ct);
        }
    }

    /// <summary>The namespaces of the lab that exist.</summary>
    public string[] Names() => Directory.Exists("/run/netns")
        ? [.. Directory.GetFiles("/run/netns").Select(path => Path.GetFileName(path)).Where(name => name == place.Network || name.StartsWith(place.Network + "-", StringComparison.Ordinal))]
        : [];

    private static string LinkTo(string machine) => "to-" + machine;

    private static async Task Batch(string[] options, IEnumerable<string> commands, CancellationToken ct)
    {
        using var lines = new MemoryStream(Encoding.ASCII.GetBytes(string.Join('\n', commands) + "\n"));
        await Command.Run(Ip, [.. options, "-batch", "-"], ct, lines);
    }
}
