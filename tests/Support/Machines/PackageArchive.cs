using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Tests.Support.Machines;

/// <summary>An archive for apt with Debian's usual suites, in a temporary folder.</summary>
internal sealed class PackageArchive : IDisposable
{
    public static readonly string[] Suites = ["stable", "stable-security", "stable-updates"];

    private readonly DirectoryInfo _work = Directory.CreateTempSubdirectory("daytwo-archive-");
    private readonly List<(string Suite, string Name, string Entry)> _packages = [];
    private readonly string _origin;

    /// <param name="origin">Also its label.</param>
    public PackageArchive(string origin = "Test")
    {
        _origin = origin;
        WriteIndexes();
    }

    public string Folder => _work.FullName + "/archive";

    /// <summary>Publishes a version in place of the suite's last one.</summary>
    /// <param name="fields">Further lines of its control file, such as <c>Depends: lib</c>.</param>
    /// <param name="files">Texts by path. Scripts are in <c>/DEBIAN</c>.</param>
    /// <returns>The file of the package.</returns>
    public async Task<string> Add(
        string name, string version, string suite = "stable-security", string fields = "", params (string Path, string Text)[] files)
    {
        var (tree, file) = ($"{_work.FullName}/{name}-{Guid.NewGuid():N}", $"{name}_{version.Replace(':', '_')}.deb");
        var control = $"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: nobody\nDescription: a test\n{fields}".TrimEnd() + "\n";
        foreach (var (path, text) in files.Append(("/DEBIAN/control", control)))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(tree + path)!);
            await File.WriteAllTextAsync(tree + path, text);
            File.SetUnixFileMode(tree + path, MachineFiles.Executable);
        }

        await Command.Run("dpkg-deb", ["--root-owner-group", "-Znone", "--build", tree, $"{Folder}/{file}"], CancellationToken.None);
        var bytes = await File.ReadAllBytesAsync($"{Folder}/{file}");
        _packages.RemoveAll(package => package.Suite == suite && package.Name == name);
        _packages.Add((suite, name, $"{control}Filename: {file}\nSize: {bytes.Length}\nSHA256: {Digest(bytes)}\n\n"));
        WriteIndexes();
        return $"{Folder}/{file}";
    }

    /// <summary>Lists versions that have no files, for what only asks apt.</summary>
    public void List(IEnumerable<(string Suite, string Name, string Control)> packages)
    {
        _packages.AddRange(packages.Select(one => (one.Suite, one.Name, $"{one.Control}Filename: none.deb\nSize: 1\nSHA256: {Digest([])}\n\n")));
        WriteIndexes();
    }

    /// <summary>Signs the suites with a key of this archive, whose public part is its file <c>key.gpg</c>.</summary>
    public Task Sign() => Command.Run(
        "sh",
        [
            "-ec",
            """
            cd "$0"; export GNUPGHOME="$0/keys"; trap 'gpgconf --kill gpg-agent' EXIT
            [ -d keys ] || { mkdir -m 700 keys; gpg --batch --passphrase '' --quick-generate-key archive ed25519 sign; }
            gpg --export > archive/key.gpg
            for suite in archive/dists/*; do gpg --batch --yes --clearsign --output $suite/InRelease $suite/Release; done
            """,
            _work.FullName,
        ],
        CancellationToken.None);

    public void Dispose() => _work.Delete(recursive: true);

    private static string Digest(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    private void WriteIndexes()
    {
        foreach (var suite in Suites)
        {
            var index = Encoding.UTF8.GetBytes(string.Concat(_packages.Where(one => one.Suite == suite).Select(one => one.Entry)));
            var release = $"Origin: {_origin}\nLabel: {_origin}\nSuite: {suite}\nCodename: {suite}\n"
                + $"Date: {DateTimeOffset.UnixEpoch.AddYears(50):R}\nArchitectures: amd64 arm64\nComponents: main\nSHA256:\n";
            foreach (var part in new[] { "main/binary-amd64", "main/binary-arm64" })
            {
                File.WriteAllBytes(Directory.CreateDirectory($"{Folder}/dists/{suite}/{part}").FullName + "/Packages", index);
                release += $" {Digest(index)} {index.Length} {part}/Packages\n";
            }

            File.WriteAllText($"{Folder}/dists/{suite}/Release", release);
        }
    }
}
