using Daytwo.Image;
using Daytwo.Lab.Base;

namespace Daytwo.Lab.Setup;

/// <summary>The images that a lab needs, made on this machine, because no registry can be reached from a lab.</summary>
internal static class LabImages
{
    public const string Pause = "daytwo.dev/lab/pause:1";
    public const string CoreDns = "daytwo.dev/lab/coredns:1";

    /// <summary>Makes those that are not there yet, and returns their archives.</summary>
    /// <param name="coreDns">The program CoreDNS.</param>
    public static async Task<IReadOnlyList<string>> Make(LabTools tools, string coreDns) => await Task.WhenAll(
        Made(new ImageRequest(coreDns, "1", ImageReference.Parse(CoreDns), "") { Name = "coredns", OpensOpenSsl = false }, Stamp(coreDns)),
        Made(new ImageRequest(tools.Program, tools.Image.Tag, tools.Image, ""), Stamp(tools.Program)));

    /// <summary>Of the lab's Debian, which must be there. The host's <c>sleep</c> may be a program that goes by its name.</summary>
    public static Task<string> MakePause(DebianRelease debian)
    {
        var root = DebianBase.FolderOf(debian);
        var request = new ImageRequest(root + "/usr/bin/sleep", "1", ImageReference.Parse(Pause), "")
        {
            Name = "pause",
            Arguments = ["infinity"],
            Libraries = root,
            OpensOpenSsl = false,
        };
        // Labs of all releases share the one that was made first.
        return Made(request, "debian");
    }

    /// <summary>Lets machines have them that join later.</summary>
    /// <param name="root">The folder whose files all machines see.</param>
    public static void Share(string root, IReadOnlyList<string> archives)
    {
        var folder = root + MachineSetup.Images;
        Directory.CreateDirectory(folder);
        foreach (var old in Directory.GetFiles(folder).ExceptBy(archives.Select(Path.GetFileName), Path.GetFileName))
        {
            File.Delete(old);
        }

        foreach (var archive in archives)
        {
            LabPrograms.Copy(archive, folder + Path.GetFileName(archive));
        }
    }

    /// <summary>Changes when the program is exchanged.</summary>
    private static string Stamp(string program) => $"{new FileInfo(program).Length:x}-{File.GetLastWriteTimeUtc(program).Ticks:x}";

    /// <param name="edition">Ends the name of the archive. The cache keeps one edition of each image.</param>
    private static Task<string> Made(ImageRequest request, string edition) => Task.Run(() =>
    {
        Directory.CreateDirectory(LabPlace.Cache);
        var archive = $"{LabPlace.Cache}/{request.Name}-{edition}.tar";
        if (!File.Exists(archive))
        {
            foreach (var old in Directory.GetFiles(LabPlace.Cache, request.Name + "-*.tar"))
            {
                File.Delete(old);
            }

            ImageArchive.Write(request with { Output = archive });
        }

        return archive;
    });
}
