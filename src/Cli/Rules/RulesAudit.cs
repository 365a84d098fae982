using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Auditing;
using Daytwo.Cli.Proof.Files;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Cli.Rules;

/// <summary><c>daytwo rules audit</c>.</summary>
internal static class RulesAudit
{
    public static Command Create(Surroundings around)
    {
        var (cluster, rules) = (new ClusterOptions(), new RuleOptions());
        var objects = new Option<string[]>("--objects")
        {
            Description =
                "File or folder of objects to evaluate instead of the cluster's, or - for standard input; may be repeated. Together with -f no cluster is needed",
            HelpName = "FILE",
        };
        var most = NumberOption.Count(
            "--max-results",
            $"Most results to list in a report, worst first; the rest are counted (default: {AuditOptions.DefaultMaxResults})");
        var output = EnumOption.Of(
            "--output",
            "Output format; policyreport prints PolicyReports (wgpolicyk8s.io/v1alpha2) for kubectl apply",
            AuditOutput.Table,
            "-o");
        var command = new Command(
            "audit",
            "Check existing objects against rules, as if each were created now; exits 0 when nothing violates a rule, 1 when something does, cannot be evaluated, or all was skipped, 3 when the cluster cannot be read")
        {
            objects,
            most,
            output,
        };
        rules.AddTo(command);
        cluster.AddTo(command);
        return command.WithExamples(
            "daytwo rules audit",
            "daytwo rules audit -f config/rules --objects manifests/",
            "helm template my-chart | daytwo rules audit -f config/rules --objects -",
            "daytwo rules audit no-latest-tag -o json | jq -r '.results[] | \"\\(.object.namespace)/\\(.object.name): \\(.message)\"'",
            "daytwo rules audit -o policyreport | kubectl apply --server-side -f -")
            .Reads(async (parsed, ct) =>
            {
                HttpApiTransport? transport = null;
                KubernetesClient Client() => new(transport ??= new HttpApiTransport(cluster.Connection(parsed, around.Time), around.Time));
                try
                {
                    var files = parsed.GetValue(objects) is { Length: > 0 } paths ? ObjectFiles.Read(paths, around.Input).ToList() : null;
                    var set = await rules.Read(parsed, around.Input, Client, ct);
                    var format = parsed.GetValue(output);
                    var options = new AuditOptions
                    {
                        MaxResults = parsed.GetValue(most) ?? AuditOptions.DefaultMaxResults,
                        ByNamespace = format == AuditOutput.PolicyReport,
                    };
                    var run = new AuditRun(set, options, around.Time);
                    AuditReport report;
                    using (var line = around.Progress())
                    {
                        report = files is not null
                            ? run.OfObjects(files, new Shown(line))
                            : await run.OfCluster(Client(), new Shown(line), ct);
                    }

                    Print(around, format, report);
                    return report.Summary.Clean && !AuditTable.HasOnlySkipped(report) ? ExitCode.Success : ExitCode.Failed;
                }
                catch (ProofException e)
                {
                    throw new CliException($"--objects: {e.Message}", ExitCode.Usage, e);
                }
                catch (Exception e) when (e is ApiErrorException or ApiUnreachableException or ApiProtocolException)
                {
                    throw new CliException($"cannot read the cluster: {e.Message}", ExitCode.NotFound, e);
                }
                finally
                {
                    transport?.Dispose();
                }
            });
    }

    private static void Print(Surroundings around, AuditOutput format, AuditReport report)
    {
        if (format != AuditOutput.PolicyReport)
        {
            around
                .Printer(
                    format switch
                    {
                        AuditOutput.Json => OutputFormat.Json,
                        AuditOutput.Yaml => OutputFormat.Yaml,
                        _ => OutputFormat.Table,
                    })
                .Print(report, AuditJson.Default.AuditReport, text => AuditTable.Write(text, report));
            return;
        }

        foreach (var document in PolicyReports.Of(report))
        {
            around.Output.WriteLine("---");
            YamlText.Write(around.Output, document);
        }
    }

    private sealed class Shown(ProgressLine line) : IProgress<AuditProgress>
    {
        public void Report(AuditProgress value) => line.Report("evaluating " + value.Step, value.Done, value.Total, Human.Count);
    }
}

/// <summary>How to print an audit.</summary>
internal enum AuditOutput
{
    Table,
    Json,
    Yaml,

    /// <summary>Objects to apply, as other programs read them.</summary>
    PolicyReport,
}
