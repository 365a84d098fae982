using System.Runtime.InteropServices;
using Daytwo.Cli.Output;
using Daytwo.Downloads;
using Daytwo.Platforms;
using Daytwo.Releases;
using Daytwo.Streams;

namespace Daytwo.Cli.Programs;

/// <summary>Finds real programs on this machine, or fetches their official releases into the cache.</summary>
internal sealed class ProgramFinder(ProgramCatalog catalog, bool download, Action<string> say, ProgressLine progress) : IDisposable
{
    private static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(5);
    private readonly HttpClient _http = new(Platform.Current.HttpHandler(new SocketsHttpHandler { ConnectTimeout = ConnectLimit }));

    /// <summary>One download at a time: the archive of one program often brings the next.</summary>
    private readonly SemaphoreSlim _turn = new(1);

    private readonly Dictionary<Architecture, OfficialDownloads> _downloads = [];

    /// <summary>
    /// A program to run on this computer, or null with the reason why there is none. The official release comes before the <c>PATH</c>,
    /// because it is the version that Daytwo is tested with.
    /// </summary>
    public async Task<(FoundProgram? Program, string? Reason)> Find(string name, CancellationToken ct)
    {
        var (program, reason) = await StoredOrDownloaded(() => catalog.LookUpToRun(name), name, null, Architectures.Own, ct);
        if (program is not null)
        {
            return (program, null);
        }

        var installed = catalog.Installed(name);
        return installed.Found is null ? (null, string.Join("; ", [reason, .. installed.PassedOver])) : (installed.Found, null);
    }

    /// <summary>A program for machines, or null with the reason why there is none. It never comes from the <c>PATH</c>.</summary>
    /// <param name="version">Such as <c>v1.36.3</c>; null for the default, or else any that is stored.</param>
    public Task<(FoundProgram? Program, string? Reason)> FindForMachines(
        string name, string? version, Architecture architecture, CancellationToken ct) =>
        StoredOrDownloaded(() => catalog.ForArchitecture(architecture).LookUp(name, version), name, version, architecture, ct);

    /// <summary>The versions of a program for machines that need no download.</summary>
    public IReadOnlyList<System.Version> VersionsAtHand(string name, Architecture architecture) =>
        catalog.ForArchitecture(architecture).StoredVersions(name);

    /// <summary>Whole archives, from the same places.</summary>
    public PinnedArchives Archives() => new(Environment.GetEnvironmentVariable("DAYTWO_ASSETS"), ProgramCatalog.DefaultCache(), Open);

    private async Task<(FoundProgram? Program, string? Reason)> StoredOrDownloaded(
        Func<ProgramLookup> lookUp, string name, string? version, Architecture architecture, CancellationToken ct)
    {
        await _turn.WaitAsync(ct);
        try
        {
            var stored = lookUp();
            if (stored.Found is not null)
            {
                return (stored.Found, null);
            }

            if (download)
            {
                stored.PassedOver.ToList().ForEach(objection => say($"{name}: {objection}"));
            }

            var (program, reason) = await Download(name, version, architecture, ct);
            return (program, program is null ? string.Join("; ", [reason, .. stored.PassedOver]) : null);
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<(FoundProgram? Program, string? Reason)> Download(
        string name, string? version, Architecture architecture, CancellationToken ct)
    {
        if (!download || ProgramFamily.Of(name) is not { } family)
        {
            return (null, "not on this machine");
        }

        var downloads = DownloadsFor(architecture);
        if (downloads.EarlierFailure(OfficialRelease.Of(name, version ?? family.DefaultVersion, architecture)) is { } failure)
        {
            return (null, failure);
        }

        say($"{name}: {version ?? family.DefaultVersion} not found here; trying the official release …");
        (FoundProgram? Program, string? Reason) result;
        using (progress)
        {
            result = await downloads.Download(name, version, ct);
        }

        if (result.Reason is not null)
        {
            say($"{name}: {result.Reason}");
        }

        return result;
    }

    /// <summary>They are kept, because they know which servers do not answer.</summary>
    private OfficialDownloads DownloadsFor(Architecture architecture) =>
        _downloads[architecture] = _downloads.GetValueOrDefault(architecture) ?? new OfficialDownloads(_http, ProgramCatalog.DefaultCache())
        {
            Mirror = Mirror(),
            Architecture = architecture,
            Progress = (file, bytes) => progress.Report("downloading " + file, bytes, null),
        };

    private Task<Stream> Open(Uri official, CancellationToken ct)
    {
        if (!download)
        {
            throw new IOException("downloads are turned off");
        }

        var address = new Uri(official.In(Mirror()?.AbsoluteUri));
        say($"{Path.GetFileName(official.LocalPath)}: not found here; trying {address.Host} …");
        return new SizeLimit(official.ToString(), ReleaseLimits.MaxProgramBytes, ReleaseLimits.Remedy).Download(_http, address, ct);
    }

    private static Uri? Mirror() => Environment.GetEnvironmentVariable("DAYTWO_MIRROR") switch
    {
        null or "" => null,
        var text when Mirrors.IsOpen(text) => throw new CliException(
            $"DAYTWO_MIRROR: {WithoutPassword(text)} is not encrypted, so anyone on the way could exchange binaries that run as root. Use an https:// address, or "
            + "name a folder with the binaries in DAYTWO_ASSETS",
            ExitCode.Usage),
        var text when Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme is "http" or "https" => address,
        var text => throw new CliException(
            $"DAYTWO_MIRROR: '{WithoutPassword(text)}' is not an address such as https://mirror.example.com", ExitCode.Usage),
    };

    private static string WithoutPassword(string address) => address.LastIndexOf('@') is >= 0 and var at ? "…" + address[at..] : address;

    public void Dispose()
    {
        _http.Dispose();
        _turn.Dispose();
    }
}
