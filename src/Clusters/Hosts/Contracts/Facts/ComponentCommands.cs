namespace Daytwo.Hosts.Facts;

/// <summary>What a person types on a machine, as root, for one component of the cluster.</summary>
/// <param name="Show">Prints the files that say how it is started.</param>
internal sealed record ComponentCommands(string Log, string Restart, string Show)
{
    /// <param name="name">As tasks and <c>host.json</c> name the component.</param>
    public static ComponentCommands Of(string name) => new($"journalctl --unit={name}", $"systemctl restart {name}", $"systemctl cat {name}");
}
