using System.CommandLine;
using System.Globalization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Cli.Status;
using Daytwo.Crds;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Hosts;

namespace Daytwo.Cli.Restoring;

/// <summary><c>daytwo resume</c>.</summary>
internal static class ResumeCommand
{
    private static readonly ApplyRequest Apply = new("daytwo-resume", Force: true);

    public static Command Create(Surroundings around)
    {
        var (cluster, confirmation) = (new ClusterOptions(), new Confirmation());
        var command = new Command("resume", "After a restore: show where the cluster may differ from its data, and let the operator and agents act again");
        cluster.AddTo(command);
        confirmation.AddTo(command);
        return command.WithExamples("daytwo resume --kubeconfig prod.kubeconfig").Runs(async (parsed, ct) =>
        {
            using var transport = around.Api(cluster.Connection(parsed, around.Time), around.Time);
            var client = new KubernetesClient(transport);
            var hosts = await ReportedHosts.Read(client, ct);
            var waiting = hosts.Where(RestoreHold.Waits).ToArray();
            if (waiting.Length == 0)
            {
                around.Output.WriteLine("nothing to resume: no restore since the last 'daytwo resume'");
                return ExitCode.Success;
            }

            var described = DescribedHosts.Of(hosts, await DescribedHosts.Source(client, ct));
            if (described.Unchecked is { } warning)
            {
                around.Error.WriteLine(warning);
            }

            // The control plane says when the restore was. If it waits for none, the machines do that still wait.
            var restored = DateTimeOffset.FromUnixTimeSeconds(LatestEpoch(described.All) ?? LatestEpoch(waiting)!.Value);
            around.Output.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"restored at {restored:u}; since then these have been read-only: {string.Join(", ", waiting.Select(host => host.Metadata.Name))}"));
            foreach (var difference in RestoreDifferences.Of(
                described.All,
                (await client.List(Node.Resource, new ListRequest(), ct)).Required().Items,
                await Known(client, Kinds.NodeUpgrades, ct),
                await Known(client, Kinds.CertRotations, ct),
                restored))
            {
                around.Output.WriteLine("- " + difference);
            }

            await confirmation.Ask(parsed, "Let the operator and the agents act again?", around, ct);
            foreach (var host in waiting)
            {
                var write = new HostWrite
                {
                    Metadata = new ObjectMetaWrite { Name = host.Metadata.Name, Uid = host.Metadata.Uid },
                    // Its own: with a later one that another machine made up, it would not wait after the next restore.
                    Spec = new HostSpecWrite(host.Status.RestoreEpoch!.Value),
                };
                (await client.Apply(Kinds.Hosts, null, host.Metadata.Name, write, CrdsJson.Default.HostWrite, Apply, ct)).Required();
            }

            around.Output.WriteLine("the operator and the agents act again");
            return ExitCode.Success;
        });
    }

    private static long? LatestEpoch(IEnumerable<Host> hosts) => hosts.Where(RestoreHold.Waits).Max(host => host.Status.RestoreEpoch);

    /// <summary>All objects; none where the kind is not installed.</summary>
    private static async Task<IReadOnlyList<T>> Known<T>(KubernetesClient client, Resource<T> kind, CancellationToken ct)
        where T : class, IObject =>
        (await client.List(kind, new ListRequest(), ct)).OrNull()?.Items ?? [];
}
