using System.Text.Json;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>
/// Which keys Daytwo has put on a machine that it then did not set up. Other installers use the same paths, so nothing else tells whose
/// they are.
/// </summary>
internal sealed class InstalledKeys(MachineFiles files)
{
    private const string Record = MachineFiles.Own + "installed-keys.json";

    /// <summary>Comes before the files are written.</summary>
    /// <param name="keys">The text of each file by its path.</param>
    public void Note(Dictionary<string, string> keys)
    {
        var digests = keys.ToDictionary(file => file.Key, file => ClusterKeys.Digest(file.Value), StringComparer.Ordinal);
        files.Write(Record, JsonSerializer.Serialize(digests, HostsJson.Default.DictionaryStringString), MachineFiles.Private);
    }

    /// <summary>Deletes those that are still as they were noted.</summary>
    /// <returns>Whether any were noted.</returns>
    public bool Delete()
    {
        if (files.Read(Record) is not { } record)
        {
            return false;
        }

        var digests = JsonSerializer.Deserialize(record, HostsJson.Default.DictionaryStringString)!;
        var own = ClusterKeys.AllPaths
            .Where(path => files.Read(path) is { } text && ClusterKeys.Digest(text) == digests.GetValueOrDefault(path))
            .ToArray();
        if (own.Contains(KeyPaths.ClusterAuthority))
        {
            files.Delete(KeyPaths.SigningCertificate);
        }

        Array.ForEach(own, files.Delete);
        return true;
    }
}
