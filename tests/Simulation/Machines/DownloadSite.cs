using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Machines;

/// <summary>dl.k8s.io, and the releases of etcd and containerd on GitHub. A simulated binary is a line with its name and version.</summary>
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
        var path = call.Path.Split('/');
        var answer = Content(path) is { } text ? Call.Reply(200, text) : FromGitHub(path);
        answer.Content.Headers.LastModified = Scheduler.Start - TimeSpan.FromDays(30);
        return Task.FromResult(answer);
    }

    private static HttpResponseMessage FromGitHub(string[] path)
    {
        if (path is not ["", _, var project and ("etcd" or "containerd"), "releases", "download", var version, var file])
        {
            return Call.Reply(404);
        }

        var name = $"{project}-{(project == "etcd" ? version : version[1..])}-linux-amd64";
        var archive = project == "etcd"
            ? Archive(name, ["etcd", "etcdctl", "etcdutl"], version)
            : Archive("bin", ["containerd", "containerd-shim-runc-v2", "ctr"], version);
        return file.EndsWith(".tar.gz", StringComparison.Ordinal)
            ? new HttpResponseMessage { Content = new ByteArrayContent(archive) }
            : Call.Reply(200, $"{Convert.ToHexStringLower(SHA256.HashData(archive))}  {name}.tar.gz\n");
    }

    private static byte[] Archive(string folder, string[] programs, string version)
    {
        using var packed = new MemoryStream();
        using (var archive = new TarWriter(new GZipStream(packed, CompressionLevel.Fastest)))
        {
            foreach (var program in programs)
            {
                using var binary = new MemoryStream(Encoding.UTF8.GetBytes(Binary(program, version)));
                archive.WriteEntry(new UstarTarEntry(TarEntryType.RegularFile, $"{folder}/{program}")
                {
                    DataStream = binary,
                    ModificationTime = DateTimeOffset.UnixEpoch,
                });
            }
        }

        return packed.ToArray();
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
