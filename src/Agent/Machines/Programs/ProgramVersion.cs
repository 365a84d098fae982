using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Programs;

/// <summary>The version that a program reports.</summary>
internal static partial class ProgramVersion
{
    /// <summary>
    /// How a program starts that others than root can change, as often after an archive was unpacked: as a user who exists only for that
    /// moment, and outside of the services that count as the cluster's.
    /// </summary>
    private static readonly string[] Confined =
    [
        "--quiet", "--collect", "--wait", "--pipe", "--slice=daytwo.slice", "--property=DynamicUser=yes", "--property=RuntimeMaxSec=10", "--",
    ];

    /// <summary>By file: starting a program of Kubernetes takes a tenth of a second, and its version changes only with the file.</summary>
    private static readonly ConcurrentDictionary<(string Path, long Length, DateTime Written), string> Known = new();

    /// <returns>Such as <c>1.36.3</c>; empty when it reports none.</returns>
    public static async Task<string> Of(string program, MachineFiles files, CancellationToken ct)
    {
        var path = files.Locate(program);
        if (!program.StartsWith('/') || !File.Exists(path))
        {
            return "";
        }

        var file = new FileInfo(path);
        file = file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? file;
        if (!file.Exists)
        {
            return "";
        }

        var key = (file.FullName, file.Length, file.LastWriteTimeUtc);
        if (!Known.TryGetValue(key, out var version))
        {
            Known[key] = version = await Ask(path, files, ct);
        }

        return version;
    }

    /// <inheritdoc cref="Of(string, MachineFiles, CancellationToken)"/>
    public static Task<string> Of(ServiceStart start, MachineFiles files, CancellationToken ct) => start.Image is { } image
        ? Task.FromResult(OfImage(image))
        : Of(start.Words is [var program, ..] ? program : "", files, ct);

    /// <summary>The tag of an image need not be its release, so the running program is asked first.</summary>
    /// <param name="askRunning">Gives null when that does not answer.</param>
    public static async Task<string> Of(ServiceStart start, Func<Task<string?>> askRunning, MachineFiles files, CancellationToken ct) =>
        start.Image is not null && await askRunning() is { } said ? Parse(said) : await Of(start, files, ct);

    /// <summary>The version in the tag of an image. Its program is not asked: whoever has broken into the container chooses it.</summary>
    public static string OfImage(string image) => Parse(image.Split('@')[0].Split('/')[^1].Split(':').ElementAtOrDefault(1) ?? "");

    /// <summary>The version in what a program printed; empty when there is none.</summary>
    internal static string Parse(string text) => Numbers().Match(text).Value;

    private static async Task<string> Ask(string path, MachineFiles files, CancellationToken ct)
    {
        try
        {
            return Parse(await (FileTrail.IsSafeToRun(files, path)
                ? Command.Run(path, ["--version"], ct)
                : Command.Run("systemd-run", [.. Confined, path, "--version"], ct)));
        }
        catch (HostException)
        {
            return "";
        }
    }

    [GeneratedRegex(@"(?<![0-9.])[0-9]{1,5}\.[0-9]{1,5}\.[0-9]{1,5}(?![0-9]|\.[0-9])")]
    private static partial Regex Numbers();
}
