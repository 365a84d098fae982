using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Security.Authentication;
using System.Security.Cryptography;
using Daytwo.Releases;
using Daytwo.Streams;

namespace Daytwo.Downloads;

/// <summary>Brings programs of official releases into the cache.</summary>
/// <remarks>
/// Guarantees: a program is kept only when its SHA-256 is the published one; the digest is then written to
/// <c>assets.lock</c> in the cache, and a later download of the same file must have it. A failed download leaves nothing.
/// </remarks>
public sealed class OfficialDownloads(HttpClient http, string cache)
{
    private const string EntryEnding = ".entry";

    private readonly ConcurrentDictionary<string, string> _unreachable = new(StringComparer.Ordinal);

    /// <summary>
    /// A server that has copies of official releases, each below the host that it comes from, such as
    /// <c>https://mirror.example.com/dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet</c>. Null for the publishers themselves.
    /// </summary>
    public Uri? Mirror { get; init; }

    /// <summary>Of the machines that will run the programs.</summary>
    public Architecture Architecture { get; init; } = Architectures.Own;

    /// <summary>Gets the name of a file, and how many of its bytes have arrived.</summary>
    public Action<string, long>? Progress { get; init; }

    /// <summary>Downloads the program, or says why it cannot be had.</summary>
    /// <param name="version">Such as <c>v1.36.3</c>; null for the default.</param>
    /// <returns>The program, or null with the reason.</returns>
    public async Task<(FoundProgram? Program, string? Reason)> Download(string name, string? version, CancellationToken ct)
    {
        if (ProgramFamily.Of(name) is not { } family
            || OfficialRelease.Of(name, version ?? family.DefaultVersion, Architecture) is not { } release)
        {
            return (null, $"no official release is known for {name}");
        }

        return await Fetch(name, release, family.FolderOf(version), ct);
    }

    /// <summary>Downloads a release that has the program. The other programs in its archive come along.</summary>
    /// <param name="into">A folder below the cache.</param>
    internal async Task<(FoundProgram? Program, string? Reason)> Fetch(
        string name, OfficialRelease release, string into, CancellationToken ct)
    {
        var folder = Path.Combine(ProgramCatalog.RootOf(cache, Architecture), into);
        var part = Path.Combine(cache, $".{name}.{Environment.ProcessId}.part");
        try
        {
            CacheFolder.Prepare(cache, TimeProvider.System.GetUtcNow());
            using var checksums = new StreamReader(await Open(release.Checksums, ReleaseLimits.MaxChecksumsBytes, ct));
            if (PublishedDigest.Find(await checksums.ReadToEndAsync(ct), release.FileName) is not { } expected)
            {
                return (null, $"{Shown(release.Checksums)} has no SHA-256 for {release.FileName}; a proxy may have sent a page of its own");
            }

            var actual = await Receive(release, part, ct);
            if (!string.Equals(expected, actual, StringComparison.OrdinalIgnoreCase))
            {
                return (null, $"{Shown(release.Address)} has SHA-256 {actual}, its publisher says {expected}");
            }

            if (AssetsLock.Contradicts(cache, release.Address, actual) is { } known)
            {
                return (null,
                    $"{release.Address} has SHA-256 {actual}, but {known} was recorded in {AssetsLock.PathIn(cache)} when it was first seen");
            }

            var target = Path.Combine(Directory.CreateDirectory(folder).FullName, name);
            await Install(release, part, target, ct);
            AssetsLock.Record(cache, release.Address, actual);
            return (new FoundProgram(name, target, ProgramOrigin.Download), null);
        }
        catch (Exception e) when (e is InputTooLargeException or InvalidDataException)
        {
            return (null, e.Message);
        }
        catch (HttpRequestException e) when (e.StatusCode is { } status)
        {
            var (address, isRefused) = (At(release.Address), Mirror is not null && (int)status is 401 or 403);
            var remedy = isRefused ? "; check the user and the password in DAYTWO_MIRROR" : "";
            return (null, $"{address.Host} answers {(int)status} for {address.AbsolutePath} or its checksum{remedy}");
        }
        catch (Exception e)
            when (e is HttpRequestException or HttpIOException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            var host = At(release.Address).Host;
            _unreachable[host] = $"{host} could not be reached ({Cause(e)})";
            return (null, _unreachable[host]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (null, $"the cache {cache} cannot be written ({e.Message.TrimEnd('.')}); mend that, or name another folder in XDG_CACHE_HOME");
        }
        finally
        {
            Array.ForEach(Array.FindAll([part, part + EntryEnding], File.Exists), File.Delete);
        }
    }

    /// <summary>Why the server of a release could not be reached; null when it may answer. Each try may wait for a timeout.</summary>
    public string? EarlierFailure(OfficialRelease? release) =>
        release is null ? null : _unreachable.GetValueOrDefault(At(release.Address).Host);

    private static string Cause(Exception failure) => failure.InnerException is AuthenticationException tls
        ? $"{tls.GetBaseException().Message.TrimEnd('.')}; name the file of a private CA in SSL_CERT_FILE"
        : failure.Message;

    private string Shown(Uri official) => Mirrors.WithoutLogin(At(official).AbsoluteUri);

    private Uri At(Uri official) => new(official.In(Mirror?.AbsoluteUri));

    private Task<Stream> Open(Uri official, int maxBytes, CancellationToken ct) =>
        new SizeLimit(official.ToString(), maxBytes, ReleaseLimits.Remedy).Download(http, At(official), ct);

    /// <returns>The SHA-256 of what has arrived.</returns>
    private async Task<string> Receive(OfficialRelease release, string path, CancellationToken ct)
    {
        await using var body = await Open(release.Address, ReleaseLimits.MaxProgramBytes, ct);
        await using var file = new FileStream(path, FileMode.Create, FileAccess.ReadWrite);
        var piece = new byte[64 << 10];
        while (await body.ReadAsync(piece, ct) is > 0 and var count)
        {
            await file.WriteAsync(piece.AsMemory(0, count), ct);
            Progress?.Invoke(release.FileName, file.Position);
        }

        file.Flush(flushToDisk: true);
        file.Position = 0;
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(file, ct));
    }

    private static async Task Install(OfficialRelease release, string part, string target, CancellationToken ct)
    {
        const UnixFileMode Executable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        if (release.Entries is null)
        {
            File.SetUnixFileMode(part, Executable);
            File.Move(part, target, overwrite: true);
            return;
        }

        await using (var archive = File.OpenRead(part))
        {
            await ReleaseArchive.Unpack(archive, release.Entries, Take, ct);
        }

        if (!File.Exists(target))
        {
            throw new InvalidDataException($"{release.Address} holds no {Path.GetFileName(target)}");
        }

        async Task Take(string program, Stream content)
        {
            var unpacked = part + EntryEnding;
            await using (var file = File.Create(unpacked))
            {
                var limit = new SizeLimit($"{program} in {release.Address}", ReleaseLimits.MaxProgramBytes, ReleaseLimits.Remedy);
                await using var limited = new LimitedStream(content, limit, leaveOpen: true);
                await limited.CopyToAsync(file, ct);
                file.Flush(flushToDisk: true);
            }

            File.SetUnixFileMode(unpacked, Executable);
            File.Move(unpacked, Path.Combine(Path.GetDirectoryName(target)!, program), overwrite: true);
        }
    }
}
