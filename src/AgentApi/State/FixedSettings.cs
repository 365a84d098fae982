using System.Globalization;

namespace Daytwo.AgentApi.State;

/// <summary>Flags with which a service starts well, and does harm that no rollback undoes.</summary>
public static class FixedSettings
{
    private const string Remedy = "Take it back in the spec; if you have prepared the cluster for it, run 'daytwo cluster apply --no-rollback'";

    private static readonly (string Program, string Flag, string Harm)[] All =
    [
        ("etcd", "data-dir", "the member would start without its data"),
        ("etcd", "wal-dir", "the member would start without its log"),
        ("etcd", "force-new-cluster", "the member would leave the others"),
        ("kube-apiserver", "etcd-prefix", "it would serve an empty cluster"),
        ("kube-apiserver", "service-cluster-ip-range", "Services keep their addresses, and certificates name one"),
        ("kube-apiserver", "service-account-issuer", "the tokens of all pods would be refused"),
        ("kubelet", "hostname-override", "it would be another Node"),
        ("kubelet", "root-dir", "pods would lose their volumes"),
    ];

    /// <param name="databaseBytes">The size of the machine's etcd database; 0 where it is unknown.</param>
    /// <returns>Null when a running cluster can try the plan.</returns>
    public static string? Objection(HostPlan plan, long databaseBytes = 0) => plan.Changes
        .Where(change => change is { Kind: ChangeKind.WriteFile, Before: not null })
        .Select(edit => Objection(edit, databaseBytes))
        .FirstOrDefault(objection => objection is not null);

    private static string? Objection(HostChange edit, long databaseBytes)
    {
        var unit = Path.GetFileName(edit.Subject);
        foreach (var (program, flag, harm) in All.Where(setting => setting.Program + ".service" == unit))
        {
            if (Value(edit.Before, flag) != Value(edit.After, flag))
            {
                return $"--{flag} of {program} cannot change from '{Value(edit.Before, flag)}' to '{Value(edit.After, flag)}' "
                    + $"in a running cluster: {harm}. {Remedy}";
            }
        }

        const string Quota = "quota-backend-bytes";
        if (Value(edit.Before, Quota) != Value(edit.After, Quota)
            && long.TryParse(Value(edit.After, Quota), CultureInfo.InvariantCulture, out var quota) && quota > 0 && quota <= databaseBytes)
        {
            return $"--{Quota} of etcd is {quota}, and its database has {databaseBytes} bytes: all members would refuse writes. "
                + "Choose more, or run 'daytwo etcd defragment' first";
        }

        return null;
    }

    /// <summary>Units that Daytwo writes have one flag in each line.</summary>
    public static string Value(string? unit, string flag) => (unit ?? "").Split('\n')
        .Select(line => line.Trim(' ', '\\', '"').Split('=', 2))
        .Where(setting => setting[0] == "--" + flag)
        .Select(setting => setting[^1])
        .FirstOrDefault("");
}
