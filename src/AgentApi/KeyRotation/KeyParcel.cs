namespace Daytwo.AgentApi.KeyRotation;

/// <summary>The keys of a rotation on their way from one control plane machine to another.</summary>
/// <param name="Sender">The certificate of the agent that signed the content, PEM.</param>
public sealed record KeyParcel(byte[] Content, string Sender, byte[] Signature);
