using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Storage;
using Daytwo.Streams;

namespace Daytwo.Operator.MachineCopies;

/// <summary>The sealed copies of machines in a store, beside its snapshots. None is ever replaced or deleted.</summary>
public static class MachineStore
{
    public const string Root = "machine-files/";

    public static string FolderOf(string machine) => $"{Root}{machine}/";

    /// <summary>The same copy has the same name, whoever stores it. Names sort by time, but only the signed time counts.</summary>
    public static string NameOf(string machine, DateTimeOffset sealedAt, string text)
    {
        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..12];
        return $"{StemOf(machine, sealedAt)}-{digest}.json";
    }

    /// <summary>How the names of that second begin.</summary>
    public static string StemOf(string machine, DateTimeOffset sealedAt) =>
        string.Create(CultureInfo.InvariantCulture, $"{FolderOf(machine)}{sealedAt.UtcDateTime:yyyyMMdd't'HHmmss'z'}");

    /// <returns>False when the store has a file of that name already.</returns>
    public static async Task<bool> Save(IObjectStore store, string name, string text, CancellationToken ct)
    {
        try
        {
            await store.Put(ObjectKey.Of(name), Encoding.UTF8.GetBytes(text), PutOptions.Json with { OnlyIfAbsent = true }, ct);
            return true;
        }
        catch (StoreException e) when (e.Failure == StoreFailure.Exists)
        {
            // The command and the operator store the first copy at the same time. Whoever needs it reads it back.
            return false;
        }
    }

    /// <returns>Null when there is no such file; empty when it is too large to be a copy.</returns>
    public static async Task<string?> Read(IObjectStore store, string name, CancellationToken ct)
    {
        try
        {
            await using var content = await store.OpenRead(ObjectKey.Of(name), null, ct);
            return await new SizeLimit(name, SealedFiles.MaxLength, "").ReadText(content, ct);
        }
        catch (StoreException e) when (e.Failure == StoreFailure.NotFound)
        {
            return null;
        }
        catch (InputTooLargeException)
        {
            return "";
        }
    }
}
