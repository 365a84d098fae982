using Daytwo.Cli.Backups;
using Daytwo.Install;

namespace Daytwo.Cli.Install;

/// <summary>
/// A folder that keeps backup keys, one file for each Secret, readable by their owner alone, as <c>--encryption-key</c> takes them.
/// </summary>
internal sealed class KeyFolder(string path)
{
    public string FileOf(BackupKey key) => Path.Combine(path, key.Secret + ".key");

    /// <exception cref="CliException">The keys cannot be saved here.</exception>
    public void Check(IReadOnlyList<BackupKey> keys)
    {
        if (keys.Count > 0 && File.Exists(path))
        {
            throw new CliException($"--save-keys {path}: that is a file; name a folder, which gets a file for each key", ExitCode.Usage);
        }

        var present = keys.Where(key => File.Exists(FileOf(key)));
        if (present.FirstOrDefault(key => !File.ReadAllBytes(FileOf(key)).AsSpan().SequenceEqual(key.Data)) is { } other)
        {
            throw new CliException(
                $"--save-keys {path}: {FileOf(other)} exists and holds another key than the Secret {other.Secret}: name another folder",
                ExitCode.Usage);
        }
    }

    /// <summary>Saves all keys; those that are there already stay.</summary>
    /// <inheritdoc cref="Check"/>
    public async Task Save(IReadOnlyList<BackupKey> keys, CancellationToken ct)
    {
        Check(keys);
        foreach (var key in keys.Where(key => !File.Exists(FileOf(key))))
        {
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            using var data = new MemoryStream(key.Data);
            await PlainFile.WriteSecret(data, FileOf(key), progress: null, ct);
        }
    }
}
