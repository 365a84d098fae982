using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cli.Demo;

/// <summary>Where the demo's backups go: a bucket of a local S3 server, or a directory.</summary>
internal sealed class DemoStore : IAsyncDisposable
{
    private const string Bucket = "daytwo-demo";
    private readonly S3Server? _s3;
    private readonly string _directory;

    private DemoStore(S3Server? s3, string directory) => (_s3, _directory) = (s3, directory);

    public static async Task<DemoStore> Start(DemoPrograms programs, string folder, TimeProvider time, CancellationToken ct)
    {
        var directory = Directory.CreateDirectory(Path.Combine(folder, "backups")).FullName;
        if (programs.S3 is not { } program)
        {
            foreach (var name in new[] { "scheduled", "once" })
            {
                Directory.CreateDirectory(Path.Combine(directory, name));
            }

            return new DemoStore(null, directory);
        }

        try
        {
            var server = await S3Server.Start(program, folder, time, ct);
            await server.CreateBucket(Bucket, ct);
            return new DemoStore(server, directory);
        }
        catch (LocalClusterException e)
        {
            throw new LocalClusterException($"{e.Message}\n'daytwo demo --directory' runs without an S3 server", e);
        }
    }

    /// <summary>Secrets the store needs, as YAML documents.</summary>
    public string Secrets() => _s3 is null ? "" : $"""
        ---
        apiVersion: v1
        kind: Secret
        metadata: {"{"}name: demo-s3, namespace: daytwo-system{"}"}
        stringData:
          AWS_ACCESS_KEY_ID: "{_s3.AccessKey}"
          AWS_SECRET_ACCESS_KEY: "{_s3.Secret}"

        """;

    /// <summary>The store member of an EtcdBackup's spec, for its own folder.</summary>
    public string Spec(string folder) =>
        _s3 is null
            ? $"filesystem: {{directory: \"{_directory}/{folder}\"}}"
            : $"s3: {{bucket: {Bucket}, prefix: {folder}, endpoint: \"{_s3.Url}\", forcePathStyle: true, credentialsSecret: {{name: demo-s3}}}}";

    public async ValueTask DisposeAsync()
    {
        if (_s3 is not null)
        {
            await _s3.DisposeAsync();
        }
    }
}
