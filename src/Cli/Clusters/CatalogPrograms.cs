using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Cli.Programs;
using Daytwo.LocalCluster.Programs;
using Daytwo.Releases;

namespace Daytwo.Cli.Clusters;

/// <summary>Programs for the machines of a cluster: from this machine, or from their official releases.</summary>
/// <param name="own">The published program, which is also the agent of machines.</param>
internal sealed class CatalogPrograms(ProgramFinder finder, string own) : IProgramSource, IArchiveSource
{
    /// <summary>Those that say which version they are, and stand for others of the same release.</summary>
    private static readonly string[] Checked = ["etcd", "containerd"];

    private readonly ConcurrentDictionary<string, Task<ProgramFile>> _known = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Lazy<Task<IReadOnlyDictionary<string, string>>>> _archives = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<Architecture, CatalogPrograms> _others = new();

    private Architecture Target { get; init; } = Architectures.Own;

    public Task<ProgramFile> Find(string name, string? version, CancellationToken ct) =>
        _known.GetOrAdd($"{name} {version}", _ => Load(name, version, ct));

    public IProgramSource ForArchitecture(Architecture architecture) =>
        architecture == Target ? this : _others.GetOrAdd(architecture, _ => new CatalogPrograms(finder, own) { Target = architecture });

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

        var runsHere = Target == Architectures.Own;
        var (program, reason) = await finder.Find(name, ct, version, Target);
        if (program is null)
        {
            throw new BootstrapException(runsHere
                ? $"{name} {version}: {reason}; put it into a folder that DAYTWO_ASSETS names ('daytwo programs --machines' shows where it looks)"
                : $"{name} {version} for {Target.Name()}: {reason}; put it into $DAYTWO_ASSETS/{Target.Name()}");
        }

        if (runsHere && version is not null && Checked.Contains(name)
            && await ProgramVersion.Of(program, ct) is { } actual && "v" + actual != version)
        {
            throw new BootstrapException($"the spec wants {name} {version}, but {program.Path} is v{actual}");
        }

        return await File(name, program.Path, ct);
    }

    private static async Task<ProgramFile> File(string name, string path, CancellationToken ct)
    {
        await using var file = System.IO.File.OpenRead(path);
        return new ProgramFile(name, path, Convert.ToHexStringLower(await SHA256.HashDataAsync(file, ct)));
    }
}
