using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Containers;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Health;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Kubeadm;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Packages;
using Daytwo.AgentApi.Probing;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.AgentApi.Removal;
using Daytwo.AgentApi.Renewal;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;
using Daytwo.AgentApi.Trials;
using Daytwo.Etcd.Maintenance;

namespace Daytwo.AgentApi.Protocol;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(Order))]
[JsonSerializable(typeof(Reply))]
[JsonSerializable(typeof(Nothing))]
[JsonSerializable(typeof(Checkup))]
[JsonSerializable(typeof(KeyFacts[]))]
[JsonSerializable(typeof(KubeadmFinding[]))]
[JsonSerializable(typeof(KeyChoice))]
[JsonSerializable(typeof(RetiredKey[]))]
[JsonSerializable(typeof(KeyPreparation))]
[JsonSerializable(typeof(KeySuccession))]
[JsonSerializable(typeof(KeyParcel))]
[JsonSerializable(typeof(RotationStage))]
[JsonSerializable(typeof(RewriteResult))]
[JsonSerializable(typeof(string))]
[JsonSerializable(typeof(string[]))]
[JsonSerializable(typeof(byte[]))]
[JsonSerializable(typeof(Dictionary<string, string>))]
[JsonSerializable(typeof(StoredImage))]
[JsonSerializable(typeof(HostFacts))]
[JsonSerializable(typeof(HostState))]
[JsonSerializable(typeof(HostPlan))]
[JsonSerializable(typeof(ApplyOrder))]
[JsonSerializable(typeof(SigningRequest[]))]
[JsonSerializable(typeof(ClusterIdentity))]
[JsonSerializable(typeof(IdentityAnswer))]
[JsonSerializable(typeof(SealedKeys))]
[JsonSerializable(typeof(KeyRecovery))]
[JsonSerializable(typeof(RecoveryKeyChoice))]
[JsonSerializable(typeof(SealedCopyAnswer))]
[JsonSerializable(typeof(CopyReceipt))]
[JsonSerializable(typeof(KeptCopy))]
[JsonSerializable(typeof(RemovalOrder))]
[JsonSerializable(typeof(IssuedCertificate))]
[JsonSerializable(typeof(RenewalIntent))]
[JsonSerializable(typeof(KeyedSuccessor))]
[JsonSerializable(typeof(TrustOrder))]
[JsonSerializable(typeof(AuthoritySwitch))]
[JsonSerializable(typeof(AuthorityReceiver))]
[JsonSerializable(typeof(SwapOrder))]
[JsonSerializable(typeof(SwapIntent))]
[JsonSerializable(typeof(SwapResult))]
[JsonSerializable(typeof(ReleasedProgram))]
[JsonSerializable(typeof(SettingsQuestion))]
[JsonSerializable(typeof(WantedProgram[]))]
[JsonSerializable(typeof(ReleasedFile))]
[JsonSerializable(typeof(RestorableMember))]
[JsonSerializable(typeof(RestoreOrder))]
[JsonSerializable(typeof(RestoreReadiness))]
[JsonSerializable(typeof(SnapshotDemands))]
[JsonSerializable(typeof(DataFit))]
[JsonSerializable(typeof(MemberDisk))]
[JsonSerializable(typeof(PeerContact))]
[JsonSerializable(typeof(RestoreStepOrder))]
[JsonSerializable(typeof(TakenSnapshot))]
[JsonSerializable(typeof(SnapshotPart))]
[JsonSerializable(typeof(KeyValueHash))]
[JsonSerializable(typeof(MemberFacts))]
[JsonSerializable(typeof(DefragmentResult))]
[JsonSerializable(typeof(long))]
[JsonSerializable(typeof(bool))]
[JsonSerializable(typeof(HostDescription))]
[JsonSerializable(typeof(SnapshotDrill))]
[JsonSerializable(typeof(DrillResult))]
[JsonSerializable(typeof(MachineAnswers))]
[JsonSerializable(typeof(HttpProbe))]
[JsonSerializable(typeof(EtcdProbe))]
[JsonSerializable(typeof(ProbeAnswer))]
[JsonSerializable(typeof(UpdateSearch))]
[JsonSerializable(typeof(FoundUpdates))]
[JsonSerializable(typeof(InstalledUpdates))]
[JsonSerializable(typeof(TestOrder))]
[JsonSerializable(typeof(PatchSearch))]
[JsonSerializable(typeof(ConfigurationIntent))]
[JsonSerializable(typeof(TrialRequest))]
[JsonSerializable(typeof(TrialAnswer))]
[JsonSerializable(typeof(ReleaseOrder))]
[JsonSerializable(typeof(ReleaseJournal))]
[JsonSerializable(typeof(SealingChoice))]
[JsonSerializable(typeof(SealingQuestion))]
[JsonSerializable(typeof(SealingState))]
[JsonSerializable(typeof(KeptFiles))]
[JsonSerializable(typeof(RebuildState))]
[JsonSerializable(typeof(RebuildOrder))]
public sealed partial class HostsJson : JsonSerializerContext;

/// <summary>A line from the side that asks. <paramref name="Attached"/> bytes follow it.</summary>
/// <param name="Epoch">The machine's restore epoch when the other side looked at it.</param>
public sealed record Order(string Verb, JsonElement Content, long Attached, long Epoch);

/// <summary>
/// A line from the machine: progress, or the end of an order with an answer or an error. The first line says that it is ready.
/// </summary>
public sealed record Reply
{
    public string? Ready { get; init; }

    /// <summary>With <see cref="Ready"/>: the machine's restore epoch.</summary>
    public long Epoch { get; init; }

    public string? Progress { get; init; }

    public string? Error { get; init; }

    /// <summary>With <see cref="Error"/>: someone else is changing the machine.</summary>
    public bool Busy { get; init; }

    /// <summary>With <see cref="Error"/>: the reason of its blocker, if that has one.</summary>
    public string? Reason { get; init; }

    public JsonElement? Answer { get; init; }
}
