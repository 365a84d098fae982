namespace Daytwo.LocalCluster;

/// <summary>A private folder for keys, data and logs that goes when it is disposed.</summary>
public sealed class ScratchFolder : IDisposable
{
    public string Path { get; } = Create();

    public void Dispose()
    {
        if (Directory.Exists(Path))
        {
            Directory.Delete(Path, recursive: true);
        }
    }

    private static string Create()
    {
        try
        {
            return Directory.CreateTempSubdirectory("daytwo-").FullName;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new LocalClusterException(
                $"no folder can be created in {System.IO.Path.GetTempPath()} ({e.Message.TrimEnd('.')}); name a writable one in TMPDIR", e);
        }
    }
}
