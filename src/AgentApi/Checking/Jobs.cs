using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.State;

namespace Daytwo.AgentApi.Checking;

/// <summary>What Daytwo does for a cluster, by the names that users see.</summary>
public static class Jobs
{
    public const string Agents = "agents";
    public const string Backup = "backup";
    public const string Drill = "drill";
    public const string Restore = "restore";
    public const string Renewal = "renewal";
    public const string Rescue = "rescue";
    public const string Restart = "restart";
    public const string Upgrade = "upgrade";
    public const string Trial = "trial";
    public const string Defragmentation = "defragmentation";
    public const string EncryptionKey = "encryption-key";
    public const string ServiceAccountKey = "service-account-key";
    public const string ClusterCa = "cluster-ca";
    public const string EtcdCa = "etcd-ca";
    public const string FrontProxyCa = "front-proxy-ca";
    public const string Pools = "pools";
    public const string Webhooks = "webhooks";

    public static IReadOnlyList<string> All { get; } =
    [
        Agents, Backup, Drill, Restore, Renewal, Rescue, Restart, Upgrade, Trial, Defragmentation,
        EncryptionKey, ServiceAccountKey, ClusterCa, EtcdCa, FrontProxyCa, Pools, Webhooks,
    ];

    /// <summary>The job that replaces a key.</summary>
    public static string Of(SharedKey key) => key == SharedKey.Encryption ? EncryptionKey : ServiceAccountKey;

    /// <summary>The job that replaces a CA.</summary>
    public static string Of(Authority authority) => authority switch
    {
        Authority.Etcd => EtcdCa,
        Authority.FrontProxy => FrontProxyCa,
        _ => ClusterCa,
    };
}
