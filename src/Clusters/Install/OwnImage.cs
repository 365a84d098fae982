using System.Runtime.InteropServices;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Containers;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Install;

/// <summary>Daytwo's image on the workers of a cluster: no registry has it.</summary>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there.</param>
public sealed class OwnImage(
    ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, Action<string, string> progress)
{
    /// <param name="write">Writes the image for an architecture to a file. It is called once for each that the workers have.</param>
    /// <returns>The digests of the images that the workers now have.</returns>
    public async Task<string> Give(Func<Architecture, string, StoredImage> write, CancellationToken ct)
    {
        var folder = Directory.CreateTempSubdirectory("daytwo-image-");
        try
        {
            var archives = Architectures.All.ToDictionary(one => one, one => new Lazy<Archive>(() => Write(one)));
            await Task.WhenAll(spec.Workers.Select(worker => Give(worker, archives, ct)));
            return string.Join(',', archives.Values.Where(archive => archive.IsValueCreated).Select(archive => archive.Value.Image.Digest));
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        Archive Write(Architecture architecture)
        {
            var file = Path.Combine(folder.FullName, architecture.Name() + ".tar");
            return new Archive(file, write(architecture, file));
        }
    }

    public Task Remove(string reference, CancellationToken ct) => Task.WhenAll(spec.Workers.Select(async worker =>
    {
        await using var session = await open(worker, ct);
        await session.Ask(Verbs.RemoveImage, reference, ct);
    }));

    private async Task Give(MachineSpec worker, Dictionary<Architecture, Lazy<Archive>> archives, CancellationToken ct)
    {
        await using var session = await open(worker, ct);
        var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
        var (file, image) = archives[Architectures.Parse(facts.Architecture) ?? Architectures.Own].Value;
        if (!await session.Ask(Verbs.HasImage, image, ct))
        {
            await using var content = File.OpenRead(file);
            progress(worker.Name, $"import the image {image.Reference} ({content.Length >> 20} MiB)");
            await session.Ask(Verbs.ImportImage, Nothing.Value, ct, attachment: content);
        }

        await session.Ask(Verbs.PinImage, image.Reference, ct);
    }

    private sealed record Archive(string File, StoredImage Image);
}
