namespace Daytwo.AgentApi.Restoring;

/// <summary>What all members of etcd are restored from, and how. With different orders they would not become one cluster.</summary>
public sealed record RestoreOrder
{
    /// <summary>etcd's own advice: as many revisions as a busy cluster makes in a week.</summary>
    public const long MinRaise = 1_000_000_000;

    /// <summary>Names this restore on every machine: lowercase letters, digits and <c>-</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The snapshot's id in its store.</summary>
    public required string Snapshot { get; init; }

    /// <summary>The SHA-256 of the snapshot as etcd sent it, in hexadecimal.</summary>
    public required string Digest { get; init; }

    /// <summary>The size of the snapshot where it arrives in gzip; null where it arrives as etcd sent it.</summary>
    public long? UnpackedSize { get; init; }

    /// <summary>How far etcd's revision is raised, so that it is above all that clients have ever seen.</summary>
    public required long RevisionRaise { get; init; }

    /// <summary>The revision that etcd has then.</summary>
    public required long Revision { get; init; }

    /// <summary>The moment of the restore, in seconds since 1970. Machines refuse orders that were decided before.</summary>
    public required long Epoch { get; init; }

    /// <summary>The peer addresses of every member, by its name.</summary>
    public required IReadOnlyDictionary<string, string> Peers { get; init; }

    /// <summary>The SHA-256 of the <c>etcdutl</c> that does it, which the machine has.</summary>
    public required string Restorer { get; init; }

    /// <summary>The controller whose own data is restored; null when the snapshot comes from a store.</summary>
    public string? Host { get; init; }

    /// <summary>
    /// Whether etcd had lost too many members to work. Then it does not work either when it gets its data back, and nobody waits for it.
    /// </summary>
    public bool WithoutQuorum { get; init; }

    /// <summary>Below it, kube-apiserver keeps its objects. A member on a machine of its own cannot know it otherwise.</summary>
    public string? EtcdPrefix { get; init; }

    /// <summary>The Kubernetes release that all machines get, such as <c>v1.35.4</c>; null when they keep theirs.</summary>
    public string? Kubernetes { get; init; }

    /// <summary>Where a member keeps what belongs to this restore.</summary>
    /// <param name="data">The folder of its data.</param>
    public string FolderIn(string data) => $"{data}/restore-{Id}";

    /// <summary>The restore of one member that no client has seen, and that no other machine learns of.</summary>
    public static RestoreOrder ForDrill(string member, string peer, string restorer) => new()
    {
        Id = member,
        Snapshot = "",
        Digest = "",
        RevisionRaise = MinRaise,
        Revision = 0,
        Epoch = 0,
        Peers = new Dictionary<string, string> { [member] = peer },
        Restorer = restorer,
    };
}

/// <summary>A step that all machines take before any takes the next one.</summary>
/// <param name="Restore">The id of the restore.</param>
/// <param name="Undo">Whether the data from before comes back.</param>
public sealed record RestoreStepOrder(string Restore, RestoreStep Step, bool Undo)
{
    /// <summary>The machine has an apiserver and no member of etcd, so it has prepared nothing and notes nothing.</summary>
    public bool WithoutMember { get; init; }

    /// <summary>Tells such a machine <see cref="RestoreOrder.WithoutQuorum"/>.</summary>
    public bool WithoutQuorum { get; init; }
}

public enum RestoreStep
{
    /// <summary>Everything ends that writes to etcd.</summary>
    CloseApi,

    /// <summary>etcd ends, and its data is exchanged.</summary>
    ExchangeData,

    /// <summary>etcd starts. It works once most members have started.</summary>
    StartEtcd,

    /// <summary>The API and what needs it start.</summary>
    OpenApi,

    /// <summary>The restore has finished. If it was undone, nothing is left of it.</summary>
    Finish,

    /// <summary>Before <see cref="CloseApi"/>: a member notes that apiservers on other machines are about to stop.</summary>
    Announce,
}

/// <summary>What a machine notes about its last restore, before each step.</summary>
/// <param name="Undo">Whether the data from before is coming back.</param>
public sealed record RestoreJournal(RestoreOrder Order, RestorePhase Phase, bool Undo);

public enum RestorePhase
{
    /// <summary>The snapshot is arriving, or being restored beside the running etcd.</summary>
    Preparing,

    /// <summary>The restored data is there; etcd still has its own.</summary>
    Ready,

    /// <summary>The control plane is being stopped, exchanged or started.</summary>
    Exchanging,

    Finished,

    /// <summary>etcd has its data from before. What clients have seen in between still counts.</summary>
    Undone,
}
