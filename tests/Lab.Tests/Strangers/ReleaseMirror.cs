using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.Releases;
using Daytwo.TestPrograms;

namespace Daytwo.Lab.Tests.Strangers;

/// <summary>A server on loopback with this host's programs, packed and laid out as by their publishers.</summary>
internal sealed class ReleaseMirror : IAsyncDisposable
{
    private readonly ScratchFolder _folder = new();
    private readonly HttpListener _listener = new();
    private Task _serving = Task.CompletedTask;

    public string Address { get; } = $"http://127.0.0.1:{FreePort.Take()}";

    public static async Task<ReleaseMirror> Start()
    {
        var mirror = new ReleaseMirror();
        // A distribution's jq does not run without its libraries.
        var programs = NeededPrograms.All.Where(program => program is { Published: not null, Name: not "jq" })
            .Where(program => Programs.Find(program.Name, program.Release) is not null);
        foreach (var release in programs.GroupBy(program => program.Published!.Release.Address))
        {
            await mirror.Publish(
                release.First().Published!.Release,
                release.ToDictionary(program => program.Name, program => Programs.Require(program.Name, program.Release).Path));
        }

        mirror._listener.Prefixes.Add(mirror.Address + "/");
        mirror._listener.Start();
        mirror._serving = mirror.Serve();
        return mirror;
    }

    public async ValueTask DisposeAsync()
    {
        _listener.Close();
        await _serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _folder.Dispose();
    }

    /// <param name="files">The programs of the release, by name.</param>
    private async Task Publish(OfficialRelease release, Dictionary<string, string> files)
    {
        var path = release.Address.In(_folder.Path);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        if (release.Entries is null)
        {
            File.CreateSymbolicLink(path, files.Values.Single());
        }
        else
        {
            await using var gzip = new GZipStream(File.Create(path), CompressionLevel.Fastest);
            await using var tar = new TarWriter(gzip);
            foreach (var (name, file) in files)
            {
                await using var content = File.OpenRead(file);
                await tar.WriteEntryAsync(new PaxTarEntry(TarEntryType.RegularFile, release.Entries[name]) { DataStream = content });
            }
        }

        await using var published = File.OpenRead(path);
        var digest = Convert.ToHexStringLower(await SHA256.HashDataAsync(published));
        await File.AppendAllTextAsync(release.Checksums.In(_folder.Path), $"{digest}  {release.FileName}\n");
    }

    private async Task Serve()
    {
        while (true)
        {
            var call = await _listener.GetContextAsync();
            using var response = call.Response;
            var path = _folder.Path + call.Request.Url!.AbsolutePath;
            if (!File.Exists(path))
            {
                response.StatusCode = (int)HttpStatusCode.NotFound;
                continue;
            }

            await using var file = File.OpenRead(path);
            response.ContentLength64 = file.Length;
            await file.CopyToAsync(response.OutputStream);
        }
    }
}
