using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Pods;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>Puts saved files on a machine, with their owners and modes. It can be repeated after an interruption.</summary>
internal sealed class FilePlacing(MachineFiles files)
{
    private readonly Accounts _accounts = new(files);

    /// <summary>What a package has installed stays, as do the folders and links of the system.</summary>
    public void Place(SavedFile saved)
    {
        var present = FileStatus.Of(files.Locate(saved.Path));
        switch (saved.Kind)
        {
            case SavedKind.Folder when present is null || _accounts.UserId(saved.Owner) != 0 || _accounts.GroupId(saved.Group) != 0:
                Directory.CreateDirectory(files.Locate(saved.Path), (UnixFileMode)saved.Mode);
                using (var folder = LockedFile.Open(files.Locate(saved.Path)))
                {
                    StatusOf(saved).ApplyTo(folder);
                }

                break;
            case SavedKind.Link when present is null || (present.Value.Kind == FileKind.Regular && !SystemPaths.IsOfPackage(saved.Path)):
                files.Link(saved.Path, saved.Target!.StartsWith('/') ? files.Locate(saved.Target) : saved.Target);
                break;
            case SavedKind.File when present is null || !SystemPaths.IsOfPackage(saved.Path):
                using (var content = new MemoryStream(saved.Content!))
                {
                    Write(saved, content);
                }

                break;
        }
    }

    /// <summary>The manifest of a static pod. In its own place, kubelet would start the pod at once.</summary>
    public void PlaceStopped(SavedFile manifest, string program)
    {
        var aside = manifest with { Path = ManifestMove.AsideOf(manifest.Path) };
        new ManifestMove(program, manifest.Path, files).Away();
        files.CreatePrivateFolder(Path.GetDirectoryName(aside.Path)!);
        Place(aside);
    }

    public void Write(SavedFile place, Stream content)
    {
        var unfinished = files.Locate(place.Path) + ".daytwo-new";
        File.Delete(unfinished);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, UnixCreateMode = MachineFiles.Private };
        using (var file = new FileStream(unfinished, options))
        {
            content.CopyTo(file);
            file.Flush(flushToDisk: true);
            StatusOf(place).ApplyTo(file.SafeFileHandle);
        }

        File.Move(unfinished, files.Locate(place.Path), overwrite: true);
    }

    private FileStatus StatusOf(SavedFile saved) =>
        new(FileKind.Regular, (UnixFileMode)saved.Mode, _accounts.UserId(saved.Owner), _accounts.GroupId(saved.Group), Number: 0);
}
