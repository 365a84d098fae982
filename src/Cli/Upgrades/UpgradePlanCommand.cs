using System.CommandLine;
using System.Globalization;
using System.Text.Json.Serialization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Cli.Output;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Hosts.Joining;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Upgrades;

/// <summary><c>daytwo upgrade plan</c>.</summary>
internal static class UpgradePlanCommand
{
    public static Command Create(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var release = new Argument<string?>("VERSION") { Description = "The release, such as v1.36.3", Arity = ArgumentArity.ZeroOrOne };
        var to = new ValueOption<string?>("--to", "VERSION", "The same as VERSION");
        var command = new Command("plan", "Show what a NodeUpgrade would do and what would block it; changes nothing; exits 1 if blocked") { release, to, output };
        command.Validators.Add(result =>
        {
            string[] wanted = [.. new[] { result.GetValue(release), result.GetValue(to) }.OfType<string>()];
            if (wanted.Length != 1)
            {
                result.AddError("name one release, such as 'daytwo upgrade plan v1.36.3'");
            }
            else if (!System.Version.TryParse(wanted[0].TrimStart('v'), out var numbers) || numbers.Build < 0)
            {
                result.AddError($"'{wanted[0]}' is not a Kubernetes release: write it in full, such as v1.36.3");
            }
        });
        cluster.AddTo(command);
        return command.WithExamples("daytwo upgrade plan v1.37.1").Reads(async (parsed, ct) =>
        {
            using var transport = new HttpApiTransport(cluster.Connection(parsed, around.Time), around.Time);
            var client = new KubernetesClient(transport);
            var hosts = ReportedHosts.Read(client, ct);
            var (nodes, pods, budgets) = (All(Node.Resource), All(PlacedPod.Resource), All(PodDisruptionBudget.Resource));
            await Task.WhenAll(nodes, pods, budgets, hosts);
            var load = new ClusterLoad(await nodes, await pods, await budgets);
            var spec = new NodeUpgradeSpec { Version = "v" + (parsed.GetValue(release) ?? parsed.GetValue(to))!.TrimStart('v') };
            var machines = await Filter(client, await hosts, around, ct);
            var forecast = machines.ClusterUnknown is { } unknown
                ? new UpgradeForecast([], [new UpgradeBlocker { Name = "Cluster", Message = unknown }], 0)
                : UpgradeForecast.Of(spec, machines.All, load, around.Time.GetUtcNow());
            around.Printer(parsed.GetValue(output)).Print(
                forecast, UpgradesJson.Default.UpgradeForecast, text => Table(text, around.Ink, forecast));
            return forecast.Blockers.Count == 0 ? ExitCode.Success : ExitCode.Failed;

            async Task<IReadOnlyList<T>> All<T>(Resource<T> kind) where T : class, IObject =>
                (await client.List(kind, new ListRequest(), ct)).Required().Items;
        });
    }

    /// <summary>The machines as the operator will see them.</summary>
    private static async Task<FilteredHosts> Filter(
        KubernetesClient client, IReadOnlyList<Host> reported, Surroundings around, CancellationToken ct)
    {
        try
        {
            return HostFilter.Apply(reported, await RecordedCluster.Read(client, ct));
        }
        catch (ApiErrorException e) when (e.Error.Kind == ApiErrorKind.Forbidden)
        {
            around.Error.WriteLine(
                $"this plan believes the machines about their roles, and the operator will not: {e.Error.Message}");
            return new FilteredHosts(reported, null);
        }
    }

    private static void Table(TextWriter text, Ink ink, UpgradeForecast forecast)
    {
        if (forecast.Steps.Count > 0)
        {
            var table = new TextTable("HOST", "PROGRAM", "FROM", "PODS THAT MOVE");
            foreach (var step in forecast.Steps)
            {
                table.Add(step.Host, step.Program, step.From, step.Pods == 0 ? "-" : step.Pods.ToString(CultureInfo.InvariantCulture));
            }

            table.Write(text);
            var least = TimeSpan.FromSeconds(forecast.Seconds - forecast.GraceSeconds);
            text.WriteLine($"takes about {Human.Duration(TimeSpan.FromSeconds(forecast.Seconds))}"
                + (forecast.GraceSeconds == 0 ? "" : $", or {Human.Duration(least)} if pods stop at once; their budgets can add to that"));
        }
        else if (forecast.Blockers.Count == 0)
        {
            text.WriteLine("nothing to do: all machines run this release");
        }

        foreach (var blocker in forecast.Blockers)
        {
            text.WriteLine($"{ink.Bad("blocked")} by {blocker.Name}: {blocker.Message}");
        }
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(UpgradeForecast))]
internal sealed partial class UpgradesJson : JsonSerializerContext;
