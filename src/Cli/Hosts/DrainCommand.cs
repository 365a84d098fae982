using System.CommandLine;
using System.Text.Json.Serialization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Hosts;

/// <summary><c>daytwo drain</c>.</summary>
internal static class DrainCommand
{
    private const int UsualMinutes = 60;

    public static Option<bool> ForceOption() => new("--force") { Description = "Also delete pods that no controller will recreate" };

    public static Option<bool> DataOption(string description = "Also let pods go that lose data in emptyDir volumes on disk") =>
        new("--delete-emptydir-data") { Description = description };

    public static Command Create(Surroundings around)
    {
        var (cluster, output) = (new ClusterOptions(), CommonOptions.Output());
        var node = new Argument<string>("NODE") { Description = "As 'kubectl get nodes' names it" };
        var forecast = CommonOptions.DryRun("whether each pod can be evicted; exits 1 if one never can");
        var (force, data) = (ForceOption(), DataOption());
        var daemonSets = new Option<bool>("--ignore-daemonsets")
        {
            Description = "As for kubectl; the pods of DaemonSets always stay",
            Arity = ArgumentArity.Zero,
        };
        var timeout = new DurationOption(
            "--timeout", $"How long the pods may take to leave (default: {UsualMinutes}m)", "--minutes", TimeSpan.FromMinutes(1));
        var command = new Command("drain", "Drain a node: cordon it and evict its pods, respecting PodDisruptionBudgets")
        {
            node, forecast, force, data, daemonSets, output,
        };
        timeout.AddTo(command);
        cluster.AddTo(command);
        return command.WithExamples("daytwo drain w1 --dry-run", "daytwo drain w1 && kubectl uncordon w1").Runs(async (parsed, ct) =>
        {
            using var transport = around.Api(cluster.Connection(parsed, around.Time), around.Time);
            var client = new KubernetesClient(transport);
            var name = parsed.GetValue(node)!;
            await NamedMachine.FindNode(client, name, ct);
            var policy = new DrainPolicy { Force = parsed.GetValue(force), DeleteLocalData = parsed.GetValue(data) };
            var (plan, preview) = (DrainPlan.Of(await DrainedPods.On(client, name, ct), policy), new DrainPreview(client, around));
            if (parsed.GetValue(forecast))
            {
                var rows = Rows(await preview.Of(name, plan, ct));
                around.Printer(parsed.GetValue(output)).Print(
                    rows, DrainJson.Default.IReadOnlyListDrainRow, text => Table(text, around.Ink, name, rows, plan));
                return rows.Any(row => row.Outlook == EvictionOutlook.Blocked) ? ExitCode.Failed : ExitCode.Success;
            }

            if (plan is { Alone: [], WithData: [] })
            {
                await preview.WarnOfStranded(name, plan, ct);
            }

            await new NodeDrain(client, around.Time, what => around.Error.WriteLine($"{name}: {what}"))
                .Run(name, policy, timeout.Read(parsed) ?? TimeSpan.FromMinutes(UsualMinutes), ct);
            around.Output.WriteLine($"{name} is drained; 'kubectl uncordon {name}' lets pods start there again");
            return ExitCode.Success;
        });
    }

    private static IReadOnlyList<DrainRow> Rows(IEnumerable<PodOutlook> pods) =>
    [
        .. pods.Select(one => new DrainRow(
                DrainedPods.Name(one.Eviction.Pod),
                DrainedPods.Starter(one.Eviction.Pod),
                one.Eviction.Outlook,
                one.Eviction.Reason,
                one.Stranded))
            .OrderByDescending(row => row.Outlook)
            .ThenBy(row => row.Pod, StringComparer.Ordinal),
    ];

    private static void Table(TextWriter text, Ink ink, string node, IReadOnlyList<DrainRow> rows, DrainPlan plan)
    {
        if (rows.Count == 0)
        {
            text.WriteLine($"no pod has to leave {node}");
            return;
        }

        var table = new TextTable("POD", "OWNER", "OUTLOOK", "WHY");
        foreach (var row in rows)
        {
            table.Add(
                row.Pod,
                row.Owner ?? "-",
                row.Outlook switch { EvictionOutlook.Allowed => "allowed", EvictionOutlook.Delayed => ink.Heed("delayed"), _ => ink.Bad("blocked") },
                row.Reason ?? "-");
        }

        table.Write(text);
        foreach (var row in rows.Where(row => row.Stranded is not null))
        {
            text.WriteLine($"{row.Pod} would be Pending until {node} is uncordoned. It {row.Stranded}");
        }

        if (rows.All(row => row.Outlook == EvictionOutlook.Allowed))
        {
            text.WriteLine($"takes up to {Human.Duration(TimeSpan.FromSeconds(plan.GraceSeconds))}, the longest grace period of these pods");
        }
    }
}

/// <summary>A pod, as <c>daytwo drain --dry-run</c> prints it.</summary>
internal sealed record DrainRow(string Pod, string? Owner, EvictionOutlook Outlook, string? Reason, string? Stranded);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(IReadOnlyList<DrainRow>))]
internal sealed partial class DrainJson : JsonSerializerContext;
