using System.Runtime.InteropServices;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Building;

/// <summary>The programs of a source, as far as they agree with the <c>digests</c> of a spec.</summary>
internal sealed class PinnedPrograms(ClusterSpec spec, IProgramSource source) : IProgramSource
{
    /// <summary>These are published in archives, with the programs that come with them. The spec has the digest of the archive.</summary>
    private static readonly string[] Archives = ["etcd", "containerd"];

    public IProgramSource ForArchitecture(Architecture architecture) => new PinnedPrograms(spec, source.ForArchitecture(architecture));

    /// <summary>The etcdutl for a restore. Another patch release may stand in, unless the spec pins etcd.</summary>
    public Task<ProgramFile> Restorer(string release, CancellationToken ct)
    {
        var isPinned = spec.Digests?.GetValueOrDefault("etcd")?.ContainsKey(release) == true;
        return Find("etcdutl", isPinned ? release : RestorerRelease.Among(release, source.VersionsAtHand("etcdutl")), ct);
    }

    public async Task<ProgramFile> Find(string name, string? version, CancellationToken ct)
    {
        if (version is null)
        {
            return await source.Find(name, version, ct);
        }

        var archive = Archives.FirstOrDefault(one => OfficialRelease.Of(one, version, Architectures.Own)!.Entries!.ContainsKey(name));
        if (spec.Digests?.GetValueOrDefault(archive ?? name)?.GetValueOrDefault(version) is not { } wanted)
        {
            return await source.Find(name, version, ct);
        }

        var field = $"digests.{archive ?? name}.{version}";
        if (archive is not null)
        {
            return source is IArchiveSource archives
                ? await archives.FindInArchive(name, version, new PinnedDigest(field, wanted), ct)
                : throw new BootstrapException($"{field} is the SHA-256 of an archive, and this source of binaries has no archives");
        }

        var program = await source.Find(name, version, ct);
        new PinnedDigest(field, wanted).Check(program.Path, program.Digest);
        return program;
    }
}

/// <summary>A source that can take programs out of the archives of their releases.</summary>
public interface IArchiveSource
{
    /// <exception cref="BootstrapException">The archive cannot be had, or has another digest.</exception>
    Task<ProgramFile> FindInArchive(string name, string version, PinnedDigest digest, CancellationToken ct);
}

/// <summary>A SHA-256 that the spec demands.</summary>
/// <param name="Field">Where it stands in the spec.</param>
public sealed record PinnedDigest(string Field, string Sha256)
{
    /// <exception cref="BootstrapException">The file has another one.</exception>
    public void Check(string file, string actual)
    {
        if (actual != Sha256)
        {
            throw new BootstrapException(
                $"{Field} is {Sha256}, but {file} has the SHA-256 {actual}. Replace the file with the one that its publisher released, "
                + "or correct the spec");
        }
    }
}
