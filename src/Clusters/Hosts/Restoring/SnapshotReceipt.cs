using System.IO.Compression;
using System.Security.Cryptography;
using Daytwo.Hosts.Files;

namespace Daytwo.Hosts.Restoring;

/// <summary>Takes the snapshot of a restore, and proves that it is the one that was announced.</summary>
internal static class SnapshotReceipt
{
    /// <param name="content">Null when the file is there already.</param>
    /// <exception cref="HostException">It is another one, or damaged.</exception>
    public static async Task Store(Stream? content, string path, RestoreOrder order, CancellationToken ct)
    {
        await using var file = new FileStream(path, new FileStreamOptions
        {
            Mode = content is null ? FileMode.Open : FileMode.Create,
            Access = FileAccess.ReadWrite,
            UnixCreateMode = content is null ? null : MachineFiles.Private,
        });
        await using var unpacked = content is not null && order.UnpackedSize is not null
            ? new GZipStream(content, CompressionMode.Decompress, leaveOpen: true)
            : null;
        try
        {
            var (from, to) = content is null ? (file, Stream.Null) : (unpacked ?? content, (Stream)file);
            var actual = await Copy(from, to, order.UnpackedSize ?? long.MaxValue, ct);
            if (actual != order.Digest)
            {
                throw new HostException($"a snapshot with the SHA-256 {order.Digest} was announced, but {actual} arrived; repeat the command");
            }
        }
        catch (InvalidDataException e)
        {
            throw new HostException($"the snapshot cannot be unpacked: {e.Message.TrimEnd('.')}; 'daytwo backup verify' checks it", e);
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
