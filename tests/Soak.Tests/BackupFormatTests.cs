using System.Text;
using Daytwo.Soak.Checker;

namespace Daytwo.Soak.Tests;

/// <summary>With a snapshot that a release of Daytwo has stored.</summary>
public sealed class BackupFormatTests
{
    private const string Id = "20261222t223550z-88ab";

    private readonly BackupFormat _format = new(Convert.FromBase64String(Encoding.ASCII.GetString(Released("encryption.key"))));
    private readonly byte[] _manifest = Released($"{Id}/manifest.json");
    private readonly byte[] _stored = Released($"{Id}/0e65b9486580cc53.db.gz.enc");

    [Fact]
    public void Snapshot_of_a_release_is_read()
    {
        var manifest = _format.ReadManifest(Id, _manifest);

        Assert.Equal(4, manifest.Revision);
        Assert.Equal(20_512, _format.ReadData(manifest, _stored).Length);
    }

    [Fact]
    public void Manifest_that_was_changed_is_refused()
    {
        var changed = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(_manifest).Replace("\"revision\": 4", "\"revision\": 5"));

        AssertRefused("signature", () => _format.ReadManifest(Id, changed));
    }

    [Fact]
    public void Manifest_of_another_snapshot_is_refused() =>
        AssertRefused("another snapshot", () => _format.ReadManifest("other", _manifest));

    [Fact]
    public void Manifest_without_a_signature_is_refused() =>
        AssertRefused("not signed", () => _format.ReadManifest("20261222t223548z-13d2", Released("20261222t223548z-13d2/manifest.json")));

    [Fact]
    public void Data_that_is_not_what_the_manifest_promises_is_refused()
    {
        var manifest = _format.ReadManifest(Id, _manifest);

        AssertRefused("the stored object", () => _format.ReadData(manifest, _stored[..^1]));
        AssertRefused("the database", () => _format.ReadData(manifest with { Plain = manifest.Plain with { Sha256 = "00" } }, _stored));
    }

    [Theory]
    [InlineData(8, "no envelope")]
    [InlineData(16, "another key")]
    [InlineData(13, "its header")]
    [InlineData(40, "its header")]
    [InlineData(500, "frame 0")]
    public void Envelope_with_a_changed_byte_is_refused(int offset, string reason)
    {
        _stored[offset] ^= 1;

        AssertRefused(reason, () => _format.OpenEnvelope(_stored));
    }

    private static byte[] Released(string file) => File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "released", file));

    private static void AssertRefused(string reason, Func<object> read) =>
        Assert.Contains(reason, Assert.Throws<InvalidDataException>(read).Message);
}
