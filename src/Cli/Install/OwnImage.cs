using System.Runtime.InteropServices;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Image;
using Daytwo.Cli.Version;
using Daytwo.Hosts.Containers;
using Daytwo.Hosts.Protocol;
using Daytwo.Image;
using Daytwo.Releases;

namespace Daytwo.Cli.Install;

/// <summary>Daytwo's image on the workers of a cluster: no registry has it.</summary>
/// <param name="progress">Gets the machine and what happens there.</param>
internal sealed class OwnImage(ClusterSpec spec, IMachines machines, Action<string, string> progress)
{
    public async Task Give(CancellationToken ct)
    {
        var folder = Directory.CreateTempSubdirectory("daytwo-image-");
        try
        {
            var (program, reference) = (ThisProgram.Published("an image holds"), ImageReference.Parse(DaytwoImage.Reference));
            var images = Architectures.All.ToDictionary(architecture => architecture, architecture => new Lazy<ImageSummary>(() =>
                ImageCommand.Write(program, architecture, reference, Path.Combine(folder.FullName, architecture.Name() + ".tar"))));
            await Task.WhenAll(spec.Workers.Select(worker => Give(worker, images, ct)));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Takes it away again.</summary>
    public Task Remove(CancellationToken ct) => Task.WhenAll(spec.Workers.Select(async worker =>
    {
        await using var session = await machines.Open(worker, ct);
        await session.Ask(Verbs.RemoveImage, DaytwoImage.Reference, ct);
    }));

    private async Task Give(MachineSpec worker, Dictionary<Architecture, Lazy<ImageSummary>> images, CancellationToken ct)
    {
        await using var session = await machines.Open(worker, ct);
        var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
        var image = images[Architectures.Parse(facts.Architecture) ?? Architectures.Own].Value;
        if (!await session.Ask(Verbs.HasImage, new StoredImage(image.Reference, image.Digest), ct))
        {
            progress(worker.Name, $"import the image {image.Reference} ({image.Bytes >> 20} MiB)");
            await using var content = File.OpenRead(image.Output);
            await session.Ask(Verbs.ImportImage, Nothing.Value, ct, attachment: content);
        }

        await session.Ask(Verbs.PinImage, image.Reference, ct);
    }
}
