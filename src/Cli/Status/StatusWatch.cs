using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Kubernetes.Results;
using Daytwo.Status;

namespace Daytwo.Cli.Status;

/// <summary><c>daytwo status --watch</c>. A terminal always shows the present; a pipe gets a report when its findings change.</summary>
internal sealed class StatusWatch(Surroundings around, StatusFormat format)
{
    private const string ClearScreen = "\e[H\e[J";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private string? _lastFindings;

    private bool IsForPeople => format is StatusFormat.Table or StatusFormat.Wide;

    private bool Redraws => IsForPeople && around.TerminalOutput && around.Variable("TERM") != "dumb";

    /// <summary>Runs until it is interrupted, also while the API is down: that is when people watch.</summary>
    public async Task<int> Run(Func<Task<StatusView>> look, CancellationToken ct)
    {
        while (true)
        {
            if (await Try(look, ct) is { } view && Begin(Findings(view.Report)))
            {
                view.Print(around, format);
            }

            await Task.Delay(Interval, around.Time, ct);
        }
    }

    /// <returns>Null after a failure that may pass, such as a 429 or a connection that broke in the middle of an answer.</returns>
    private async Task<StatusView?> Try(Func<Task<StatusView>> look, CancellationToken ct)
    {
        try
        {
            return await look();
        }
        catch (ApiErrorException e) when (e.Error.Kind == ApiErrorKind.Unauthorized)
        {
            // The kubeconfig is not read again, so its login stays refused.
            throw;
        }
        catch (Exception e) when (Failure.Of(e, ct.IsCancellationRequested, around.Variable) is (var message, ExitCode.Failed))
        {
            if (Begin(message))
            {
                around.Error.WriteLine("daytwo: " + message);
            }

            return null;
        }
    }

    /// <summary>Without the messages of concerns, whose ages change all the time.</summary>
    private static string Findings(StatusReport report) => string.Join(
        '\n',
        report.Concerns.Select(concern => $"{concern.Subject} {concern.Part} {concern.Reason}")
            .Concat(report.UnderWay.Select(work => $"{work.Name} {work.Detail}"))
            .Concat(report.EtcdBackups.Select(backup => $"{backup.Name} {backup.LastSuccess:u}")));

    /// <summary>Separates the next report from the last.</summary>
    /// <returns>Whether to print one.</returns>
    private bool Begin(string findings)
    {
        if (!Redraws && findings == _lastFindings)
        {
            return false;
        }

        _lastFindings = findings;
        if (Redraws)
        {
            VisibleWriter.Unfiltered(around.Output).Write(ClearScreen);
        }

        if (format != StatusFormat.Json)
        {
            around.Output.WriteLine(IsForPeople ? $"--- {around.Time.GetUtcNow():u}" : "---");
        }

        return true;
    }
}
