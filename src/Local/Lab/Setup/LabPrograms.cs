using System.Formats.Tar;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Downloads;
using Daytwo.Lab.Base;
using Daytwo.Releases;

namespace Daytwo.Lab.Setup;

/// <summary>
/// Gives all machines of a lab the same copy of the programs, as if they had been installed with the system: that saves time, disk and
/// memory.
/// </summary>
internal static class LabPrograms
{
    /// <summary>Where machines find the releases that this host has, laid out as by their publishers.</summary>
    public const string Mirror = "/srv/releases";

    private static readonly string[] Archived = ["etcd", "containerd"];

    /// <summary>A folder with the programs where machines store them.</summary>
    /// <param name="store">The S3 server; null when there is none.</param>
    public static async Task<string> Share(ClusterSpec spec, IProgramSource programs, ProgramFile? store, CancellationToken ct)
    {
        var root = $"{LabPlace.Cache}/programs";
        var folder = root + ProgramStore.Folder;
        Directory.CreateDirectory(folder);
        File.SetUnixFileMode(root + MachineFiles.Own, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        foreach (var program in (await ClusterPrograms.Find(spec, programs, ct)).DistinctBy(program => program.Digest))
        {
            Copy(program.Path, folder + program.Digest);
        }

        if (store is not null)
        {
            Directory.CreateDirectory(root + MachineSetup.Programs);
            Copy(store.Path, root + MachineSetup.Programs + store.Name);
        }

        return root;
    }

    /// <summary>
    /// Lets machines upgrade to releases that this host has. The programs are stored already, so only a machine that was wiped reads them
    /// from the mirror. Hard links take no room there.
    /// </summary>
    public static async Task ShareReleases(string root, ProgramCatalog catalog, IProgramSource programs, CancellationToken ct)
    {
        var wanted = catalog.Releases().SelectMany(release => ComponentPrograms.OfKubernetes.Select(name => (release, name)));
        foreach (var (release, name) in wanted)
        {
            var official = OfficialRelease.Of(name, release, RuntimeInformation.OSArchitecture)!;
            var published = root + official.Address.In(Mirror);
            if (!File.Exists(published) && catalog.FindVersion(name, release) is not null)
            {
                var program = await programs.Find(name, release, ct);
                var stored = root + ProgramStore.Folder + program.Digest;
                Copy(program.Path, stored);
                Directory.CreateDirectory(Path.GetDirectoryName(published)!);
                await File.WriteAllTextAsync(root + official.Checksums.In(Mirror), program.Digest, ct);
                await Command.Run("ln", ["--", stored, published], ct);
            }
        }
    }

    /// <summary>etcd and containerd are published in archives, which are made of what this host has.</summary>
    public static async Task ShareArchives(string root, ProgramCatalog catalog, CancellationToken ct)
    {
        foreach (var (name, version) in Archived.SelectMany(name => catalog.StoredVersions(name).Select(version => (name, $"v{version}"))))
        {
            var release = OfficialRelease.Of(name, version, RuntimeInformation.OSArchitecture)!;
            if (File.Exists(root + release.Checksums.In(Mirror)))
            {
                continue;
            }

            var program = catalog.FindVersion(name, version)!;
            var archive = root + release.Address.In(Mirror);
            Directory.CreateDirectory(Path.GetDirectoryName(archive)!);
            var present = release.Entries!.Where(entry => File.Exists(Beside(program, entry.Key)));
            await Pack(archive, present, file => Beside(program, file), ct);
            await using var packed = File.OpenRead(archive);
            var digest = Convert.ToHexStringLower(await SHA256.HashDataAsync(packed, ct));
            await File.WriteAllTextAsync(root + release.Checksums.In(Mirror), $"{digest}  {release.FileName}\n", ct);
        }
    }

    private static string Beside(FoundProgram program, string name) => Path.Combine(Path.GetDirectoryName(program.Path)!, name);

    private static async Task Pack(
        string archive, IEnumerable<KeyValuePair<string, string>> entries, Func<string, string> file, CancellationToken ct)
    {
        await using var gzip = new GZipStream(File.Create(archive), CompressionLevel.Fastest);
        // Several programs may be one file here. The official archives have no links, and machines follow none.
        await using var tar = new TarWriter(gzip, new TarWriterOptions { HardLinkMode = TarHardLinkMode.CopyContents });
        foreach (var (name, path) in entries)
        {
            await tar.WriteEntryAsync(file(name), path, ct);
        }
    }

    /// <summary>Leaves a copy alone that is there: machines of other labs may be reading it.</summary>
    public static void Copy(string from, string to)
    {
        if (!File.Exists(to) || new FileInfo(from).Length != new FileInfo(to).Length)
        {
            File.Copy(from, to + ".part", overwrite: true);
            File.Move(to + ".part", to, overwrite: true);
        }
    }
}
