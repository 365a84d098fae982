using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Comparing;
using Daytwo.Cli.Proof.Drills;
using Daytwo.Cli.Proof.Files;
using Daytwo.Cli.Proof.Measuring;
using Daytwo.Crds.Admission;
using Daytwo.LocalCluster;

namespace Daytwo.Cli.Rules;

/// <summary><c>daytwo rules compare</c>.</summary>
internal static class RulesCompare
{
    private const int DefaultGenerated = 1000;
    private const int DefaultConcurrency = 16;

    public static Command Create(Surroundings around)
    {
        var (cluster, rules, output) = (new ClusterOptions(), new RuleOptions(), CommonOptions.Output());
        var local = new Option<bool>("--local")
        {
            Description =
                "Start a control plane on this machine for the comparison: etcd, two kube-apiservers, controller-manager, scheduler",
        };
        var servers = new ValueOption<string[]>(
            "--apiserver", "URL", "Address of an apiserver of the cluster; repeat it to compare on each (default: the kubeconfig's)");
        var objects = new ValueOption<string[]>(
            "--objects", "FILE", "File or folder of objects to replay, or - for standard input; may be repeated");
        var live = NumberOption.Count("--live", "Most objects of each resource to replay from the cluster itself");
        var generated = NumberOption.Count("--generate", $"Number of edge cases to generate for each rule (default: {DefaultGenerated})");
        var seed = NumberOption.Count("--seed", "Seed of the edge cases (default: 1)");
        var concurrency = NumberOption.Count("--concurrency", $"Number of requests in flight (default: {DefaultConcurrency})");
        var against = EnumOption.Of(
            "--against", "What to compare the policy with; 'policy' is a control run that must find no difference", RuleOutlet.Webhook);
        var measure = new Option<bool>("--measure")
        {
            Description =
                "Also measure the latency that rules add: no rule, policy, webhook, both; for several numbers of rules and of requests in flight",
        };
        var requests = NumberOption.Count(
            "--requests", "Number of requests for each setup in each of three rounds, for --measure (default: 200)");
        var counts = new ValueOption<int[]>(
            "--rule-count", "N", "Number of active rules for --measure; may be repeated (default: 1, 10, 50, 200)");
        NumberOption.Require(counts, count => count >= 1, "is not valid; use whole numbers from 1");
        var all = new Option<bool>("--drills")
        {
            Description = "Also inject faults into apiservers and webhooks, and report what users see in the meantime; needs --local",
        };
        var some = new ValueOption<string[]>(
            "--drill", "NAME", $"Inject only this fault; may be repeated: {string.Join(", ", Drill.All.Select(drill => drill.Name))}");
        some.AcceptOnlyFromAmong([.. Drill.All.Select(drill => drill.Name)]);
        var page = new ValueOption<string?>("--html", "FILE", "Also write the report as a web page");
        var command = new Command(
            "compare",
            "Send the same requests through a rule's policy and its webhook on real apiservers, and report every difference in verdict, message, warnings and object")
        {
            local, servers, objects, live, generated, seed, concurrency, against, measure, requests, counts, all, some, page,
            OutputFile.Overwrite(), output,
        };
        command.Validators.Add(result =>
        {
            if ((result.GetValue(all) || result.GetValue(some) is { Length: > 0 }) && !result.GetValue(local))
            {
                result.AddError("--drills: fault injection breaks apiservers and webhooks; add --local for a control plane of its own");
            }
        });
        rules.AddTo(command);
        cluster.AddTo(command);
        return command.WithExamples(
            "daytwo rules compare --local -f config/rules/no_latest_tag.yaml --generate 10000 --measure --html report.html",
            "daytwo rules compare --local -f config/rules/no_latest_tag.yaml --generate 100 --drills --html report.html",
            "daytwo rules compare no-latest-tag --live 5000 --apiserver https://10.0.0.11:6443 --apiserver https://10.0.0.12:6443",
            "daytwo rules compare --local -f rules/ --objects manifests/ -o json")
            .Runs(async (parsed, ct) =>
            {
                var pageFile = parsed.GetValue(page) is null ? null : OutputFile.Named(page, parsed, around);
                var options = new ComparisonOptions
                {
                    Generated = parsed.GetValue(generated) ?? DefaultGenerated,
                    Seed = parsed.GetValue(seed) ?? 1,
                    Live = parsed.GetValue(live) ?? 0,
                    Concurrency = parsed.GetValue(concurrency) ?? DefaultConcurrency,
                    Against = parsed.GetValue(against),
                    MayStore = parsed.GetValue(local),
                };
                var standard = new MeasuringOptions();
                var measuring = parsed.GetValue(measure)
                    ? standard with
                    {
                        Requests = parsed.GetValue(requests) ?? standard.Requests,
                        RuleCounts = parsed.GetValue(counts) is { Length: > 0 } given ? given : standard.RuleCounts,
                    }
                    : null;
                var drills = Drill.All.Where(drill => parsed.GetValue(all) || (parsed.GetValue(some) ?? []).Contains(drill.Name)).ToList();
                try
                {
                    options = options with { Given = [.. ObjectFiles.Read(parsed.GetValue(objects) ?? [], around.Input)] };
                    var fromFiles = rules.FromFiles(parsed)
                        ? await rules.Read(parsed, around.Input, () => throw new InvalidOperationException("Files need no cluster."), ct)
                        : null;
                    await using var place = parsed.GetValue(local)
                        ? await ComparisonPlace.Local(around, ct)
                        : ComparisonPlace.Of(cluster.Connection(parsed, around.Time), parsed.GetValue(servers) ?? [], around.Time);
                    var set = fromFiles ?? await rules.Read(parsed, around.Input, () => place.Client, ct);
                    return await new CompareRun(around, place, options, measuring, drills, pageFile, parsed.GetValue(output)).Run(set, ct);
                }
                catch (Exception e) when (e is ProofException or LocalClusterException)
                {
                    throw new CliException(e.Message, inner: e);
                }
            });
    }
}
