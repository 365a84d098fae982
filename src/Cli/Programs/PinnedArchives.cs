using System.Security.Cryptography;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Releases;

namespace Daytwo.Cli.Programs;

/// <summary>Takes programs out of archives whose SHA-256 a spec names. An unpacked program cannot show where it came from.</summary>
/// <param name="assets">A folder that may have the archive; null when there is none.</param>
/// <param name="cache">Downloads and unpacked programs are kept below it.</param>
/// <param name="download">Opens an official address, or its mirror.</param>
internal sealed class PinnedArchives(string? assets, string cache, Func<Uri, CancellationToken, Task<Stream>> download)
{
    /// <returns>The path of each program of the release, by name.</returns>
    /// <exception cref="BootstrapException">The archive cannot be had, or has another digest.</exception>
    public async Task<IReadOnlyDictionary<string, string>> Unpack(OfficialRelease release, PinnedDigest digest, CancellationToken ct)
    {
        var folder = Directory.CreateDirectory(Path.Combine(cache, "archives", digest.Sha256)).FullName;
        var path = Path.Combine(folder, release.FileName);
        if (!string.IsNullOrEmpty(assets) && File.Exists(Path.Combine(assets, release.FileName)))
        {
            path = Path.Combine(assets, release.FileName);
        }
        else if (!File.Exists(path))
        {
            await Download(release, digest, path, ct);
        }

        await using var archive = File.OpenRead(path);
        digest.Check(path, await Sha256(archive, ct));
        archive.Position = 0;
        var programs = new Dictionary<string, string>(StringComparer.Ordinal);
        await ReleaseArchive.Unpack(
            archive, release.Entries!, (name, content) => Store(content, programs[name] = Path.Combine(folder, name), _ => { }, ct), ct);
        return programs;
    }

    private static async Task<string> Sha256(Stream content, CancellationToken ct) =>
        Convert.ToHexStringLower(await SHA256.HashDataAsync(content, ct));

    /// <summary>Whole or not at all: another command may be reading the file.</summary>
    /// <param name="check">Gets the SHA-256, and throws to refuse it.</param>
    private static async Task Store(Stream content, string path, Action<string> check, CancellationToken ct)
    {
        var unfinished = $"{path}.{Environment.ProcessId}.part";
        try
        {
            await using (var file = File.Create(unfinished))
            {
                await content.CopyToAsync(file, ct);
                file.Position = 0;
                check(await Sha256(file, ct));
            }

            File.Move(unfinished, path, overwrite: true);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    private async Task Download(OfficialRelease release, PinnedDigest digest, string path, CancellationToken ct)
    {
        try
        {
            await using var content = await download(release.Address, ct);
            await Store(content, path, actual => digest.Check("the download of " + release.FileName, actual), ct);
        }
        catch (Exception e) when (e is HttpRequestException or IOException
            || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            throw new BootstrapException(
                $"{digest.Field} is the SHA-256 of {release.FileName}, which cannot be downloaded: {e.Message.TrimEnd('.')}. "
                + "Put that archive into the folder that DAYTWO_ASSETS names, or name a mirror in DAYTWO_MIRROR",
                e);
        }
    }
}
