using System.Runtime.InteropServices;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Containers;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Image;
using Daytwo.Cli.Version;
using Daytwo.Image;
using Daytwo.Install;

namespace Daytwo.Cli.Install;

/// <summary>Gives the image of this program to machines that have a kubelet.</summary>
internal static class ImageImport
{
    /// <param name="program">The published program.</param>
    /// <returns>The digests of the images.</returns>
    public static Task<string> OnWorkers(ClusterSpec spec, IMachines machines, string program, Surroundings around, CancellationToken ct)
    {
        var reference = ImageReference.Parse(DaytwoImage.Reference);
        return new OwnImage(spec, machines.Open, ClusterCommand.Progress(around)).Give(Write, ct);

        StoredImage Write(Architecture architecture, string file)
        {
            var written = ImageCommand.Write(program, architecture, reference, file);
            return new StoredImage(written.Reference, written.Digest);
        }
    }

    /// <summary>
    /// The operator may run only on control plane Nodes, and a sealed copy has no images. The cluster works without the operator, so a
    /// failure does not fail the rebuild.
    /// </summary>
    public static async Task OnRebuilt(
        ClusterSpec spec, IEnumerable<string> rebuilt, IMachines machines, Surroundings around, CancellationToken ct)
    {
        MachineSpec[] nodes = [.. spec.Workers.IntersectBy(rebuilt, worker => worker.Name)];
        if (nodes.Length == 0 || machines.Program is not { } program)
        {
            return;
        }

        try
        {
            await OnWorkers(spec with { Workers = nodes }, machines, program, around, ct);
        }
        catch (HostException e)
        {
            ClusterCommand.Warn(
                around, $"Daytwo's image was not imported ({e.Message}). Unless it comes from a registry, run 'daytwo install --spec'");
        }
    }
}
