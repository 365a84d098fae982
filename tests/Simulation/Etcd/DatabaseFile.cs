using System.Buffers.Binary;
using System.Text;
using Daytwo.Etcd.Bolt;
using Daytwo.Protobuf;
using Daytwo.Tests.Support.Snapshots;

namespace Daytwo.Simulation.Etcd;

internal sealed record Record(long Revision, string Key, byte[] Value);

/// <summary>The living keys of etcd at one revision.</summary>
internal sealed record Content(long Revision, IReadOnlyList<Record> Records);

/// <summary>Writes and reads the bbolt files in which etcd keeps its keys.</summary>
internal static class DatabaseFile
{
    private static readonly string[] EmptyBuckets =
        ["alarm", "auth", "authRoles", "authUsers", "cluster", "lease", "members", "members_removed"];

    public static byte[] Write(Content content, bool hasDigest)
    {
        var entries = content.Records.OrderBy(record => record.Revision).Select(one => Entries.Put(one.Revision, one.Key, one.Value))
            .ToList();
        if (content.Records.All(record => record.Revision < content.Revision))
        {
            entries.Add(Entries.Delete(content.Revision, "/registry/deleted"));
        }

        var image = new BoltImage().Bucket("key", entries).Inline("meta", Entries.Meta());
        Array.ForEach(EmptyBuckets, bucket => image.Inline(bucket));
        return image.Build(hasDigest);
    }

    public static Content Read(string path)
    {
        using var file = new FilePageSource(path);
        var keys = new Keys();
        BoltWalker.Walk(file, keys, CancellationToken.None);
        return new Content(keys.Revision, [.. keys.Living.Values]);
    }

    private sealed class Keys : IBucketVisitor
    {
        private bool _isInKeys;

        public SortedDictionary<string, Record> Living { get; } = new(StringComparer.Ordinal);

        public long Revision { get; private set; }

        public void Bucket(ReadOnlySpan<byte> name) => _isInKeys = name.SequenceEqual("key"u8);

        public void Entry(ReadOnlySpan<byte> page, LeafElement entry, long offset)
        {
            if (!_isInKeys)
            {
                return;
            }

            Revision = BinaryPrimitives.ReadInt64BigEndian(entry.Key(page));
            var key = Encoding.UTF8.GetString(ProtoField.Bytes(entry.Value(page), 1));
            var isDeletion = entry.KeyLength > 17;
            if (isDeletion)
            {
                Living.Remove(key);
            }
            else
            {
                Living[key] = new Record(Revision, key, ProtoField.Bytes(entry.Value(page), 5).ToArray());
            }
        }
    }
}
