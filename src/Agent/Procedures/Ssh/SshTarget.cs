namespace Daytwo.Agent.Procedures.Ssh;

/// <summary>How a machine is reached with the system's <c>ssh</c>. What is left out is up to the user's own configuration.</summary>
/// <param name="Name">The machine's name, for messages.</param>
/// <param name="Address">What <c>ssh</c> connects to: an address or a name of its configuration.</param>
public sealed record SshTarget(string Name, string Address)
{
    public string? User { get; init; }

    public int? Port { get; init; }

    /// <summary>The machine was just made: whatever key it shows is taken for its own from now on.</summary>
    public bool IsNew { get; init; }

    /// <summary>A configuration file other than the user's.</summary>
    public string? Configuration { get; init; }
}
