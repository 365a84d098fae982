using System.Text.Json.Serialization;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Rehearsing;

/// <summary>What the <see cref="RehearsalJob"/> learns of the machine.</summary>
/// <param name="Restorer">The SHA-256 of etcdutl.</param>
/// <param name="Backup">The EtcdBackup that took the snapshot.</param>
internal sealed record RehearsalPlan(DeliveredSnapshot Snapshot, string Restorer, string Backup, ServerStart Running, ServerStart Next)
{
    /// <summary>Of the real apiserver.</summary>
    public required IReadOnlyDictionary<string, string> Flags { get; init; }

    /// <summary>Its EncryptionConfiguration, with the KMS plugins that the copy lacks; null when it has none.</summary>
    public string? Keys { get; init; }

    /// <summary>What gives it flags, and was edited after its start; null when nothing was.</summary>
    public string? EditedFile { get; init; }

    /// <summary>Whether the servers get the flags of that file.</summary>
    public bool IsEditTried { get; init; }

    /// <summary>For all programs together.</summary>
    public long MemoryBytes { get; init; }

    public override string ToString() => nameof(RehearsalPlan);
}

/// <summary>An apiserver in the sandbox.</summary>
/// <param name="Release">Such as <c>v1.37.1</c>.</param>
internal sealed record ServerStart(string Release, string Program, string[] Arguments);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(RehearsalPlan))]
[JsonSerializable(typeof(RehearsalResult))]
internal sealed partial class RehearsalJson : JsonSerializerContext;
