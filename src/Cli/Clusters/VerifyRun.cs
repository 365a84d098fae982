using System.Collections.Concurrent;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;
using Daytwo.Bootstrap.Verification;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Cli.Clusters;

/// <summary>Runs the smoke test of a cluster and prints a line for each check.</summary>
internal sealed class VerifyRun(Surroundings around, HttpApiTransport transport, string image, string outsideName)
{
    public async Task<int> Run(ClusterSpec spec, SshMachines machines, OutputFormat format, CancellationToken ct)
    {
        var (ink, checks) = (around.Ink, new ConcurrentQueue<CheckResult>());
        var options = new SmokeTestOptions(image, outsideName, StoredSecret)
        {
            TranslatesAddresses = !spec.Adopted && spec.Network.Plugin == PodNetwork.Bridge,
        };
        var works = await new SmokeTest(transport, options, around.Time, Print).Run(ct);
        var report = new VerifyReport(works, [.. checks], PolicyEnforcement.Lack(spec));
        around.Printer(format).Print(report, ClusterJson.Default.VerifyReport, text =>
        {
            if (report.Note is { } note)
            {
                text.WriteLine("note    " + note);
            }
        });
        return works ? ExitCode.Success : ExitCode.Failed;

        async Task<string> StoredSecret(string name, CancellationToken token)
        {
            await using var controller = await machines.Open(spec.Controllers[0], token);
            return await controller.Ask(Verbs.StoredSecret, name, token);
        }

        void Print(CheckResult result)
        {
            checks.Enqueue(result);
            if (format == OutputFormat.Table)
            {
                around.Output.WriteLine($"{(result.Passed ? ink.Good("ok    ") : ink.Bad("FAILED"))}  {result.Check}: {result.Seen}");
            }
        }
    }
}

/// <summary>The result of <c>cluster verify</c>.</summary>
internal sealed record VerifyReport(bool Good, IReadOnlyList<CheckResult> Checks, string? Note);
