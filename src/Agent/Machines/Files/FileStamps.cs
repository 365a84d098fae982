namespace Daytwo.Agent.Machines.Files;

/// <summary>Tells whether files have changed, without reading them.</summary>
internal sealed class FileStamps
{
    private readonly (string Path, (long Bytes, DateTime Written)? Stamp)[] _noted;

    public FileStamps(IEnumerable<string> paths, MachineFiles files) =>
        _noted = [.. paths.Select(files.Locate).Select(path => (path, Stamp(path)))];

    public bool HaveChanged => _noted.Any(file => Stamp(file.Path) != file.Stamp);

    /// <returns>Null when it is missing or cannot be looked at. Reading it then tells which.</returns>
    private static (long, DateTime)? Stamp(string path)
    {
        try
        {
            var file = File.ResolveLinkTarget(path, returnFinalTarget: true) as FileInfo ?? new FileInfo(path);
            return (file.Length, file.LastWriteTimeUtc);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
