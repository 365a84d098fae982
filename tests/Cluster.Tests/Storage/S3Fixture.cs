using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Pki;
using Daytwo.LocalCluster.Servers;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Cluster.Tests.Storage;

/// <summary>An S3 server over TLS with one bucket, for the tests of one class.</summary>
public sealed class S3Fixture : IBucketServer, IAsyncLifetime
{
    public const string Bucket = "storage";

    private ScratchFolder? _folder;
    private LocalAuthority? _authority;
    private S3Server? _server;

    /// <summary>The server; a test that asks for it where there is none is skipped.</summary>
    internal S3Server Server
    {
        get
        {
            Programs.RequireS3();
            return _server!;
        }
    }

    /// <summary>The folder of the bucket on disk.</summary>
    public string BucketDirectory => Path.Combine(Server.Directory, Bucket);

    public string AccessKey => Server.AccessKey;

    private string AuthorityPem => File.ReadAllText(_authority!.CertificateFile);

    public async ValueTask InitializeAsync()
    {
        if (Programs.Find("versitygw") is not { } program)
        {
            return;
        }

        _folder = new ScratchFolder();
        _authority = new LocalAuthority(_folder.Path, "s3-ca", TimeProvider.System);
        _server = await S3Server.Start(program, _folder.Path, TimeProvider.System, TestContext.Current.CancellationToken, _authority);
        await _server.CreateBucket(Bucket, TestContext.Current.CancellationToken);
    }

    public S3Settings Settings(string prefix) => new()
    {
        Address = BucketAddress.Of(Bucket, prefix),
        Endpoint = new Uri(Server.Url),
        PathStyle = true,
        CertificateAuthorityPem = AuthorityPem,
        Credentials = S3Credentials.Static(Server.AccessKey, Server.Secret),
        RequestTimeout = TimeSpan.FromSeconds(30),
        Retries = 1,
    };

    public IObjectStore Open(string prefix) => ObjectStores.Open(Settings(prefix), TimeProvider.System);

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }

        _authority?.Dispose();
        _folder?.Dispose();
    }
}
