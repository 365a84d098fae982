using Etcdserverpb;
using Google.Protobuf;

namespace Daytwo.Etcd;

/// <summary>The usual requests for <see cref="EtcdClient.Range"/>. Each is new, so its caller may change it.</summary>
public static class KeyRange
{
    /// <summary>To etcd, a zero byte as the end means "no end".</summary>
    public static RangeRequest All() => new() { Key = ByteString.CopyFrom(0), RangeEnd = ByteString.CopyFrom(0) };

    public static RangeRequest One(string key) => new() { Key = ByteString.CopyFromUtf8(key) };
}
