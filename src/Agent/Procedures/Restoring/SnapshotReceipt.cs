using System.IO.Compression;
using System.Security.Cryptography;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Takes the snapshot of a restore, and proves that it is the one that was announced.</summary>
internal static class SnapshotReceipt
{
    /// <exception cref="HostException">It is another one, or damaged.</exception>
    public static async Task Store(Stream content, string path, RestoreOrder order, CancellationToken ct)
    {
        await using var file = new FileStream(
            path, new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, UnixCreateMode = MachineFiles.Private });
        await using var unpacked = order.UnpackedSize is null ? null : new GZipStream(content, CompressionMode.Decompress, leaveOpen: true);
        try
        {
            Expect(order, await Copy(unpacked ?? content, file, order.UnpackedSize ?? long.MaxValue, ct));
        }
        catch (InvalidDataException e)
        {
            throw new HostException($"the snapshot cannot be unpacked: {e.Message.TrimEnd('.')}; 'daytwo backup verify' checks it", e);
        }
    }

    /// <summary>For a snapshot that this machine took itself.</summary>
    /// <exception cref="HostException">It is another one.</exception>
    public static async Task Check(string path, RestoreOrder order, CancellationToken ct)
    {
        await using var file = File.OpenRead(path);
        Expect(order, await Copy(file, Stream.Null, long.MaxValue, ct));
    }

    private static void Expect(RestoreOrder order, string digest)
    {
        if (digest != order.Digest)
        {
            throw new HostException($"a snapshot with the SHA-256 {order.Digest} was announced, but {digest} arrived; repeat the command");
        }
    }

    /// <param name="most">The free space was checked for so many bytes.</param>
    /// <returns>The SHA-256 of what was copied.</returns>
    private static async Task<string> Copy(Stream from, Stream to, long most, CancellationToken ct)
    {
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var (buffer, left) = (new byte[1 << 20], most);
        while (await from.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, ct) is > 0 and var read)
        {
            left -= read;
            if (left < 0)
            {
                throw new InvalidDataException($"it has more than the {most} bytes that were announced");
            }

            digest.AppendData(buffer, 0, read);
            await to.WriteAsync(buffer.AsMemory(0, read), ct);
        }

        return Convert.ToHexStringLower(digest.GetCurrentHash());
    }
}
