namespace Daytwo.AgentApi.Members;

/// <summary>The result of connecting to an etcd peer.</summary>
/// <param name="Fault">Null when it succeeded.</param>
/// <param name="IsRefused">Whether the other side answered that nothing listens there.</param>
public sealed record PeerContact(string? Fault, bool IsRefused)
{
    public static PeerContact Made { get; } = new(null, IsRefused: false);
}
