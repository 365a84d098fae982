using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Agent.Machines.Components;

/// <summary>
/// What a program of Kubernetes says of the values of its flags, and of its configuration file. It looks at neither before it obeys
/// <c>--version</c>, so it is started in a way that ends right after.
/// </summary>
internal static partial class ConfigurationTrial
{
    /// <summary>Lets a program write the configuration that it has read into a file, and end.</summary>
    private const string OnlyWrite = "--write-config-to";

    private const string ImpossiblePort =
        @"(invalid configuration: healthzPort \(--healthz-port\)|--secure-port) -1 must be between \d and 65535, inclusive[^,\]""]*";

    /// <summary>An apiserver reads its API versions after it listens, and before this empty file ends it.</summary>
    private static readonly string[] UntilApisAreRead =
    [
        "--bind-address=127.0.0.1", "--secure-port=16442", "--egress-selector-config-file=/dev/null",
        "--etcd-servers=unix:///nonexistent",
    ];

    /// <param name="file">Has the program's name. A file with <c>.yaml</c> added may be written.</param>
    /// <returns>What it objects to; null when it takes its settings.</returns>
    public static async Task<string?> Run(string file, string[] arguments, CancellationToken ct)
    {
        return Path.GetFileName(file) switch
        {
            "kubelet" => await Ask("--healthz-port=-1"),
            "kube-proxy" => await Ask($"{OnlyWrite}={file}.yaml"),
            "kube-scheduler" => await Ask($"{OnlyWrite}={file}.yaml", "--secure-port=0"),
            "kube-controller-manager" => await Ask("--secure-port=-1"),
            "kube-apiserver" => await Ask("--secure-port=-1") ?? await UnknownApi(file, arguments, ct),
            _ => null,
        };

        async Task<string?> Ask(params string[] added) =>
            Objection(await Command.Complaint(file, [.. arguments, .. added], ct), added[0].Split('=')[0]);
    }

    /// <param name="said">The program's messages; null when it did not fail.</param>
    /// <param name="own">The flag that this trial added. A release that does not know it cannot be tried.</param>
    /// <returns>Null when the program objects only to the trial.</returns>
    internal static string? Objection(string? said, string own)
    {
        var fault = Fault().Match(PortAmongOthers().Replace(said ?? "", ""));
        var lines = fault.Groups["text"].Value.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var text = string.Join(' ', lines).Replace("\\\"", "\"", StringComparison.Ordinal);
        return text.Length == 0 || text.Contains(own, StringComparison.Ordinal) || RelativeFile().IsMatch(text) ? null : text;
    }

    /// <summary>The flags that lead to etcd are left out, so that no release can reach it, whatever it makes of the empty file.</summary>
    private static async Task<string?> UnknownApi(string file, string[] arguments, CancellationToken ct)
    {
        var flags = ProgramFlags.Each(arguments).Where(flag => !flag.Name.StartsWith("etcd-", StringComparison.Ordinal)).ToArray();
        if (flags.All(flag => flag.Name != "runtime-config"))
        {
            return null;
        }

        var said = await Command.Complaint(file, [.. flags.Select(flag => $"--{flag.Name}={flag.Value}"), .. UntilApisAreRead], ct);
        return UnregisteredApi().Match(said ?? "") is { Success: true } api ? $"--runtime-config names the {api.Value}" : null;
    }

    /// <summary>A program lists all that is invalid in one message, such as the machine's cgroups beside the port.</summary>
    [GeneratedRegex($@"(?<=\[.*), {ImpossiblePort}|(?<=\[){ImpossiblePort}, ")]
    private static partial Regex PortAmongOthers();

    /// <summary>A gate in kubelet's file makes it panic. An error of several lines is indented after <c>err=&lt;</c>.</summary>
    [GeneratedRegex(
        """^panic: (?<text>.+)$|\berr="(?<text>([^"\\]|\\.)+)"|\berr=<\n(?<text>(\t.*\n)+)|^(Error: )?(?<text>unknown flag: .+)$""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex Fault();

    /// <summary>The trial does not run in the working directory of the service.</summary>
    [GeneratedRegex(@"\b(open|stat) [^/ ][^ ]*: no such file")]
    private static partial Regex RelativeFile();

    [GeneratedRegex(@"group version \S+ that has not been registered")]
    private static partial Regex UnregisteredApi();
}
