using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Cluster.Tests.Storage;

/// <summary>A real S3 server with one bucket. A test that asks it for anything is skipped where its program is missing.</summary>
public interface IBucketServer
{
    string AccessKey { get; }

    /// <summary>Whether it lists the unfinished uploads of a folder.</summary>
    bool ListsUploads => true;

    /// <summary>Whether an upload creates a bucket that is missing.</summary>
    bool CreatesBuckets => false;

    S3Settings Settings(string prefix);

    IObjectStore Open(string prefix) => ObjectStores.Open(Settings(prefix), TimeProvider.System);
}
