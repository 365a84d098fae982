namespace Daytwo.AgentApi.Restoring;

/// <summary>What a machine must offer to work with the data of a snapshot.</summary>
/// <param name="DefragmentedBytes">The size of the database without its history.</param>
/// <param name="Samples">One value for each resource or kind, and each key that encrypted it.</param>
public sealed record SnapshotDemands(long DefragmentedBytes, StoredSample[] Samples);

/// <summary>An object as etcd has it.</summary>
/// <param name="Value">Empty for plain text.</param>
/// <param name="Resource">Null for events, custom resources and APIs that are not stable: any configured key counts for them.</param>
public sealed record StoredSample(StoredKind Kind, string Key, byte[] Value, StoredResource? Resource);

public sealed record StoredResource(string Group, string Plural)
{
    /// <summary>As an EncryptionConfiguration names it.</summary>
    public override string ToString() => Group.Length == 0 ? Plural : $"{Plural}.{Group}";
}

public enum StoredKind
{
    Secret,

    /// <summary>Another resource that kube-apiserver and its controllers list when they start.</summary>
    BuiltIn,

    /// <summary>Custom resources and events: the API becomes ready although they cannot be read.</summary>
    Optional,
}
