using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.State;
using Daytwo.Platforms;
using Daytwo.Releases;
using Daytwo.Streams;

namespace Daytwo.Agent.Procedures.Programs;

/// <summary>Brings programs of official releases to this machine, from their publisher or from a mirror.</summary>
/// <remarks>
/// Guarantee: a program is kept only when the SHA-256 of its file is the published one, or the one that the cluster's owner wrote into the
/// spec. Nothing that comes over an open line says what the published one is. Orders name a release and never a file, so that
/// stolen rights in the API bring no other program.
/// </remarks>
internal sealed partial class ReleaseSource(MachineFiles files, ProgramStore programs)
{
    private const string Download = MachineFiles.Own + "download";

    private static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    /// <returns>The file of the release that has the program.</returns>
    /// <exception cref="HostException">Nobody says what it should be, or in a way that anyone could change.</exception>
    public Task<ReleasedFile> Find(ReleasedProgram wanted, CancellationToken ct) => Use(
        wanted,
        async (release, http, limited) => new ReleasedFile(
            release.Address.Host + release.Address.AbsolutePath, await Digest(release, wanted, http, limited)),
        ct);

    /// <returns>The program, and those that are installed here and come with it in one archive.</returns>
    /// <exception cref="HostException">It cannot be had; the message says where it was looked for.</exception>
    public Task<WantedProgram[]> Fetch(ReleasedProgram wanted, Action<string> progress, CancellationToken ct) => Use(
        wanted,
        async (release, http, limited) =>
        {
            var digest = await Digest(release, wanted, http, limited);
            if (release.Entries is null && programs.Missing([digest]).Count == 0)
            {
                return [new WantedProgram(wanted.Name, digest)];
            }

            progress($"fetch {wanted.Name} {wanted.Version}");
            await using var content = await Open(http, release.Address.In(Mirror), ReleaseLimits.MaxProgramBytes, limited);
            if (release.Entries is not null)
            {
                return await Unpack(release, content, digest, wanted, limited);
            }

            await programs.Add(digest, content, limited);
            return [new WantedProgram(wanted.Name, digest)];
        },
        ct);

    private string? Mirror => ProfileFile.Read(files)?.Mirror;

    private async Task<T> Use<T>(
        ReleasedProgram wanted, Func<OfficialRelease, HttpClient, CancellationToken, Task<T>> work, CancellationToken ct)
    {
        var release = Program().IsMatch(wanted.Name) && Version().IsMatch(wanted.Version)
            ? OfficialRelease.Of(wanted.Name, wanted.Version, RuntimeInformation.OSArchitecture)
            : null;
        if (release is null)
        {
            throw new HostException($"'{wanted.Name} {wanted.Version}' is not a binary of an official release");
        }

        using var deadline = new TimeLimit(Limit, ct);
        using var http = new HttpClient(Platform.Current.HttpHandler(new SocketsHttpHandler { ConnectTimeout = ConnectLimit }));
        try
        {
            return await work(release, http, deadline.Token);
        }
        catch (InputTooLargeException e)
        {
            throw new HostException(e.Message, e);
        }
        catch (Exception e) when (
            e is HttpRequestException or IOException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            throw new HostException(
                $"{Mirrors.WithoutLogin(release.Address.In(Mirror))} cannot be fetched: {e.Message.TrimEnd('.')}. "
                + "Check the version, or name another place as 'mirror' in cluster.yaml",
                e);
        }
    }

    /// <summary>What the file must be: as the cluster's owner says, or else its publisher.</summary>
    private async Task<string> Digest(OfficialRelease release, ReleasedProgram wanted, HttpClient http, CancellationToken ct)
    {
        var profile = ProfileFile.Read(files);
        if (profile?.Digests?.GetValueOrDefault(wanted.Name)?.GetValueOrDefault(wanted.Version) is { } named)
        {
            return named;
        }

        if (Mirrors.IsOpen(profile?.Mirror))
        {
            throw new HostException(
                $"{Mirrors.WithoutLogin(profile!.Mirror!)} is not encrypted, so anyone on the way could exchange binaries and their checksums. Write an https:// address "
                + $"or a folder as 'mirror' into cluster.yaml, or the SHA-256 of {wanted.Name} {wanted.Version} into 'digests' there, and give it to "
                + "the machines with 'daytwo cluster apply'");
        }

        if (wanted.Sha256 is not null)
        {
            return wanted.Sha256;
        }

        var checksums = release.Checksums.In(profile?.Mirror);
        using var published = new StreamReader(await Open(http, checksums, ReleaseLimits.MaxChecksumsBytes, ct));
        return PublishedDigest.Find(await published.ReadToEndAsync(ct), release.FileName)
            ?? throw new HostException($"{Mirrors.WithoutLogin(checksums)} has no SHA-256 of {release.FileName}");
    }

    /// <summary>Nothing of an archive is used before all of it is the published one.</summary>
    private async Task<WantedProgram[]> Unpack(
        OfficialRelease release, Stream content, string digest, ReleasedProgram wanted, CancellationToken ct)
    {
        var isPlugin = wanted.Name == CniPlugins.Name;
        Directory.CreateDirectory(Path.GetDirectoryName(files.Locate(Download))!);
        await using var archive = new FileStream(
            files.Locate(Download), FileMode.Create, FileAccess.ReadWrite, FileShare.None, 1 << 16, FileOptions.DeleteOnClose);
        await content.CopyToAsync(archive, ct);
        archive.Position = 0;
        if (Convert.ToHexStringLower(await SHA256.HashDataAsync(archive, ct)) is var actual && actual != digest)
        {
            throw new HostException($"{release.FileName} has the SHA-256 {actual}, and its publisher gives {digest}");
        }

        archive.Position = 0;
        var found = new List<WantedProgram>();
        await ReleaseArchive.Unpack(archive, release.Entries!, Take, ct);
        return [.. found];

        async Task Take(string name, Stream program)
        {
            if (wanted.New || programs.IsInstalled(name) || (isPlugin && files.Exists(new CniPlugins(files).Folder + name)))
            {
                var limit = new SizeLimit($"{name} in {release.FileName}", ReleaseLimits.MaxProgramBytes, ReleaseLimits.Remedy);
                await using var limited = new LimitedStream(program, limit, leaveOpen: true);
                found.Add(new WantedProgram(name, await programs.Add(null, limited, ct)));
            }
        }
    }

    private async Task<Stream> Open(HttpClient http, string address, int maxBytes, CancellationToken ct)
    {
        var limit = new SizeLimit(Mirrors.WithoutLogin(address), maxBytes, ReleaseLimits.Remedy);
        return address.StartsWith('/')
            ? new LimitedStream(File.OpenRead(files.Locate(address)), limit)
            : await limit.Download(http, new Uri(address), ct);
    }

    [GeneratedRegex(@"^(kube-apiserver|kube-controller-manager|kube-scheduler|kubelet|kube-proxy|etcd|containerd|cni-plugins)\z")]
    private static partial Regex Program();

    [GeneratedRegex(@"^v[0-9]+\.[0-9]+\.[0-9]+\z")]
    private static partial Regex Version();
}
