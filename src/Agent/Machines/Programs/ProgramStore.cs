using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Machines.Programs;

/// <summary>
/// The programs of a machine by their SHA-256. <c>/usr/local/bin</c> has links to them, so that another version is one step away,
/// and the one before is still there. Where a service starts its program from another folder, that one counts.
/// </summary>
public sealed partial class ProgramStore(MachineFiles files)
{
    /// <summary>The folder of the programs; each file is named by its digest.</summary>
    public const string Folder = MachineFiles.Own + "programs/";

    public const string Links = OwnNames.ProgramLinks;

    /// <summary>Programs that come with others, in the same folder.</summary>
    private static readonly Dictionary<string, string> Companions = new(StringComparer.Ordinal)
    {
        ["etcdctl"] = "etcd",
        ["etcdutl"] = "etcd",
        ["containerd-shim-runc-v2"] = "containerd",
        ["ctr"] = "containerd",
    };

    public bool IsInstalled(string name) => IsAt(PlaceOf(name));

    /// <summary>The file that exchanging a program changes.</summary>
    internal string PlaceOf(string name)
    {
        if (name == "daytwo")
        {
            return ProgramPlace.OfAgent(files);
        }

        var started = ClusterProcesses.FileOf(Companions.GetValueOrDefault(name, name), files);
        var place = $"{Path.GetDirectoryName(started)}/{name}";
        return started is { Length: > 0 } && (Path.GetFileName(started) == name || IsAt(place)) ? place : Links + name;
    }

    /// <summary>The digests that are not in the store.</summary>
    public IReadOnlyList<string> Missing(IEnumerable<string> digests) =>
        [.. digests.Distinct(StringComparer.Ordinal).Where(digest => !files.Exists(PathOf(digest)))];

    /// <summary>Adds a program.</summary>
    /// <param name="announced">The digest that it must have; null for any.</param>
    /// <returns>Its digest.</returns>
    /// <exception cref="HostException">The content has another digest; nothing was added.</exception>
    public async Task<string> Add(string? announced, Stream content, CancellationToken ct)
    {
        var unfinished = files.Locate(Folder + "unfinished");
        Directory.CreateDirectory(Path.GetDirectoryName(unfinished)!);
        try
        {
            string actual;
            await using (var file = new FileStream(unfinished, FileMode.Create, FileAccess.ReadWrite))
            {
                await content.CopyToAsync(file, ct);
                file.Position = 0;
                actual = Convert.ToHexStringLower(await SHA256.HashDataAsync(file, ct));
            }

            if (announced is not null && actual != announced)
            {
                throw new HostException($"a binary with the SHA-256 {announced} was announced, but {actual} arrived");
            }

            File.SetUnixFileMode(unfinished, MachineFiles.Executable);
            File.Move(unfinished, files.Locate(PathOf(actual)), overwrite: true);
            return actual;
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    /// <summary>
    /// Lets the program's name start the version with this digest. Where others installed a program, it stays a file of its own, which is
    /// there when Daytwo is not.
    /// </summary>
    /// <exception cref="HostException">That version is not in the store.</exception>
    public void Install(WantedProgram program) => Install(program, PlaceOf(program.Name));

    /// <param name="place">As <see cref="PlaceOf"/> said when the program ran.</param>
    /// <inheritdoc cref="Install(WantedProgram)"/>
    internal void Install(WantedProgram program, string place)
    {
        var path = PathOf(program.Digest);
        if (!files.Exists(path))
        {
            throw new HostException($"{program.Name} with the SHA-256 {program.Digest} has not been sent to this machine");
        }

        if (IsAt(place) && !IsLink(place))
        {
            files.Copy(path, place);
        }
        else
        {
            files.Link(place, files.Locate(path));
        }
    }

    /// <summary>Which version a program's name starts. It is in the store afterwards, also when others installed it.</summary>
    /// <exception cref="HostException">There is none.</exception>
    public string InstalledDigest(string name)
    {
        var place = PlaceOf(name);
        if (IsLink(place))
        {
            return files.LinkTarget(place)![Folder.Length..];
        }

        if (!files.Exists(place))
        {
            throw new HostException($"there is no {place}: Daytwo exchanges a binary where its service starts it");
        }

        using var file = File.OpenRead(files.Locate(place));
        var digest = Convert.ToHexStringLower(SHA256.HashData(file));
        if (!files.Exists(PathOf(digest)))
        {
            files.Copy(place, PathOf(digest));
        }

        return digest;
    }

    /// <summary>Removes the link to a program of the store; one that others installed stays.</summary>
    public void Uninstall(string name)
    {
        if (IsOurs(name))
        {
            File.Delete(files.Locate(Links + name));
        }
    }

    /// <summary>Whether Daytwo installed a program.</summary>
    public bool IsOurs(string name) => IsLink(Links + name);

    private bool IsAt(string place) => files.LinkTarget(place) is not null || files.Exists(place);

    private bool IsLink(string place) => files.LinkTarget(place)?.StartsWith(Folder, StringComparison.Ordinal) == true;

    /// <exception cref="HostException">It is not a digest.</exception>
    internal static string PathOf(string digest) =>
        Digest().IsMatch(digest) ? Folder + digest : throw new HostException($"'{digest}' is not a SHA-256");

    [GeneratedRegex(@"^[0-9a-f]{64}\z")]
    private static partial Regex Digest();
}
