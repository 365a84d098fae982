using System.Buffers.Binary;
using Daytwo.Etcd.Bolt;
using Daytwo.Unit.Tests.Etcd.Bolt;

namespace Daytwo.Unit.Tests.Etcd.Rebuilding;

public sealed class GeneratedMomentsTests
{
    private const int Moments = 2000;

    public static TheoryData<string> Histories => [.. GeneratedHistory.Shapes.Select(shape => shape.Name)];

    [Theory]
    [MemberData(nameof(Histories))]
    public void Moments_keep_the_invariants_of_bbolt_and_have_every_record(string name)
    {
        var history = new GeneratedHistory(name);
        var records = history.Records(history.LastRevision).ToArray();
        var moments = history.Moments(Moments / GeneratedHistory.Shapes.Count);
        var violations = new List<string>();

        foreach (var revision in moments)
        {
            var found = new BoltInvariants(history.Moment(revision));
            violations.AddRange(found.Violations.Select(violation => $"revision {revision}: {violation}"));
            Assert.True(found.Has("key", [.. records.TakeWhile(record => BinaryPrimitives.ReadInt64BigEndian(record.Key) <= revision)]));
        }

        Assert.Empty(violations);
        Assert.True(moments.Count * GeneratedHistory.Shapes.Count >= Moments);
        Assert.Equal(history.Shape.PageSize == 1024 ? 3 : 2, new BoltInvariants(history.Moment(history.LastRevision)).Depth("key"));
    }

    /// <summary>Else the moments that are meant to be the hardest would be ordinary ones.</summary>
    [Theory]
    [MemberData(nameof(Histories))]
    public void At_a_page_boundary_the_leaves_outgrow_full_branch_pages(string name)
    {
        var history = new GeneratedHistory(name);

        Assert.NotEmpty(history.PageBoundaries());
        foreach (var (place, boundary) in history.PageBoundaries().Index())
        {
            Assert.InRange((place + 1) * history.Children, Leaves(boundary - 1), Leaves(boundary) - 1);
        }

        int Leaves(long revision) => new BoltInvariants(history.Moment(revision)).Leaves("key");
    }

    /// <summary>Long keys make deep trees of few entries. The longest leave room for only one in a page.</summary>
    [Theory]
    [InlineData(200)]
    [InlineData(400)]
    [InlineData(3000)]
    public void No_level_has_a_branch_with_one_child_whatever_the_number_of_entries(int keyLength)
    {
        var entries = new List<(byte[] Key, byte[] Value)>();
        for (var count = 0; count < 130; count++)
        {
            using var pages = new MemoryStream();
            var writer = new BoltWriter(1024, pages.Write);
            writer.Begin("bucket"u8);
            entries.ForEach(entry => writer.Add(entry.Key, entry.Value));
            var start = writer.Complete();

            var found = new BoltInvariants([.. start, .. pages.ToArray()]);

            Assert.Empty(found.Violations);
            Assert.True(found.Has("bucket", entries));
            var key = new byte[keyLength];
            BinaryPrimitives.WriteInt32BigEndian(key, count);
            entries.Add((key, new byte[600]));
        }
    }
}
