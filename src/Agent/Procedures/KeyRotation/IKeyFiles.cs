using Daytwo.AgentApi.KeyRotation;

namespace Daytwo.Agent.Procedures.KeyRotation;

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
