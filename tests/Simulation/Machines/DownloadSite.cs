using System.Security.Cryptography;
using System.Text;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Machines;

/// <summary>dl.k8s.io. A simulated binary is a line with its name and version.</summary>
internal sealed class DownloadSite(World world) : IServer
{
    public static IReadOnlyList<string> Kubernetes { get; } = ["v1.36.1", "v1.36.2", "v1.36.3", "v1.37.0", "v1.37.1"];

    public Process Process { get; } = new(world, null, "downloads");

    public static string Binary(string name, string version) => $"{name} {version.TrimStart('v')}\n";

    public static (string Name, string Version) Identify(string? binary) =>
        binary?.Trim().Split(' ') is [var name, var version] ? (name, version) : ("", "");

    public static string Digest(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    public Task<HttpResponseMessage> Answer(Call call)
    {
        var answer = Content(call.Path.Split('/')) is { } text ? Call.Reply(200, text) : Call.Reply(404);
        answer.Content.Headers.LastModified = Scheduler.Start - TimeSpan.FromDays(30);
        return Task.FromResult(answer);
    }

    private static string? Content(string[] path)
    {
        if (path is ["", "release", var marker] && marker.StartsWith("stable-", StringComparison.Ordinal))
        {
            return Kubernetes.LastOrDefault(
                release => release.StartsWith($"v{marker["stable-".Length..^"txt".Length]}", StringComparison.Ordinal));
        }

        if (path is not ["", "release", var version, "bin", "linux", _, var file] || !Kubernetes.Contains(version))
        {
            return null;
        }

        var binary = Binary(Path.GetFileNameWithoutExtension(file), version);
        return Path.GetExtension(file) == ".sha256" ? Digest(binary) : binary;
    }
}
