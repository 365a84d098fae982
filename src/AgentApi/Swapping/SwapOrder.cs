using Daytwo.AgentApi.State;

namespace Daytwo.AgentApi.Swapping;

/// <summary>Asks for other versions of the programs that a service runs.</summary>
public sealed record SwapOrder(string Service, IReadOnlyList<WantedProgram> Programs)
{
    public bool IsSame(SwapOrder other) => Service == other.Service && Programs.SequenceEqual(other.Programs);
}

/// <summary>A swap that has begun.</summary>
/// <param name="Before">What the service ran until then.</param>
public sealed record SwapIntent(SwapOrder Before, SwapOrder Wanted)
{
    /// <summary>The file of each program, by its name. One that does not start no longer shows where it is.</summary>
    public IReadOnlyDictionary<string, string> Places { get => field ?? new Dictionary<string, string>(); init; }
}

/// <summary>The result of a swap.</summary>
/// <param name="Stays">Whether the service works with the new programs; if not, it has the old ones back.</param>
/// <param name="Fault">What did not work.</param>
public sealed record SwapResult(bool Stays, string? Fault);
