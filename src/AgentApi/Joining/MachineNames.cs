using System.Net;
using System.Text;
using Daytwo.Pki.Issuing;

namespace Daytwo.AgentApi.Joining;

/// <summary>The names and addresses that a machine may have in its certificates: its own, as an administrator wrote them.</summary>
/// <remarks>
/// Guarantee: no certificate is for the API or another machine, whatever the Node of the machine says, and also when someone writes the
/// address of another machine into a NodeClaim.
/// </remarks>
/// <param name="own">The machine by its name and address.</param>
/// <param name="cluster">All machines, and the ranges that no machine's address is from.</param>
internal sealed class MachineNames(RecordedMachine own, RecordedCluster cluster)
{
    private const string Api = "kubernetes";

    /// <summary>Also the place where machines reach the API. An administrator may have put it on this one.</summary>
    private readonly RecordedMachine[] _others =
    [
        .. cluster.Machines.Where(machine => machine.Name != own.Name),
        .. Uri.TryCreate(cluster.Server, UriKind.Absolute, out var server) && !server.IsLoopback
            && !(cluster.Machine(own.Name) is { } known && (IsSame(known.Name, server.Host) || known.Address == server.Host))
            ? [new RecordedMachine(server.Host, server.Host)]
            : Array.Empty<RecordedMachine>(),
    ];

    /// <returns>Why a certificate is not for this machine alone; null when it is.</returns>
    public string? Objection(RequestedCertificate wanted)
    {
        string[] foreign =
            [.. wanted.DnsNames.Where(name => !IsOwnName(name)), .. wanted.Addresses.Where(address => !IsOwnAddress(address))];
        return foreign.Length == 0
            ? null
            : $"{string.Join(", ", foreign)} {(foreign.Length == 1 ? "does" : "do")} not belong to {own.Name} alone, which is {own.Address} in the cluster's description";
    }

    /// <summary>
    /// What people put into certificates by hand may have further names of the machine, which nobody wrote down anywhere else.
    /// </summary>
    /// <returns>Why a certificate is for the API or another machine; null when it is not.</returns>
    public string? Trespass(RequestedCertificate wanted)
    {
        var foreign = wanted.DnsNames.Concat(wanted.Addresses).FirstOrDefault(name =>
            name.Contains('*', StringComparison.Ordinal) || IsTaken(name.TrimEnd('.')) || (Read(name) is { } address && IsTaken(address)));
        return foreign is null ? null : $"{foreign} belongs to the API or another machine, and not to {own.Name}";
    }

    /// <summary>Certificates made by hand often have the address among the names, too.</summary>
    private bool IsOwnName(string name) =>
        IsSame(name, "localhost")
        || (IsSame(name, own.Name) && !IsTaken(name))
        || (name == own.Address && IsOwnAddress(name))
        || (own.Names.Any(other => IsSame(name, other)) && !name.Contains('*', StringComparison.Ordinal) && !IsTaken(name));

    private bool IsOwnAddress(string text) =>
        Read(text) is { } address
        && (address.Equals(IPAddress.Loopback) || address.Equals(IPAddress.IPv6Loopback)
            || (own.Names.Prepend(own.Address).Any(other => address.Equals(Read(other))) && !IsTaken(address)));

    private bool IsTaken(string name) => IsOfApi(name) || _others.Any(other => AllOf(other).Any(taken => IsSame(name, taken)));

    private bool IsTaken(IPAddress address) =>
        IsOfService(address) || _others.Any(other => AllOf(other).Any(taken => address.Equals(Read(taken))));

    private static IEnumerable<string> AllOf(RecordedMachine machine) => [machine.Name, machine.Address, .. machine.Names];

    /// <summary>Programs in pods reach the API as <c>kubernetes.default.svc</c> and in shorter and longer forms.</summary>
    private static bool IsOfApi(string name) => IsSame(name, Api) || name.StartsWith(Api + ".", StringComparison.OrdinalIgnoreCase);

    /// <summary>Clusters with two families of addresses have a range of each.</summary>
    private bool IsOfService(IPAddress address) => cluster.Network.Services.Split(',').Any(
        range => !IPNetwork.TryParse(range.Trim(), out var services) || services.Contains(address));

    /// <summary>Clients take an IPv4 address for the same when it is written as one of IPv6.</summary>
    private static IPAddress? Read(string text) =>
        !IPAddress.TryParse(text, out var address) ? null : address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    private static bool IsSame(string one, string other) => Ascii.EqualsIgnoreCase(one, other);
}
