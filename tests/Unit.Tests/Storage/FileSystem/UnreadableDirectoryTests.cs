using Daytwo.Storage;

namespace Daytwo.Unit.Tests.Storage.FileSystem;

/// <summary>A link to itself makes the file system fail, also for root, whom permissions do not stop.</summary>
public sealed class UnreadableDirectoryTests : IDisposable
{
    private static readonly ObjectKey Key = ObjectKey.Of("manifest.json");

    private readonly ScratchDirectory _scratch = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _scratch.Dispose();

    [Theory]
    [InlineData("find")]
    [InlineData("list")]
    [InlineData("list unfinished")]
    [InlineData("delete")]
    public async Task Store_that_cannot_be_read_does_not_look_empty(string operation)
    {
        File.CreateSymbolicLink(_scratch.Root, _scratch.Root);
        await using var store = _scratch.Open();

        var failure = await Assert.ThrowsAsync<StoreException>(() => operation switch
        {
            "find" => store.Find(Key, Ct).AsTask(),
            "list" => store.List("", Ct).ToListAsync(Ct).AsTask(),
            "list unfinished" => store.ListUnfinished(Ct).ToListAsync(Ct).AsTask(),
            _ => store.Delete(Key, Ct).AsTask(),
        });

        Assert.NotEqual(StoreFailure.NotFound, failure.Failure);
        Assert.Contains(_scratch.Root, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Store_that_does_not_exist_is_empty()
    {
        await using var store = _scratch.Open();

        Assert.Null(await store.Find(Key, Ct));
        Assert.Empty(await store.List("", Ct).ToListAsync(Ct));
    }
}
