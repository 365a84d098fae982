using System.Text.Json.Serialization;

namespace Daytwo.Status.Notifications;

/// <summary>What one leader must hand to the next, so that no notification is repeated or lost.</summary>
/// <param name="Open">The concerns that have begun and not ended.</param>
/// <param name="Queue">What the receiver has not taken yet, oldest first.</param>
public sealed record Ledger(IReadOnlyList<OpenConcern> Open, IReadOnlyList<Notification> Queue)
{
    public static Ledger Empty { get; } = new([], []);

    /// <summary>Why the last call failed; null when it did not.</summary>
    public string? Failure { get; init; }
}

/// <summary>What makes a concern the same one, while its text changes with time.</summary>
public sealed record ConcernKey(string Kind, string Name, string Reason);

public sealed record OpenConcern(ConcernKey Key, DateTimeOffset Since);

/// <summary>The begin or the end of a concern.</summary>
public sealed record Notification(ConcernKey Key, DateTimeOffset Since)
{
    /// <summary>Null for a begin.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>How many concerns were open after it.</summary>
    public int Open { get; init; }

    /// <summary>Only for a begin, like <see cref="Command"/> and <see cref="Cause"/>.</summary>
    public string? Problem { get; init; }

    public string? Command { get; init; }

    public string? Cause { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(Ledger))]
internal sealed partial class LedgerJson : JsonSerializerContext;
