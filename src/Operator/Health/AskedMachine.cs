using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.Health;

/// <summary>What a machine answered over ssh.</summary>
/// <param name="Login">The start of a shell command that runs on it, such as <c>ssh admin@10.0.0.10</c>.</param>
/// <param name="Health">Null when it did not answer.</param>
/// <param name="Failure">Why it did not; null when it did.</param>
public sealed record AskedMachine(string Name, HostRole Role, string Login, HostHealth? Health, string? Failure)
{
    /// <summary>Whether the login has worked. The machine may still have failed to check itself.</summary>
    public bool IsReached { get; init; }

    /// <summary>Who logs in; null when the ssh configuration decides.</summary>
    public string? User { get; init; }

    /// <summary>By how much its clock is ahead of this computer's; negative when it is behind.</summary>
    public TimeSpan ClockOffset { get; init; }
}
