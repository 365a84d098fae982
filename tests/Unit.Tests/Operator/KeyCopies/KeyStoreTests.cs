using Daytwo.Operator.KeyCopies;
using Daytwo.Storage;

namespace Daytwo.Unit.Tests.Operator.KeyCopies;

public sealed class KeyStoreTests : IAsyncDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-keys-");
    private readonly IObjectStore _store;

    public KeyStoreTests() => _store = ObjectStores.Open(DirectoryAddress.Of(_folder.FullName));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("20261201t115959z.json", "20261201t120000z.json")]
    [InlineData("20261201t120000z.json", "20261201t120001z.json")]
    [InlineData("20300101t000000z.json", "20300101t000001z.json")]
    [InlineData("99991231t235959z.json", "20261201t120000z.json")]
    [InlineData("notes.txt", "20261201t120000z.json")]
    public async Task Copy_that_was_stored_last_is_the_newest(string present, string name)
    {
        await Put(present, "before");
        Assert.Equal("before", (await KeyStore.Newest(_store, Ct))?.Text);

        await KeyStore.Save(_store, "now", Now, Ct);

        Assert.Equal(new StoredCopy("cluster-keys/" + name, "now"), await KeyStore.Newest(_store, Ct));
    }

    [Fact]
    public async Task File_above_the_limit_is_refused_by_name()
    {
        await Put("20261201t115959z.json", new string('x', KeyStore.MaxBytes + 1));

        var refused = await Assert.ThrowsAnyAsync<IOException>(() => KeyStore.Newest(_store, Ct));

        Assert.Equal(
            $"cluster-keys/20261201t115959z.json in {_store.Address} is larger than the limit of 1 MiB: it is no copy of keys, so delete it",
            refused.Message);
    }

    public async ValueTask DisposeAsync()
    {
        await _store.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private Task Put(string name, string text) => File.WriteAllTextAsync(Path.Combine(_folder.CreateSubdirectory("cluster-keys").FullName, name), text, Ct);
}
