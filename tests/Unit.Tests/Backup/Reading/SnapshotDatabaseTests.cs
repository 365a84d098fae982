using System.Security.Cryptography;
using Daytwo.Backup.Envelope;
using Daytwo.Backup.Reading;
using Daytwo.Unit.Tests.Backup.Support;

namespace Daytwo.Unit.Tests.Backup.Reading;

public sealed class SnapshotDatabaseTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_key_vouches_only_for_a_file_that_it_has_decrypted(bool isEncrypted)
    {
        var content = new byte[8192];
        File.WriteAllBytes(_path, content);
        if (isEncrypted)
        {
            await using var file = File.Create(_path);
            await using var envelope = new EnvelopeWriter(file, Backups.Key, RandomNumberGenerator.Fill);
            await envelope.WriteAsync(content);
            await envelope.Complete(default);
        }

        using var database = await SnapshotDatabase.OpenFile(_path, Backups.Key, spoolDirectory: null, progress: null, default);

        Assert.Equal((isEncrypted, content.Length), (database.IsEncryptedFile, database.Length));
    }
}
