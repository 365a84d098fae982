using Daytwo.Cli.CommandLine;
using Daytwo.Pki.Keys;

namespace Daytwo.Cli.Backups;

/// <summary>Writes a file that exists only once it is complete.</summary>
internal static class PlainFile
{
    /// <summary>Writes a key or a decrypted snapshot, which Git must not take.</summary>
    public static Task<long> WriteSecret(Stream from, string path, IProgress<long>? progress, CancellationToken ct)
    {
        GitIgnore.Add(path);
        return Write(from, path, progress, ct);
    }

    /// <summary>Copies to a temporary name (mode 0600), flushes, and renames. What was there before stays until then.</summary>
    /// <returns>The bytes written.</returns>
    public static async Task<long> Write(Stream from, string path, IProgress<long>? progress, CancellationToken ct)
    {
        var part = path + ".part";
        try
        {
            long total = 0;
            await using (var file = PrivateFile.Open(part, new FileStreamOptions
            {
                Mode = FileMode.Create,
                Access = FileAccess.Write,
                BufferSize = 0,
                Options = FileOptions.Asynchronous,
            }))
            {
                var buffer = new byte[1 << 20];
                int read;
                while ((read = await from.ReadAsync(buffer, ct)) > 0)
                {
                    await file.WriteAsync(buffer.AsMemory(0, read), ct);
                    total += read;
                    progress?.Report(total);
                }

                file.Flush(flushToDisk: true);
            }

            File.Move(part, path, overwrite: true);
            return total;
        }
        finally
        {
            File.Delete(part);
        }
    }
}
