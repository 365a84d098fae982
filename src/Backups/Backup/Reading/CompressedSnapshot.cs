using Daytwo.Storage;

namespace Daytwo.Backup.Reading;

/// <summary>
/// A snapshot that is decrypted and still in gzip, for sending it elsewhere. Reading to the end proves the stored bytes; the receiver
/// has to compare what it unpacks with the manifest's plain digest.
/// </summary>
public sealed class CompressedSnapshot : ReadOnlyStream
{
    private readonly Stream _decrypted;

    internal CompressedSnapshot(Stream decrypted, long length) => (_decrypted, Length) = (decrypted, length);

    public override long Length { get; }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _decrypted.ReadAsync(buffer, cancellationToken);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _decrypted.Dispose();
        }

        base.Dispose(disposing);
    }
}
