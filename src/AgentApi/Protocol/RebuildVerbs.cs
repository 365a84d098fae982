using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.AgentApi.Protocol;

/// <summary>Sealing the files of an adopted machine, and putting them on an empty one. No task asks for any but the first.</summary>
public static class RebuildVerbs
{
    private static readonly HostsJson Json = HostsJson.Default;

    /// <summary>The sealed copy of the machine's files as they are now.</summary>
    public static Verb<Nothing, KeptFiles> SealFiles { get; } = new("seal-files", Json.Nothing, Json.KeptFiles);

    /// <summary>What a copy would have, with these further paths beside those that are set.</summary>
    public static Verb<SealingQuestion, SealingState> DescribeSealing { get; } =
        new("describe-sealing", Json.SealingQuestion, Json.SealingState);

    /// <summary>The public part of the key with which the machine signs its copies. It is made when it is first asked for.</summary>
    public static Verb<Nothing, byte[]> SigningKey { get; } = new("signing-key", Json.Nothing, Json.ByteArray);

    /// <summary>Replaces that key, and gives the public part of the new one.</summary>
    public static Verb<Nothing, byte[]> NewSigningKey { get; } = new("new-signing-key", Json.Nothing, Json.ByteArray);

    public static Verb<SealingChoice, Nothing> SetSealing { get; } = new("set-sealing", Json.SealingChoice, Json.Nothing);

    public static Verb<Nothing, RebuildState> DescribeRebuild { get; } = new("describe-rebuild", Json.Nothing, Json.RebuildState);

    /// <summary>The digests of those programs that are neither in their places nor in the machine's store.</summary>
    public static Verb<SavedProgram[], string[]> LackedPrograms { get; } = new("lacked-programs", Json.SavedProgramArray, Json.StringArray);

    /// <summary>Puts users, files and programs on an empty machine. Neither etcd nor the control plane can start yet.</summary>
    public static Verb<RebuildOrder, Nothing> Place { get; } = new("place-files", Json.RebuildOrder, Json.Nothing);

    /// <summary>Starts what the control plane may need, such as a proxy.</summary>
    public static Verb<Nothing, Nothing> StartHelpers { get; } = new("start-helpers", Json.Nothing, Json.Nothing);

    /// <summary>The peer addresses of each member of etcd, separated by commas.</summary>
    public static Verb<Nothing, string[]> PeersByMember { get; } = new("peers-by-member", Json.Nothing, Json.StringArray);

    /// <summary>Starts the machine's etcd as the member that was added to these.</summary>
    public static Verb<string[], Nothing> JoinEtcd { get; } = new("join-etcd", Json.StringArray, Json.Nothing);

    /// <summary>Starts all services, waits until they work, and ends the rebuild.</summary>
    public static Verb<Nothing, Nothing> Finish { get; } = new("finish-rebuild", Json.Nothing, Json.Nothing);
}
