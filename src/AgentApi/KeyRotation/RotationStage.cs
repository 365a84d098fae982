namespace Daytwo.AgentApi.KeyRotation;

/// <summary>How far a control plane machine is in the replacement of keys and CAs. Its files tell, so no program has to run.</summary>
/// <param name="TokenKeys">The ids of the service account keys that it trusts; first the one that signs. None where it is adopted.</param>
/// <param name="Successors">How many keys and CAs it has a successor for.</param>
public sealed record RotationStage(string[] TokenKeys, int Successors)
{
    /// <summary>Whether this machine accepts the tokens that another one signs, as all do in every phase of a rotation.</summary>
    public bool Accepts(RotationStage other) => other.TokenKeys is [var signing, ..] && TokenKeys.Contains(signing);
}
