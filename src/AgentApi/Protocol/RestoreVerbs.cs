using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.AgentApi.Protocol;

/// <summary>What a machine is asked before a restore stops anything.</summary>
public static class RestoreVerbs
{
    private static readonly HostsJson Json = HostsJson.Default;

    /// <summary>What would make any restore fail on the machine, and which Kubernetes it has.</summary>
    public static Verb<Nothing, RestoreReadiness> CheckMachine { get; } = new("check-restore", Json.Nothing, Json.RestoreReadiness);

    /// <summary>Whether the machine can work with the data of a snapshot. Its keys do not leave it.</summary>
    public static Verb<SnapshotDemands, DataFit> CheckData { get; } = new("check-restore-data", Json.SnapshotDemands, Json.DataFit);

    /// <summary>Refuses when the machine cannot work with what it has prepared for a restore, by its id.</summary>
    public static Verb<string, SnapshotDemands> CheckPrepared { get; } = new("check-prepared-restore", Json.String, Json.SnapshotDemands);

    /// <summary>Whether the machine gets through to the peer address of another member.</summary>
    public static Verb<string, PeerContact> ContactPeer { get; } = new("contact-peer", Json.String, Json.PeerContact);

    /// <summary>Whether etcd runs on the machine, or will when it boots.</summary>
    public static Verb<Nothing, bool> MemberStarts { get; } = new("member-starts", Json.Nothing, Json.Boolean);

    /// <summary>Fails unless the machine's source has its Kubernetes programs in a release.</summary>
    public static Verb<string, Nothing> CheckRelease { get; } = new("check-release", Json.String, Json.Nothing);

    /// <summary>Fetches them, and lets them read their flags.</summary>
    public static Verb<ReleaseOrder, Nothing> PrepareRelease { get; } = new("prepare-release", Json.ReleaseOrder, Json.Nothing);

    /// <summary>Installs them, while the API is closed.</summary>
    public static Verb<ReleaseOrder, Nothing> SwitchRelease { get; } = new("switch-release", Json.ReleaseOrder, Json.Nothing);

    /// <summary>Fails unless kubelet and kube-proxy work.</summary>
    public static Verb<Nothing, Nothing> AwaitWorker { get; } = new("await-worker", Json.Nothing, Json.Nothing);
}
