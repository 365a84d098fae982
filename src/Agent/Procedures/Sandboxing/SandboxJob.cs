using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>Work that reads what others wrote. It runs in a <see cref="Sandbox"/>, as a unit of its own.</summary>
/// <param name="Name">Its unit is <c>daytwo-NAME.service</c>.</param>
internal sealed record SandboxJob<TOrder, TResult>(string Name, JsonTypeInfo<TOrder> Order, JsonTypeInfo<TResult> Result)
{
    /// <summary>Whether it has the machine's network, and not only loopback. Such a job must get none of the cluster's keys.</summary>
    public bool HasNetwork { get; init; }
}

/// <summary>What <see cref="Confinement"/> needs to start a job.</summary>
/// <param name="Variables">Added to its environment, which is otherwise empty.</param>
internal sealed record SandboxPlan(string Job, bool HasNetwork, IReadOnlyDictionary<string, string> Variables);

/// <summary>All that leaves a sandbox.</summary>
internal sealed record SandboxAnswer
{
    /// <summary>JSON; null when the job has failed.</summary>
    public string? Result { get; init; }

    public string? Failure { get; init; }

    /// <summary>Whether the kernel has killed one of its programs, which then is the cause of any failure.</summary>
    public bool WasKilled { get; init; }
}

/// <summary>A snapshot that lies at <see cref="SandboxPaths.Snapshot"/>.</summary>
/// <param name="Sha256">What its bytes must be; null when nobody has recorded that.</param>
internal sealed record DeliveredSnapshot(long Size, string? Sha256);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(SandboxPlan))]
[JsonSerializable(typeof(SandboxAnswer))]
internal sealed partial class SandboxJson : JsonSerializerContext;
