using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Procedures.Changing;

/// <summary>The file in which a kind of change notes its way back.</summary>
/// <remarks>Names and formats are released. An agent of another release may be the one that finishes a change.</remarks>
internal sealed class ChangeJournal<T>(string name, JsonTypeInfo<T> format) where T : class
{
    private readonly string _path = MachineFiles.Own + name;

    public bool Exists(MachineFiles files) => files.Exists(_path);

    /// <returns>Null when there is none.</returns>
    public T? Read(MachineFiles files) => files.Read(_path) is { } text ? JsonSerializer.Deserialize(text, format) : null;

    public void Write(MachineFiles files, T entry) => files.Write(_path, JsonSerializer.Serialize(entry, format), MachineFiles.Private);

    public void Delete(MachineFiles files) => files.Delete(_path);
}
