using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Cli.Programs;
using Daytwo.Downloads;
using Daytwo.Releases;

namespace Daytwo.Cli.Clusters;

/// <summary>Programs for the machines of a cluster: from this machine, or from their official releases.</summary>
/// <param name="own">The published program, which is also the agent of machines.</param>
internal sealed class CatalogPrograms(ProgramFinder finder, string own) : IProgramSource, IArchiveSource
{
    private readonly ConcurrentDictionary<string, Task<ProgramFile>> _known = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Lazy<Task<IReadOnlyDictionary<string, string>>>> _archives = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<Architecture, CatalogPrograms> _others = new();

    private Architecture Target { get; init; } = Architectures.Own;

    public Task<ProgramFile> Find(string name, string? version, CancellationToken ct) =>
        _known.GetOrAdd($"{name} {version}", _ => Load(name, version, ct));

    public IProgramSource ForArchitecture(Architecture architecture) =>
        architecture == Target ? this : _others.GetOrAdd(architecture, _ => new CatalogPrograms(finder, own) { Target = architecture });

    IReadOnlyList<System.Version> IProgramSource.VersionsAtHand(string name) => finder.VersionsAtHand(name, Target);

    public async Task<ProgramFile> FindInArchive(string name, string version, PinnedDigest digest, CancellationToken ct)
    {
        var release = OfficialRelease.Of(name, version, Target)!;
        var programs = await _archives.GetOrAdd(release.FileName, _ => new(() => finder.Archives().Unpack(release, digest, ct))).Value;
        var path = programs.GetValueOrDefault(name) ?? throw new BootstrapException($"{release.FileName} holds no {name}");
        return await File(name, path, ct);
    }

    private async Task<ProgramFile> Load(string name, string? version, CancellationToken ct)
    {
        if (name == "daytwo")
        {
            var builds = new DaytwoBuilds(own);
            return await File(name, builds.Present.GetValueOrDefault(Target) ?? throw new BootstrapException(builds.Missing(Target)), ct);
        }

        var (program, reason) = await finder.FindForMachines(name, version, Target, ct);
        if (program is null)
        {
            var family = ProgramFamily.Of(name)!;
            var folder = Path.Combine(ProgramCatalog.RootOf("$DAYTWO_ASSETS", Target), family.FolderOf(version));
            throw new BootstrapException(
                $"{name} {version ?? family.DefaultVersion} for {Target.Name()}: {reason}. Add this release to the spec's mirror, or "
                + $"name a mirror in DAYTWO_MIRROR, or name a folder in DAYTWO_ASSETS and put the binary into {folder}");
        }

        return await File(name, program.Path, ct);
    }

    private static async Task<ProgramFile> File(string name, string path, CancellationToken ct)
    {
        await using var file = System.IO.File.OpenRead(path);
        return new ProgramFile(name, path, Convert.ToHexStringLower(await SHA256.HashDataAsync(file, ct)));
    }
}
