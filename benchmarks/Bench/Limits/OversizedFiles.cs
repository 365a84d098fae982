using System.IO.Compression;
using System.Text;

namespace Daytwo.Bench.Limits;

/// <summary>Files that are too large, too deep or endless.</summary>
internal sealed class OversizedFiles(string folder)
{
    private const string Endless = "/dev/zero";

    /// <summary>A mebibyte of YAML comments, as one member of a gzip file.</summary>
    private static readonly byte[] PackedMebibyte = Gzip(Encoding.ASCII.GetBytes(string.Concat(Enumerable.Repeat("# a b c\n", 1 << 17))));

    public IEnumerable<OversizedInput> OfObjects() =>
    [
        new("objects", "512 MiB", "rules", "test", Sparse("large.yaml", 513)),
        new("objects-gzip", "512 MiB", "rules", "test", Write("large.yaml.gz", Packed(600))),
        new("objects-pipe", "128 MiB", "rules", "test", "-"),
        new("cel-line", "32 MiB", "cel"),
        new("audit-line", "32 MiB", "rules", "compare-log", Sparse("audit.log", 100)),
        new("yaml-depth", "200", "rules", "test", Write("deep.yaml", "a: " + new string('[', 1 << 20))),
        new("yaml-aliases", "alias", "rules", "test", Write("aliases.yaml", Aliases())),
        new("option-file", "16 MiB", "cluster", "plan", "-f", Endless),
        new("ca-file", "16 MiB", "etcd", "status", "--endpoints", "https://127.0.0.1:1", "--cacert", Endless),
        new("kubeconfig", "16 MiB", "status", "--kubeconfig", Endless),
    ];

    /// <summary>A file of zeros that takes no room on the disk.</summary>
    public string Sparse(string name, long mebibytes)
    {
        var path = Path.Combine(folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var file = File.OpenWrite(path);
        file.SetLength(mebibytes << 20);
        return path;
    }

    public string Write(string name, string text) => Write(name, Encoding.UTF8.GetBytes(text));

    /// <summary>Members of a gzip file that unpack to so many mebibytes.</summary>
    public static byte[] Packed(int mebibytes) => [.. Enumerable.Repeat(PackedMebibyte, mebibytes).SelectMany(member => member)];

    public static byte[] Gzip(byte[] content)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal))
        {
            gzip.Write(content);
        }

        return packed.ToArray();
    }

    public string Write(string name, byte[] content)
    {
        var path = Path.Combine(folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, content);
        return path;
    }

    /// <summary>Each list holds the one before it ten times.</summary>
    private static string Aliases() => "a0: &a0 [x]\n" + string.Concat(
        Enumerable.Range(1, 12).Select(level => $"a{level}: &a{level} [{string.Join(", ", Enumerable.Repeat($"*a{level - 1}", 10))}]\n"));
}
