using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Lab.Setup;

/// <summary>Gives images to the workers of a cluster without a registry.</summary>
public static class WorkerImages
{
    /// <param name="archives">Files that 'daytwo image', 'docker save' or 'ctr images export' wrote.</param>
    public static Task Import(
        ClusterSpec spec,
        Func<MachineSpec, CancellationToken, Task<HostSession>> open,
        IReadOnlyList<string> archives,
        CancellationToken ct) =>
        Task.WhenAll(spec.Workers.Select(async worker =>
        {
            await using var session = await open(worker, ct);
            foreach (var archive in archives)
            {
                await using var content = File.OpenRead(archive);
                await session.Ask(Verbs.ImportImage, Nothing.Value, ct, attachment: content);
            }
        }));
}
