using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.Output;
using Daytwo.Cli.Platforms;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Cli.CommandLine;

/// <summary>The terminal, clock, environment and network of a command; tests provide their own.</summary>
internal sealed record Surroundings(
    TextWriter Output, TextWriter Error, TimeProvider Time, bool TerminalOutput, bool TerminalError, Func<string, string?> Variable)
{
    /// <summary>Standard input.</summary>
    public Stream Input { get; init; } = Stream.Null;

    /// <summary>Whether a person sees a question, and can type the answer.</summary>
    public bool CanAsk { get; init; }

    /// <summary>Reaches the machines of a spec.</summary>
    public Func<SshSpec, IMachines> Machines { get; init; } = ssh => OperatingSystem.IsLinux()
        ? new SshMachines(ssh, ThisProgram.Published("machines need"))
        : throw LinuxOnly.Refusal(SpecOption.Name);

    /// <summary>Reaches an API from this machine.</summary>
    public Func<ClusterConnection, TimeProvider, ApiLink> Api { get; init; } =
        (connection, time) => new ApiLink(new HttpApiTransport(connection, time));

    /// <summary>How a command begins: on a thread of its own, because reading a file may block it.</summary>
    public TaskCreationOptions CommandStart { get; init; } = TaskCreationOptions.LongRunning;

    public static Surroundings OfProcess() =>
        new(
            TerminalWriter.Around(Console.Out, Console.IsOutputRedirected),
            TerminalWriter.Around(Console.Error, Console.IsErrorRedirected),
            TimeProvider.System,
            !Console.IsOutputRedirected,
            !Console.IsErrorRedirected,
            Environment.GetEnvironmentVariable)
        {
            Input = IsInputClosed() ? Stream.Null : Console.OpenStandardInput(),
            CanAsk = !Console.IsInputRedirected && !Console.IsErrorRedirected,
        };

    /// <summary>Colour is for terminals whose user did not refuse it (NO_COLOR).</summary>
    public Ink Ink => new(TerminalOutput && string.IsNullOrEmpty(Variable("NO_COLOR")) && Variable("TERM") != "dumb");

    /// <summary>
    /// A program may be started without standard input, as by <c>&lt;&amp;-</c>. Its number then belongs to the first file that the runtime
    /// opens, and reading that never ends. Only files opened since the start are closed in child processes.
    /// </summary>
    private static bool IsInputClosed()
    {
        const int closeOnExec = 0x80000;
        var flags = OperatingSystem.IsLinux() && File.Exists("/proc/self/fdinfo/0")
            ? File.ReadLines("/proc/self/fdinfo/0").FirstOrDefault(line => line.StartsWith("flags:", StringComparison.Ordinal))
            : null;
        return flags is not null && (Convert.ToInt32(flags["flags:".Length..].Trim(), 8) & closeOnExec) != 0;
    }

    public Printer Printer(OutputFormat format) => new(Output, format);

    public ProgressLine Progress() => new(Error, TerminalError && Variable("TERM") != "dumb", Time);
}
