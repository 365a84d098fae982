namespace Daytwo.AgentApi.KeyRotation;

/// <param name="Secret">A private key as PEM, or a provider of an EncryptionConfiguration as JSON.</param>
public sealed record KeyMaterial(string Id, string Secret)
{
    public override string ToString() => Id;
}

/// <summary>Both keys of a rotation, so that it can go either way.</summary>
public sealed record KeySuccession(SharedKey Key, KeyMaterial Previous, KeyMaterial Next);
