using System.Text.Json.Serialization.Metadata;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Containers;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Health;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Removal;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;
using Daytwo.Etcd.Maintenance;

namespace Daytwo.AgentApi.Protocol;

/// <summary>Something a machine can be asked to do.</summary>
/// <param name="Name">Its name on the wire.</param>
public sealed record Verb<TOrder, TAnswer>(string Name, JsonTypeInfo<TOrder> Order, JsonTypeInfo<TAnswer> Answer);

/// <summary>What a machine can be asked to do. There is no verb that runs a command or writes any file.</summary>
public static class Verbs
{
    private static readonly HostsJson Json = HostsJson.Default;

    /// <summary>Reads what the machine is.</summary>
    public static Verb<Nothing, HostFacts> Facts { get; } = new("facts", Json.Nothing, Json.HostFacts);

    /// <summary>Describes the cluster's programs and files on the machine, built or adopted.</summary>
    public static Verb<Nothing, HostDescription> Describe { get; } = new("describe", Json.Nothing, Json.HostDescription);

    /// <summary>Finds what is wrong with the machine's services and disks.</summary>
    public static Verb<Nothing, Checkup> CheckUp { get; } = new("check-up", Json.Nothing, Json.Checkup);

    /// <summary>Gets the name of a program, and flags for it. Answers what it says of one that it does not know; else empty.</summary>
    public static Verb<string[], string> TryFlags { get; } = new("try-flags", Json.StringArray, Json.String);

    /// <summary>Which of these programs, by digest, have not been sent to the machine.</summary>
    public static Verb<string[], string[]> MissingPrograms { get; } = new("missing-programs", Json.StringArray, Json.StringArray);

    /// <summary>Stores the program that comes with the order.</summary>
    public static Verb<string, Nothing> StoreProgram { get; } = new("store-program", Json.String, Json.Nothing);

    /// <summary>Restarts the machine, if it has not since the boot that is named.</summary>
    public static Verb<string, Nothing> Reboot { get; } = new("reboot", Json.String, Json.Nothing);

    /// <summary>Gives the machine the CNI plugins of a release, such as <c>v1.9.0</c>.</summary>
    public static Verb<string, Nothing> UpgradePlugins { get; } = new("upgrade-plugins", Json.String, Json.Nothing);

    /// <summary>Gives the machine the CNI plugins of a release whose file is known.</summary>
    public static Verb<ReleasedProgram, Nothing> InstallPlugins { get; } = new("install-plugins", Json.ReleasedProgram, Json.Nothing);

    /// <summary>Which file of a release has a program, and its SHA-256.</summary>
    public static Verb<ReleasedProgram, ReleasedFile> FindRelease { get; } =
        new("find-release", Json.ReleasedProgram, Json.ReleasedFile);

    /// <summary>Stores a program of an official release, which the machine gets itself, and what comes with it.</summary>
    public static Verb<ReleasedProgram, WantedProgram[]> FetchPrograms { get; } =
        new("fetch-programs", Json.ReleasedProgram, Json.WantedProgramArray);

    /// <summary>Says what <see cref="Apply"/> would do.</summary>
    public static Verb<HostState, HostPlan> Plan { get; } = new("plan", Json.HostState, Json.HostPlan);

    /// <summary>Makes keys for missing certificates, and returns what must be signed.</summary>
    public static Verb<HostState, SigningRequest[]> RequestCertificates { get; } =
        new("request-certificates", Json.HostState, Json.SigningRequestArray);

    /// <summary>Makes a new key for a certificate that programs use, by its file, and asks for its successor.</summary>
    public static Verb<string, SigningRequest> RequestRenewal { get; } = new("request-renewal", Json.String, Json.SigningRequest);

    /// <summary>Lets programs use the successor of a certificate, and gives them the old one back when they do not work with it.</summary>
    public static Verb<IssuedCertificate, Nothing> InstallCertificate { get; } = new("install-certificate", Json.IssuedCertificate, Json.Nothing);

    /// <summary>Signs certificates; only controllers can.</summary>
    public static Verb<SigningRequest[], Dictionary<string, string>> Sign { get; } =
        new("sign", Json.SigningRequestArray, Json.DictionaryStringString);

    /// <summary>Brings the machine into a state.</summary>
    public static Verb<ApplyOrder, HostPlan> Apply { get; } = new("apply", Json.ApplyOrder, Json.HostPlan);

    /// <summary>The same, but the machine puts its old files back if a service that worked does not work with the new ones.</summary>
    public static Verb<ApplyOrder, HostPlan> ApplyOrRollBack { get; } = new("apply-or-roll-back", Json.ApplyOrder, Json.HostPlan);

    /// <summary>Finishes or rolls back what a crash has left half done, as every change does first.</summary>
    public static Verb<Nothing, Nothing> FinishInterrupted { get; } = new("finish-interrupted", Json.Nothing, Json.Nothing);

    /// <summary>Which cluster's keys a controller has.</summary>
    public static Verb<Nothing, IdentityAnswer> Identity { get; } = new("identity", Json.Nothing, Json.IdentityAnswer);

    /// <summary>How far a controller that Daytwo set up is in the replacement of keys and CAs.</summary>
    public static Verb<Nothing, RotationStage> DescribeRotations { get; } = new("describe-rotations", Json.Nothing, Json.RotationStage);

    /// <summary>Makes the keys of a new cluster with this name.</summary>
    public static Verb<string, ClusterIdentity> CreateKeys { get; } = new("create-keys", Json.String, Json.ClusterIdentity);

    /// <summary>Where the keys of a cluster can be sealed for this machine, until the connection ends.</summary>
    public static Verb<Nothing, byte[]> OpenBox { get; } = new("open-box", Json.Nothing, Json.ByteArray);

    /// <summary>Seals the keys of the cluster for another machine's box.</summary>
    public static Verb<byte[], SealedKeys> SealKeys { get; } = new("seal-keys", Json.ByteArray, Json.SealedKeys);

    /// <summary>Installs keys that were sealed for this machine.</summary>
    public static Verb<SealedKeys, ClusterIdentity> InstallKeys { get; } = new("install-keys", Json.SealedKeys, Json.ClusterIdentity);

    /// <summary>Installs keys of a cluster that were stored outside of it, if they are the expected ones.</summary>
    public static Verb<KeyRecovery, ClusterIdentity> RecoverKeys { get; } = new("recover-keys", Json.KeyRecovery, Json.ClusterIdentity);

    /// <summary>Sets the key for which the machine seals copies of its keys; returns whether it had another. No task asks for it.</summary>
    public static Verb<RecoveryKeyChoice, bool> SetRecoveryKey { get; } = new("set-recovery-key", Json.RecoveryKeyChoice, Json.Boolean);

    /// <summary>The keys of the cluster as they are now, sealed for the recovery key.</summary>
    public static Verb<Nothing, SealedCopyAnswer> CopyKeys { get; } = new("copy-keys", Json.Nothing, Json.SealedCopyAnswer);

    /// <summary>Notes which copy was stored by hand. No task asks for it.</summary>
    public static Verb<CopyReceipt, Nothing> NoteStoredKeys { get; } = new("note-stored-keys", Json.CopyReceipt, Json.Nothing);

    /// <summary>Notes the operator's certificate for etcd, PEM, so that the machine renews it. No task asks for it.</summary>
    public static Verb<string, Nothing> NoteEtcdClient { get; } = new("note-etcd-client", Json.String, Json.Nothing);

    /// <summary>The noted certificate, renewed if that is due; empty when none is noted.</summary>
    public static Verb<Nothing, string> RenewEtcdClient { get; } = new("renew-etcd-client", Json.Nothing, Json.String);

    /// <summary>Makes the successor of an authority, by its name; only controllers can.</summary>
    public static Verb<Authority, Successor> PrepareAuthority { get; } = new("prepare-authority", Json.Authority, Json.Successor);

    /// <summary>The key of a successor, sealed for another controller.</summary>
    public static Verb<AuthorityReceiver, SealedKeys> ShareAuthority { get; } =
        new("share-authority", Json.AuthorityReceiver, Json.SealedKeys);

    /// <summary>Keeps the successor that another controller sealed for this one.</summary>
    public static Verb<SealedKeys, Successor> ReceiveAuthority { get; } = new("receive-authority", Json.SealedKeys, Json.Successor);

    /// <summary>Trusts exactly these authorities, if those that are trusted now vouch for the new ones.</summary>
    public static Verb<TrustOrder, Nothing> Trust { get; } = new("trust", Json.TrustOrder, Json.Nothing);

    /// <summary>Signs with the successor of an authority from now on.</summary>
    public static Verb<AuthoritySwitch, Nothing> SwitchAuthority { get; } = new("switch-authority", Json.AuthoritySwitch, Json.Nothing);

    /// <summary>Gives a service other versions of its programs, and the old ones back when it does not work with them.</summary>
    public static Verb<SwapOrder, SwapResult> Swap { get; } = new("swap", Json.SwapOrder, Json.SwapResult);

    /// <summary>Restarts a service by its unit, and waits until it does its work again.</summary>
    public static Verb<string, Nothing> Restart { get; } = new("restart", Json.String, Json.Nothing);

    /// <summary>The same in a rescue, which waits for no interrupted work. No task asks for it.</summary>
    public static Verb<string, Nothing> RestartRescued { get; } = new("restart-rescued", Json.String, Json.Nothing);

    /// <summary>Lets a new member join etcd, by its peer address; returns whether it was new. Only controllers can.</summary>
    public static Verb<string, bool> AddMember { get; } = new("add-member", Json.String, Json.Boolean);

    /// <summary>The peer addresses of the members of etcd, as the machine's own member knows them.</summary>
    public static Verb<Nothing, string[]> ListMembers { get; } = new("list-members", Json.Nothing, Json.StringArray);

    /// <summary>The same without the members that have never started. It fails without a quorum.</summary>
    public static Verb<Nothing, string[]> ListStartedMembers { get; } = new("list-started-members", Json.Nothing, Json.StringArray);

    /// <summary>What a folder has of etcd's data, and how much room its disk has. It need not exist.</summary>
    public static Verb<string, MemberDisk> DescribeDisk { get; } = new("describe-disk", Json.String, Json.MemberDisk);

    /// <summary>Gives a member of etcd its vote as soon as it has caught up.</summary>
    public static Verb<string, bool> PromoteMember { get; } = new("promote-member", Json.String, Json.Boolean);

    /// <summary>Removes a member from etcd for good, by its peer address or name; returns whether it was there.</summary>
    public static Verb<string, bool> RemoveMember { get; } = new("remove-member", Json.String, Json.Boolean);

    /// <summary>Takes everything of a cluster off the machine; returns whether there was anything.</summary>
    public static Verb<RemovalOrder, bool> Remove { get; } = new("remove", Json.RemovalOrder, Json.Boolean);

    /// <summary>Gives containerd the image archive that comes with the order.</summary>
    public static Verb<Nothing, string> ImportImage { get; } = new("import-image", Json.Nothing, Json.String);

    /// <summary>Whether containerd has an image.</summary>
    public static Verb<StoredImage, bool> HasImage { get; } = new("has-image", Json.StoredImage, Json.Boolean);

    /// <summary>Keeps kubelet from deleting an image, by its name and tag.</summary>
    public static Verb<string, Nothing> PinImage { get; } = new("pin-image", Json.String, Json.Nothing);

    /// <summary>Removes an image, by its name and tag.</summary>
    public static Verb<string, Nothing> RemoveImage { get; } = new("remove-image", Json.String, Json.Nothing);

    /// <summary>The machine's member of etcd, as a restore finds it.</summary>
    public static Verb<Nothing, RestorableMember> DescribeMember { get; } = new("describe-member", Json.Nothing, Json.RestorableMember);

    /// <summary>Keeps a snapshot of the machine's own data for a restore; etcd goes on as it is.</summary>
    public static Verb<RestoreOrder, TakenSnapshot> TakeSnapshot { get; } = new("take-snapshot", Json.RestoreOrder, Json.TakenSnapshot);

    /// <summary>A part of the snapshot that <see cref="TakeSnapshot"/> took.</summary>
    public static Verb<SnapshotPart, byte[]> ReadSnapshot { get; } = new("read-snapshot", Json.SnapshotPart, Json.ByteArray);

    /// <summary>
    /// Restores the snapshot that comes with the order, or that the machine took itself, beside the data of etcd, which goes on running.
    /// </summary>
    public static Verb<RestoreOrder, Nothing> PrepareRestore { get; } = new("prepare-restore", Json.RestoreOrder, Json.Nothing);

    /// <summary>Takes a step of a restore that was prepared, or of its undoing.</summary>
    public static Verb<RestoreStepOrder, Nothing> TakeRestoreStep { get; } = new("take-restore-step", Json.RestoreStepOrder, Json.Nothing);

    /// <summary>Restores the snapshot that comes with the order into an etcd of its own, to see that it works.</summary>
    public static Verb<SnapshotDrill, DrillResult> DrillRestore { get; } = new("drill-restore", Json.SnapshotDrill, Json.DrillResult);

    /// <summary>The hash over the data of the machine's member of etcd up to a revision; 0 for the latest.</summary>
    public static Verb<long, KeyValueHash> HashData { get; } = new("hash-data", Json.Int64, Json.KeyValueHash);

    /// <summary>The status that the machine's etcd member reports.</summary>
    public static Verb<Nothing, MemberFacts> ReadMember { get; } = new("read-member", Json.Nothing, Json.MemberFacts);

    /// <summary>Forgets what keys were before a revision; returns when that is gone from the machine's member of etcd.</summary>
    public static Verb<long, Nothing> ForgetHistory { get; } = new("forget-history", Json.Int64, Json.Nothing);

    /// <summary>Gives back what the database of the machine's member, by its id, does not use, while the cluster works.</summary>
    public static Verb<string, DefragmentResult> Defragment { get; } = new("defragment", Json.String, Json.DefragmentResult);

    /// <summary>Defragments at once if etcd takes no writes for want of space, or its database is near the quota.</summary>
    public static Verb<Nothing, Nothing> MakeRoom { get; } = new("make-room", Json.Nothing, Json.Nothing);

    /// <summary>Lets etcd write again where <see cref="MakeRoom"/> made room on all members.</summary>
    public static Verb<Nothing, Nothing> AllowWrites { get; } = new("allow-writes", Json.Nothing, Json.Nothing);

    /// <summary>Refuses all orders from before a restore, by its moment in seconds since 1970; returns the last restore's.</summary>
    public static Verb<long, long> EnterEpoch { get; } = new("enter-epoch", Json.Int64, Json.Int64);

    /// <summary>Writes an epoch into the Hosts that etcd has, so that the operator sees it before their agents report.</summary>
    public static Verb<long, Nothing> MarkHosts { get; } = new("mark-hosts", Json.Int64, Json.Nothing);

    /// <summary>The names of the Nodes that etcd has.</summary>
    public static Verb<Nothing, string[]> StoredNodes { get; } = new("stored-nodes", Json.Nothing, Json.StringArray);

    /// <summary>The EncryptionConfiguration of kube-apiserver; empty when there is none. No task asks for it.</summary>
    public static Verb<Nothing, string> ReadEncryptionKeys { get; } = new("read-encryption-keys", Json.Nothing, Json.String);

    /// <summary>The ids of the shared keys that the machine uses and trusts, and who has tokens that they signed.</summary>
    public static Verb<Nothing, KeyFacts[]> DescribeKeys { get; } = new("describe-keys", Json.Nothing, Json.KeyFactsArray);

    /// <summary>Creates the successor of a shared key, unless there is one; returns it sealed for each receiver.</summary>
    public static Verb<KeyPreparation, Dictionary<string, string>> PrepareKey { get; } =
        new("prepare-key", Json.KeyPreparation, Json.DictionaryStringString);

    /// <summary>Keeps the successor that another control plane machine prepared.</summary>
    public static Verb<SealedKeys, Nothing> ReceiveKey { get; } = new("receive-key", Json.SealedKeys, Json.Nothing);

    /// <summary>Accepts what a key signed or encrypted. For the active key it only makes up for pending restarts.</summary>
    public static Verb<KeyChoice, Nothing> TrustKey { get; } = new("trust-key", Json.KeyChoice, Json.Nothing);

    /// <summary>Signs or encrypts with a trusted key.</summary>
    public static Verb<KeyChoice, Nothing> UseKey { get; } = new("use-key", Json.KeyChoice, Json.Nothing);

    /// <summary>Stops trusting a key, which ends its rotation on this machine.</summary>
    public static Verb<KeyChoice, Nothing> DropKey { get; } = new("drop-key", Json.KeyChoice, Json.Nothing);

    /// <summary>The names of the encryption keys that the machine keeps for old snapshots.</summary>
    public static Verb<Nothing, RetiredKey[]> RetiredKeys { get; } = new("retired-keys", Json.Nothing, Json.RetiredKeyArray);

    /// <summary>Deletes the retired keys that no snapshot needs, given the time of the oldest one. No task asks for it.</summary>
    public static Verb<DateTimeOffset, Nothing> PruneKeys { get; } = new("prune-keys", Json.DateTimeOffset, Json.Nothing);

    /// <summary>Encrypts some thousand stored objects with the active key.</summary>
    public static Verb<Nothing, RewriteResult> RewriteObjects { get; } = new("rewrite-objects", Json.Nothing, Json.RewriteResult);

    /// <summary>Has the tokens in Secrets, by NAMESPACE/NAME, signed with the active key.</summary>
    public static Verb<string[], Nothing> RenewTokens { get; } = new("renew-tokens", Json.StringArray, Json.Nothing);

    /// <summary>How etcd stores a Secret, by NAMESPACE/NAME: the first characters of its value.</summary>
    public static Verb<string, string> StoredSecret { get; } = new("stored-secret", Json.String, Json.String);
}

/// <summary>An order or answer without content.</summary>
public sealed record Nothing
{
    public static Nothing Value { get; } = new();
}

/// <summary>A state, and the certificates that were issued for it, by path.</summary>
public sealed record ApplyOrder(HostState State, Dictionary<string, string> Issued);

/// <param name="Identity">Null when the machine has no keys of a cluster.</param>
public sealed record IdentityAnswer(ClusterIdentity? Identity);
