using Daytwo.Bootstrap.Restoring;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

public sealed class ReadableSnapshotTests
{
    /// <summary>Up to four keys follow each other, of which the machines have some. Some snapshots are damaged.</summary>
    [Fact]
    public async Task Search_finds_what_a_look_at_every_snapshot_would_with_few_looks()
    {
        var random = new Random(4);
        for (var round = 0; round < 500; round++)
        {
            var snapshots = new List<string[]?>();
            for (var key = random.Next(5); key > 0; key--)
            {
                string[] missing = random.Next(3) == 0 ? [] : [$"key{key}"];
                snapshots.AddRange(Enumerable.Range(0, random.Next(1, 500)).Select(_ => random.Next(50) == 0 ? null : missing));
            }

            var looks = 0;
            var found = await new ReadableSnapshot(Look).Newest(snapshots.Count);

            Assert.Equal(snapshots.FindIndex(missing => missing is []), found ?? -1);
            Assert.InRange(looks, 0, 80);

            Task<IReadOnlyCollection<string>?> Look(int place)
            {
                looks++;
                return Task.FromResult<IReadOnlyCollection<string>?>(snapshots[place]);
            }
        }
    }
}
