using System.CommandLine;
using System.Net;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Embedded;
using Daytwo.Embedded.Http;
using Daytwo.Pki.Keys;
using Daytwo.Runtime.Hosting;

namespace Daytwo.Cli.Embedding;

/// <summary><c>daytwo embedded</c>: the in-memory Kubernetes API alone.</summary>
internal static class EmbeddedCommand
{
    public static Command Create(Surroundings around)
    {
        var listen = new ValueOption<string>("--listen", "IP:PORT", "Where to serve; port 0 takes a free one", "127.0.0.1:0");
        var kubeconfig = new Option<string>("--kubeconfig")
        {
            Description = "Add an administrator to this kubeconfig, once the API answers; its other logins stay",
            HelpName = "FILE",
            Required = true,
        };
        var audit = new ValueOption<string?>(
            "--audit-log", "FILE", "Append an audit event for each write to this file, as apiservers do at level Metadata");
        return new Command("embedded", "Serve an in-memory Kubernetes API for trying things out; everything is forgotten at the end")
        {
            listen,
            kubeconfig,
            audit,
        }
            .WithExamples(
                "daytwo embedded --listen 127.0.0.1:6443 --kubeconfig /tmp/embedded.kubeconfig",
                "KUBECONFIG=/tmp/embedded.kubeconfig kubectl get namespaces",
                "daytwo embedded --kubeconfig /tmp/embedded.kubeconfig --audit-log /tmp/audit.log")
            .Runs(async (parsed, ct) =>
            {
                var text = parsed.GetValue(listen)!;
                if (!IPEndPoint.TryParse(text, out var address) || !text.Contains(':', StringComparison.Ordinal))
                {
                    throw new CliException($"--listen: '{text}' is not an address; write it as 127.0.0.1:6443", ExitCode.Usage);
                }

                var file = parsed.GetValue(kubeconfig)!;
                Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(file))!);
                var target = KubeconfigTarget.Checked(file);
                using var signals = new StopSignals();
                await using var log = parsed.GetValue(audit) is { } path ? OpenLog(path) : null;
                using var api = new EmbeddedApi(new EmbeddedApiOptions { Clock = around.Time, AuditLog = log });
                var options = new EmbeddedServerOptions { Listen = address, Clock = around.Time };
                await using var server = await EmbeddedServer.Start(api, options, ct);
                var document = target.Read();
                var context = new KubeconfigMerge(document, KubeconfigDocument.Parse(server.Kubeconfig, "the new login")).AddTemporary();
                await target.Write(document, ct);
                var choice = context == document.CurrentName ? "" : $" (add --context {context})";
                around.Error.WriteLine(
                    $"serving on {server.Address}; administrator's kubeconfig in {file}{choice}; Ctrl-C stops it");
                await Task.Delay(Timeout.InfiniteTimeSpan, around.Time, signals.Token)
                    .ContinueWith(_ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
                return ExitCode.Success;
            });
    }

    /// <summary>What was asked of an API is for the eyes of its owner.</summary>
    private static StreamWriter OpenLog(string file) => new(
        file,
        new FileStreamOptions
        {
            Mode = FileMode.Append,
            Access = FileAccess.Write,
            Share = FileShare.Read,
            UnixCreateMode = PrivateFile.Mode,
        });
}
