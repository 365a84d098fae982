using Daytwo.Downloads;
using Daytwo.Releases;

namespace Daytwo.TestPrograms;

/// <summary>What this computer has of the programs that tests need, and how it gets the rest.</summary>
internal sealed class ProgramSupply(ProgramCatalog catalog, string cache, string? path)
{
    private static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(5);

    public bool Lacks(NeededProgram program) => program.Find(catalog, path).Found is null;

    public string Describe(NeededProgram program)
    {
        var lookup = program.Find(catalog, path);
        return $"{program,-36}{lookup.Found?.Path ?? "tests are skipped; " + program.Absence(lookup)}";
    }

    /// <summary>Downloads what can be had. A server that cannot be reached is not asked again.</summary>
    public async Task Fetch(IEnumerable<NeededProgram> programs, Uri? mirror, TextWriter log, CancellationToken ct)
    {
        if (Mirrors.IsOpen(mirror?.AbsoluteUri))
        {
            log.WriteLine("DAYTWO_MIRROR is not encrypted, so nothing is downloaded; use an https:// address");
            return;
        }

        using var http = new HttpClient(new SocketsHttpHandler { ConnectTimeout = ConnectLimit });
        var downloads = new OfficialDownloads(http, cache) { Mirror = mirror };
        foreach (var program in programs.Where(IsWanted).Where(program => downloads.EarlierFailure(program.Published!.Release) is null))
        {
            var (folder, release) = program.Published!;
            log.WriteLine($"{program}: downloading {release.FileName} …");
            if ((await downloads.Fetch(program.Name, release, folder, ct)).Reason is { } reason)
            {
                log.WriteLine($"{program}: {reason}");
            }
        }
    }

    /// <summary>The hand-built clusters do not use the product, so they know one layout of folders only.</summary>
    /// <returns>A folder with links to the releases in the cache.</returns>
    public string Link()
    {
        var folder = Directory.CreateDirectory(Path.Combine(cache, "for-tests")).FullName;
        foreach (var program in NeededPrograms.All.Where(program => program.IsOfCluster))
        {
            var target = Path.Combine(cache, program.Published!.Folder);
            var name = program.Release ?? ProgramFamily.Of(program.Name)!.PlainFolder;
            var link = new FileInfo(Path.Combine(folder, name.Length > 0 ? name : program.Published.Folder));
            if (Directory.Exists(target) && link.LinkTarget != target)
            {
                File.Delete(link.FullName);
                File.CreateSymbolicLink(link.FullName, target);
            }
        }

        return folder;
    }

    private bool IsWanted(NeededProgram program) =>
        program.Published is not null && (program.IsOfCluster ? program.Stored(catalog).Found is null : Lacks(program));
}
