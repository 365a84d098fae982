using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Proof.Files;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Cli.Pools;

/// <summary><c>daytwo pool</c>.</summary>
internal static class PoolCommand
{
    public static Command Create(Surroundings around) =>
        new Command("pool", "Explain and simulate what node pools do for pending pods") { Simulate(around), Explain(around) }
            .WithExamples("daytwo pool simulate -f nodepool.yaml", "daytwo pool explain default/web-7f9c");

    private static Command Simulate(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var file = new Option<string?>("--file", "-f", "--filename") { Description = "A NodePool as if it were applied", HelpName = "FILE" };
        var command = new Command("simulate", "Show which machines would start now for the pods that wait; starts none") { file, output };
        cluster.AddTo(command);
        return command.WithExamples("daytwo pool simulate", "daytwo pool simulate -f nodepool.yaml").Reads(async (parsed, ct) =>
        {
            using var transport = new HttpApiTransport(cluster.Connection(parsed, around.Time), around.Time);
            var added = parsed.GetValue(file) is { } path ? Read(path) : [];
            var forecast = await Forecast(new KubernetesClient(transport), added, around.Time, ct);
            around.Printer(parsed.GetValue(output)).Print(forecast, PoolJson.Default.PoolForecast, text => Table(text, forecast));
            return ExitCode.Success;
        });
    }

    private static Command Explain(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var pod = new Argument<string>("POD") { Description = "NAME or NAMESPACE/NAME" };
        var within = new Option<string?>("--namespace", "-n") { Description = "Where the pod is (default: default)", HelpName = "NAME" };
        var command = new Command("explain", "Show where a pending pod will run, or why it cannot") { pod, within, output };
        cluster.AddTo(command);
        return command.WithExamples("daytwo pool explain default/web-7f9c").Reads(async (parsed, ct) =>
        {
            using var transport = new HttpApiTransport(cluster.Connection(parsed, around.Time), around.Time);
            var client = new KubernetesClient(transport);
            var name = parsed.GetValue(pod)!;
            name = name.StartsWith("pod/", StringComparison.Ordinal) ? name["pod/".Length..] : name;
            var parts = name.Split('/', 2);
            var (ns, own) = parts is [var space, var rest] ? (space, rest) : (parsed.GetValue(within) ?? "default", name);
            var found = (await client.Get(PlacedPod.Resource, ns, own, ct)).OrNull()
                ?? throw new CliException($"there is no pod {own} in the namespace {ns}; -n names another namespace", ExitCode.Failed);
            var forecast = found.Spec?.NodeName is { } node
                ? new ForecastPod($"{ns}/{own}", node, [])
                : (await Forecast(client, [], around.Time, ct)).Pods.FirstOrDefault(one => one.Name == $"{ns}/{own}")
                    ?? new ForecastPod($"{ns}/{own}", null, [Unplanned(found)]);
            around.Printer(parsed.GetValue(output)).Print(forecast, PoolJson.Default.ForecastPod, text =>
            {
                text.WriteLine(forecast.Place is { } place ? $"{forecast.Name}: {place}" : $"{forecast.Name} has no place:");
                foreach (var reason in forecast.Reasons)
                {
                    text.WriteLine($"  {reason}");
                }
            });
            return ExitCode.Success;
        });
    }

    /// <summary>Why no pool looks for a place for the pod.</summary>
    private static string Unplanned(PlacedPod pod) => pod.Spec?.SchedulingGates is [_, ..] gates
        ? $"its scheduling gates hold it back: {string.Join(", ", gates.Select(gate => gate.Name))}"
        : "it has finished, or belongs to a DaemonSet and waits for its own node";

    /// <summary>The pools of a file as the API would take them.</summary>
    private static NodePool[] Read(string file) =>
        [.. YamlReader.ReadAll(InputFile.Text("--file", file), file).Select(document => Read(document, file))];

    private static NodePool Read(JsonNode document, string file)
    {
        if (document is not JsonObject json || json["kind"]?.ToString() != Kinds.NodePools.Type.Kind)
        {
            throw new CliException($"{file} has a {(document as JsonObject)?["kind"] ?? "text"}; a NodePool is expected", ExitCode.Usage);
        }

        var reading = KnownKinds.Api.Read(json);
        string[] faults = [.. reading.Refusals.Count > 0 ? reading.Refusals : KnownKinds.Api.Check(reading), .. reading.Unknown];
        return faults.Length == 0
            ? reading.Json.Deserialize(CrdsJson.Default.NodePool)!
            : throw new CliException($"{file}: {string.Join($"\n{file}: ", faults)}", ExitCode.Usage);
    }

    private static async Task<PoolForecast> Forecast(
        KubernetesClient client, IReadOnlyList<NodePool> added, TimeProvider time, CancellationToken ct)
    {
        var present = (await client.List(Kinds.NodePools, new ListRequest(), ct)).Required().RequireAll();
        return PoolForecast.Of(
            [.. present.Where(pool => added.All(other => other.Metadata.Name != pool.Metadata.Name)), .. added],
            (await client.List(Kinds.NodeClaims, new ListRequest(), ct)).Required().All,
            (await client.List(Node.Resource, new ListRequest(), ct)).Required().All,
            (await client.List(PlacedPod.Resource, new ListRequest(), ct)).Required().All,
            await PoolLoad.Read(client, ct),
            time.GetUtcNow());
    }

    private static void Table(TextWriter text, PoolForecast forecast)
    {
        if (forecast.Machines.Count > 0)
        {
            var table = new TextTable("MACHINE", "TYPE", "ZONE", "CAPACITY", "$/H", "PODS");
            foreach (var machine in forecast.Machines)
            {
                table.Add(
                    machine.Name, machine.Type, machine.Zone, machine.Capacity, machine.PricePerHour.ToString("0.0000", CultureInfo.InvariantCulture),
                    machine.Pods.Count.ToString(CultureInfo.InvariantCulture));
            }

            table.Write(text);
        }
        else
        {
            text.WriteLine("no machine would start");
        }

        foreach (var pod in forecast.Pods.Where(pod => pod.Place is null))
        {
            text.WriteLine($"{pod.Name} would stay pending: {string.Join("; ", pod.Reasons)}");
        }
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(PoolForecast))]
internal sealed partial class PoolJson : JsonSerializerContext;
