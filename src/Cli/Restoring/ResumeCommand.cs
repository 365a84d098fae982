using System.CommandLine;
using System.Globalization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Hosts;
using Daytwo.Status;
using Daytwo.Waiting;

namespace Daytwo.Cli.Restoring;

/// <summary><c>daytwo resume</c>.</summary>
internal static class ResumeCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    /// <summary>Every agent that runs reports within this time. It counts from now, because the API may only just have come back.</summary>
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(75);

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
            var restore = await Read(client, ct);
            if (restore is { Awaited: [_, ..] awaited })
            {
                around.Error.WriteLine($"waiting up to {Round.TotalSeconds:0} s for the reports of {string.Join(", ", awaited)}");
                restore = await new Poll(around.Time, PollInterval, Round)
                    .Until(() => Read(client, ct), seen => seen is not { Awaited: [_, ..] }, ct);
            }

            if (restore is not var (waiting, described, restored))
            {
                await RequireReadable(client, ct);
                around.Output.WriteLine("nothing to resume: no restore since the last 'daytwo resume'");
                return ExitCode.Success;
            }

            if (described.Unchecked is { } warning)
            {
                around.Error.WriteLine(warning);
            }

            around.Output.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"restored at {restored:u}; since then these have been read-only: {string.Join(", ", waiting.Select(host => host.Metadata.Name))}"));
            var nodes = (await client.List(Node.Resource, new ListRequest(), ct)).Required().All;
            var held = await HeldWork.Read(client, ct);
            foreach (var difference in RestoreDifferences.Of(described, nodes, held, restored, around.Time.GetUtcNow()))
            {
                around.Output.WriteLine("- " + difference);
            }

            await confirmation.Ask(parsed, "Let the operator and the agents act again?", around, ct);
            foreach (var host in waiting)
            {
                var named = new ObjectMetaWrite { Name = host.Metadata.Name, Uid = host.Metadata.Uid };
                await Resumption.Write(client, named, host.Status.RestoreEpoch!.Value, ct);
            }

            await RequireReadable(client, ct);
            around.Output.WriteLine("the operator and the agents act again");
            return ExitCode.Success;
        });
    }

    private static async Task RequireReadable(KubernetesClient client, CancellationToken ct)
    {
        var hosts = await client.ListIfInstalled(Kinds.Hosts, ct);
        if (hosts.Select(host => host.Metadata.Unreadable).OfType<string>().ToArray() is [_, ..] faults)
        {
            throw new CliException($"{string.Join("; ", faults)}. Only such a machine may still wait: run this again when it can be read");
        }
    }

    /// <returns>Null when no machine waits.</returns>
    private static async Task<Restore?> Read(KubernetesClient client, CancellationToken ct)
    {
        var hosts = await ReportedHosts.Read(client, ct);
        var waiting = hosts.Unfiltered.Where(RestoreHold.Waits).ToArray();
        if (waiting.Length == 0)
        {
            return null;
        }

        // The control plane says when the restore was. If it waits for none, the machines do that still wait.
        var epoch = LatestEpoch(hosts.All) ?? LatestEpoch(waiting)!.Value;
        return new Restore(waiting, hosts.Described, DateTimeOffset.FromUnixTimeSeconds(epoch));
    }

    private static long? LatestEpoch(IEnumerable<Host> hosts) => hosts.Where(RestoreHold.Waits).Max(host => host.Status.RestoreEpoch);

    /// <param name="Waiting">The machines that wait to be resumed.</param>
    private sealed record Restore(Host[] Waiting, DescribedHosts Described, DateTimeOffset At)
    {
        /// <summary>The machines whose reports came back with the data. After an undo, those can be later than the restore.</summary>
        public string[] Awaited => [.. RestoreDifferences.Silent(Described.All, At).Union(WaitingForEarlier)];

        private IEnumerable<string> WaitingForEarlier =>
            Waiting.Where(host => host.Status.RestoreEpoch < At.ToUnixTimeSeconds()).Select(host => host.Metadata.Name);
    }
}
