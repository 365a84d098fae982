using System.Text.RegularExpressions;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;

namespace Daytwo.Cli.Backups;

/// <summary>A member of etcd, as <c>etcdutl snapshot restore</c> must name it.</summary>
/// <param name="Address">That of its machine.</param>
/// <param name="Peers">The value of its --initial-advertise-peer-urls.</param>
internal sealed partial record RunbookMember(string Name, string Address, string Peers)
{
    public static RunbookMember Example { get; } = Of(new RecordedMachine("NAME", "ADDRESS"), null);

    /// <summary>Its part of --initial-cluster.</summary>
    public string InCluster => string.Join(',', Peers.Split(',').Select(peer => $"{Name}={peer}"));

    public string Endpoint => Url(Address, 2379);

    /// <summary>People paste the runbook into a root shell. So only plain text of a machine's report gets there.</summary>
    /// <param name="host">Null when the machine has no agent.</param>
    public static RunbookMember Of(RecordedMachine machine, Host? host)
    {
        var flags = host?.Status.Programs?.FirstOrDefault(program => program.Name == "etcd")?.Flags;
        return new RunbookMember(
            Plain("name") ?? machine.Name, machine.Address, Plain("initial-advertise-peer-urls") ?? Url(machine.Address, 2380));

        string? Plain(string flag) => flags?.GetValueOrDefault(flag) is { } value && PlainValue().IsMatch(value) ? value : null;
    }

    private static string Url(string address, int port) =>
        $"https://{(address.Contains(':', StringComparison.Ordinal) ? $"[{address}]" : address)}:{port}";

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9_.,:/\[\]-]*\z")]
    private static partial Regex PlainValue();
}
