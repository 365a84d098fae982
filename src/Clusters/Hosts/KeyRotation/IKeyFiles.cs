namespace Daytwo.Hosts.KeyRotation;

/// <summary>The files from which an apiserver reads one kind of key. Changes return new texts by path, and write nothing.</summary>
internal interface IKeyFiles
{
    /// <summary>The file with the active key.</summary>
    string ActiveFile { get; }

    KeyMaterial Active { get; }

    IReadOnlyList<string> Trusted { get; }

    KeyMaterial Generate(DateTimeOffset now);

    /// <summary>Accepts what another apiserver signs or encrypts with the key.</summary>
    Dictionary<string, string> Trust(KeyMaterial key);

    /// <summary>Signs or encrypts with a trusted key.</summary>
    Dictionary<string, string> Use(KeyMaterial key);

    Dictionary<string, string> Drop(string id, DateTimeOffset now);
}

/// <param name="Secret">A private key as PEM, or a provider of an EncryptionConfiguration as JSON.</param>
internal sealed record KeyMaterial(string Id, string Secret)
{
    public override string ToString() => Id;
}

/// <summary>Both keys of a rotation, so that it can go either way.</summary>
internal sealed record KeySuccession(SharedKey Key, KeyMaterial Previous, KeyMaterial Next);
