using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>What is sealed in a stored copy of the keys. Its name and its other fields are the choice of whoever stored it.</summary>
/// <param name="SealedAt">Null in copies of earlier releases.</param>
/// <param name="Identities">Those that prove it.</param>
public sealed record OpenedCopy(DateTimeOffset? SealedAt, IReadOnlyList<string> Identities)
{
    /// <summary>The entry beside the files. It is no path, so no release installs it.</summary>
    private const string TimeEntry = "sealedAt";

    /// <param name="keys">The text of each file by its path.</param>
    public static Dictionary<string, string> Dated(Dictionary<string, string> keys, DateTimeOffset now) =>
        new(keys, StringComparer.Ordinal) { [TimeEntry] = now.ToString("O", CultureInfo.InvariantCulture) };

    /// <returns>Null when the recovery key does not open it, or it holds no keys of a cluster.</returns>
    public static OpenedCopy? Of(KeyBackup copy, string recoveryKey)
    {
        try
        {
            using var box = KeyBox.Of(recoveryKey);
            var keys = JsonSerializer.Deserialize(box.Open(copy.Keys), HostsJson.Default.DictionaryStringString) ?? [];
            var isDated = DateTimeOffset.TryParse(keys.GetValueOrDefault(TimeEntry), CultureInfo.InvariantCulture, out var time);
            return new OpenedCopy(isDated ? time : null, KeyIdentity.AcceptedFor(keys));
        }
        catch (Exception e) when (e is CryptographicException or JsonException or HostException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>A copy without a time is older than all that have one.</summary>
    public bool IsNewerThan(OpenedCopy other) => SealedAt > (other.SealedAt ?? DateTimeOffset.MinValue);
}
