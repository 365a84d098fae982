using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Hosts.Gating;

/// <summary>
/// A command holds the operator's operations back by holding the control plane's Lease, under an identity that begins with the command's
/// name. So the hold ends by itself when the command dies.
/// </summary>
public static class CommandLease
{
    private static readonly Dictionary<string, OperationKind> Commands = new(StringComparer.Ordinal)
    {
        ["daytwo cluster apply"] = OperationKind.Apply,
        ["daytwo cluster replace"] = OperationKind.Replace,
        ["daytwo cluster remove"] = OperationKind.Remove,
        ["daytwo etcd defragment"] = OperationKind.Defragmentation,
        ["daytwo restart"] = OperationKind.Restart,
        [TaskFollower.RebootCommand] = OperationKind.Reboot,
        [TaskFollower.RehearseCommand] = OperationKind.Drill,
    };

    /// <param name="identity">Such as <c>daytwo cluster apply by ann on laptop, 3fa2c1</c>, or only the command.</param>
    /// <returns>Null when it is not that of a command.</returns>
    public static OperationKind? KindOf(string identity) => CommandOf(identity) is { } command ? Commands[command] : null;

    /// <summary>The command without who runs it; null when the identity is not that of a command.</summary>
    public static string? CommandOf(string identity) =>
        Commands.Keys.FirstOrDefault(command => identity.StartsWith(command, StringComparison.Ordinal));

    /// <summary>The name of the <see cref="Operation"/> of the command with this identity.</summary>
    public static string NameOf(string identity) => $"'{identity}'";

    /// <returns>Null when the Lease is free, has expired, or is not held by a command.</returns>
    public static Operation? Holder(LeaseSpec? lease, DateTimeOffset wall)
    {
        if (lease is not { HolderIdentity: { } identity, RenewTime: { } renewed } || KindOf(identity) is not { } kind)
        {
            return null;
        }

        // The time is the command's. One that died with a clock far ahead must not hold the operator back until then.
        var age = wall - renewed;
        var isHeld = age < TimeSpan.FromSeconds(lease.LeaseDurationSeconds ?? 0) && age > -HostOrders.ReportTimeout;
        return isHeld ? new Operation(kind, NameOf(identity), true, "it holds the control plane's Lease") { IsCommand = true } : null;
    }
}
