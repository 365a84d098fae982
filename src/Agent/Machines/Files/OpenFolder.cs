using Daytwo.AgentApi;
using Microsoft.Win32.SafeHandles;

namespace Daytwo.Agent.Machines.Files;

/// <summary>
/// A folder of root's inside one of somebody else's, who may put another one or a link in its place at any time. What is done through
/// <see cref="Files"/> happens in this one all the same.
/// </summary>
internal sealed class OpenFolder : IDisposable
{
    private readonly SafeFileHandle _folder;

    /// <exception cref="HostException">It is a link, or others may change it.</exception>
    public OpenFolder(string path)
    {
        _folder = LockedFile.Open(path);
        var status = FileStatus.Of(_folder);
        if (status != FileStatus.Of(path) || status.Kind != FileKind.Folder || (Environment.IsPrivilegedProcess && !status.IsRootsAlone))
        {
            _folder.Dispose();
            throw new HostException($"{path} is not a folder that only root can change; remove it, and repeat the command");
        }

        Files = new MachineFiles($"/proc/{Environment.ProcessId}/fd/{_folder.DangerousGetHandle()}");
    }

    /// <summary>The files in it, by paths that begin here. Other programs find them, too, as long as this is open.</summary>
    public MachineFiles Files { get; }

    public void Dispose() => _folder.Dispose();
}
