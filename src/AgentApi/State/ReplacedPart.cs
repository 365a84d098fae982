namespace Daytwo.AgentApi.State;

/// <summary>A part that an earlier spec gave the machine, and whose work something else does now.</summary>
/// <param name="Service">The service that does it until then.</param>
/// <param name="Files">What belongs to it: its unit, settings and certificates.</param>
public sealed record ReplacedPart(string Service, IReadOnlyList<string> Files)
{
    /// <summary>Its program; null when it has none of its own.</summary>
    public string? Program { get; init; }

    /// <summary>
    /// What must still answer when the part has stopped, such as <c>10.32.0.1:443</c>: otherwise nothing has replaced it, and it goes on.
    /// Null when nothing shows that.
    /// </summary>
    public string? Probe { get; init; }
}
