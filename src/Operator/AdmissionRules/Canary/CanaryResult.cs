using System.Collections.Frozen;
using Daytwo.Operator.AdmissionRules.Observation;

namespace Daytwo.Operator.AdmissionRules.Canary;

/// <summary>What the canary showed last.</summary>
/// <param name="Proven">The states that every apiserver has in force, or has had since.</param>
/// <param name="Asked">The states that were asked about last.</param>
/// <param name="Servers">What each apiserver answered to that.</param>
/// <param name="At">When; null for never.</param>
/// <param name="PendingSince">Since when some apiserver has been asked for these states in vain; null when none is.</param>
internal sealed record CanaryResult(
    FrozenSet<ObjectState> Proven,
    FrozenSet<ObjectState> Asked,
    IReadOnlyList<ServerProof> Servers,
    DateTimeOffset? At,
    DateTimeOffset? PendingSince)
{
    public static CanaryResult None { get; } = new(FrozenSet<ObjectState>.Empty, FrozenSet<ObjectState>.Empty, [], null, null);

    /// <summary>What is known after each apiserver was asked.</summary>
    public CanaryResult After(FrozenSet<ObjectState> asked, IReadOnlyList<ServerProof> servers, DateTimeOffset at)
    {
        if (servers.All(server => server.Pending is null))
        {
            return new CanaryResult(asked, asked, servers, at, null);
        }

        return new CanaryResult(Proven, asked, servers, at, PendingSince is { } since && asked.SetEquals(Asked) ? since : at);
    }
}

/// <summary>Whether one apiserver was seen to have the newest policies in force.</summary>
/// <param name="Server">Its address.</param>
/// <param name="Pending">Why not; null when it was.</param>
internal sealed record ServerProof(string Server, string? Pending);
