using System.CommandLine;
using System.Text;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Status;
using Daytwo.Status.Dashboard;
using Daytwo.Status.Dashboard.Redacting;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Cli.Dashboard;

/// <summary><c>daytwo report</c>.</summary>
internal static class ReportCommand
{
    public static Command Create(Surroundings around)
    {
        var cluster = new ClusterOptions();
        var redact = new Option<bool>("--redact")
        {
            Description = "Leave out names, addresses and messages, for people who need not know them",
        };
        var file = new ValueOption<string?>("--out", "FILE", "Write the page to this file, in place of standard output");
        var command = new Command("report", "Print all pages of the dashboard as one HTML file, to share")
        {
            redact, file, OutputFile.Overwrite(),
        };
        cluster.AddTo(command);
        return command.WithExamples("daytwo report > cluster.html", "daytwo report --redact > cluster.html").Runs(async (parsed, ct) =>
        {
            var path = parsed.GetValue(file) is null ? null : OutputFile.Named(file, parsed, around);
            var connection = cluster.Connection(parsed, around.Time);
            using var transport = around.Api(connection, around.Time);
            var client = new KubernetesClient(transport);
            var now = around.Time.GetUtcNow();
            var (objects, snapshots) = (StatusReader.Read(client, around.Time, ct), StatusReader.List(client, Kinds.EtcdSnapshots, ct));
            var input = new PageInput(ClusterName.Of(connection), await objects, await snapshots, now)
            {
                Events = await StatusReader.List(client, ClusterEvent.Resource, ct, ClusterEvent.Namespace),
            };
            input = parsed.GetValue(redact) ? Redaction.Of(input) : input;
            // Whoever shares a redacted report must be able to search it first.
            var page = PageDocument.Saved(new ClusterView(input), mayCompress: !parsed.GetValue(redact));
            if (path is not null)
            {
                using var content = new MemoryStream(Encoding.UTF8.GetBytes(page));
                await PlainFile.Write(content, path, progress: null, ct);
            }
            else
            {
                VisibleWriter.ForData(around.Output, around.TerminalOutput).Write(page);
            }

            return ExitCode.Success;
        });
    }
}
