using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Daytwo.AgentApi;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Bootstrap;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Version;
using Daytwo.Cloud;
using Daytwo.Etcd.Tls;
using Daytwo.Image;
using Daytwo.Install;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Lab;
using Daytwo.LocalCluster;
using Daytwo.Status;

namespace Daytwo.Cli.CommandLine;

/// <summary>The message and exit code for an exception that ended a command.</summary>
internal static partial class Failure
{
    /// <summary>Set to anything, it adds the stack trace of a bug to its message.</summary>
    private const string TraceVariable = "DAYTWO_TRACE";

    /// <param name="interrupted">Whether the user interrupted the command; other failures then follow from that.</param>
    /// <param name="variable">Reads an environment variable.</param>
    public static (string Message, int ExitCode) Of(Exception exception, bool interrupted, Func<string, string?> variable)
    {
        var (message, code) = Describe(exception, interrupted, variable);
        // Errors quote addresses, also those from variables, and end up in the logs of cron and CI.
        return (PasswordInUrl().Replace(message, "***"), code);
    }

    [GeneratedRegex(@"(?<=://[^\s/:@]*:)[^\s/]+(?=@)")]
    private static partial Regex PasswordInUrl();

    private static (string Message, int ExitCode) Describe(Exception exception, bool interrupted, Func<string, string?> variable) =>
        exception switch
        {
            CliException e => (e.Message, e.ExitCode),
            _ when interrupted => ("interrupted", ExitCode.Interrupted),
            AggregateException { InnerExceptions: [var only] } => Describe(only, interrupted, variable),
            SnapshotUnreadableException e => (
                e.Message
                    + (e.Fault is SnapshotFault.KeyMissing or SnapshotFault.KeyWrong
                            ? " Name the file of its key with --encryption-key."
                            : ""),
                ExitCode.VerificationFailed),
            MomentUnavailableException or NotInstalledException => (exception.Message, ExitCode.NotFound),
            ConfigurationException => (exception.Message, ExitCode.Usage),
            OutOfMemoryException => ("not enough memory", ExitCode.Failed),
            _ when IsOutcome(exception) => (exception.Message, ExitCode.Failed),
            _ => (Bug(exception, variable), ExitCode.Failed),
        };

    /// <summary>Whether the cause is outside the program: the message is written for users.</summary>
    private static bool IsOutcome(Exception exception) =>
        exception
            is IOException
                or UnauthorizedAccessException
                or ApiErrorException
                or EtcdTlsException
                or ImageException
                or InstallException
                or LocalClusterException
                or LabException
                or HostException
                or BootstrapException
                or CloudException
                or DrainException
                or ProofException
                or YamlSyntaxException
                or AuthenticationException
                or CryptographicException
                or HttpRequestException
                or SocketException
                or TimeoutException
                or OperationCanceledException;

    private static string Bug(Exception exception, Func<string, string?> variable)
    {
        var traced = !string.IsNullOrEmpty(variable(TraceVariable));
        var what = $"this is a bug in {VersionInfo.Current.Line}: {exception.GetType().Name}: {exception.Message.ReplaceLineEndings(" ")}";
        return traced
            ? $"{what}\n{exception}"
            : $"{what} Please report this line, the command, and its output with {TraceVariable}=1.";
    }
}
