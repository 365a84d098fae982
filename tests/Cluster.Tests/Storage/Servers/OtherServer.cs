using System.Security.Cryptography.X509Certificates;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.Storage;
using Daytwo.Storage.S3;
using Daytwo.Waiting;

namespace Daytwo.Cluster.Tests.Storage.Servers;

/// <summary>One of the S3 servers that users run themselves, on loopback, for the tests of one class.</summary>
public abstract class OtherServer(string programName) : IBucketServer, IAsyncLifetime
{
    /// <summary>Garage takes only keys of this form.</summary>
    protected const string Key = "GK0123456789abcdef01234567", Secret = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    protected const string Region = "us-east-1";

    private const string Bucket = "storage";

    private readonly ScratchFolder _folder = new();
    private ChildProcess? _process;

    public string AccessKey => Key;

    public abstract bool HasLocks { get; }

    public abstract bool HasVersions { get; }

    public virtual bool ListsUploads => true;

    public virtual bool CreatesBuckets => false;

    protected static CancellationToken Ct => TestContext.Current.CancellationToken;

    protected static Poll Patience { get; } = new(TimeProvider.System, TimeSpan.FromMilliseconds(250), TimeSpan.FromMinutes(2));

    protected int Port { get; } = FreePort.Take();

    protected string Folder => _folder.Path;

    protected string Program => Programs.Require(programName).Path;

    /// <summary>Null for a server without TLS.</summary>
    protected string? AuthorityPem { get; set; }

    private Uri Url => new($"{(AuthorityPem is null ? "http" : "https")}://127.0.0.1:{Port}");

    public async ValueTask InitializeAsync()
    {
        if (Programs.Find(programName) is null)
        {
            return;
        }

        var (arguments, environment) = Command();
        _process = ChildProcess.Start(Program, arguments, Path.Combine(Folder, "server.log"), environment);
        await Prepare();
        await CreateBucket(Bucket, withLocks: false);
    }

    public S3Settings Settings(string prefix) => Settings(Bucket, prefix);

    public S3Settings Settings(string bucket, string prefix)
    {
        Programs.Require(programName);
        return new()
        {
            Address = BucketAddress.Of(bucket, prefix),
            Endpoint = Url,
            Region = Region,
            PathStyle = true,
            CertificateAuthorityPem = AuthorityPem,
            Credentials = S3Credentials.Static(Key, Secret),
            RequestTimeout = TimeSpan.FromSeconds(60),
            Retries = 1,
        };
    }

    public async Task CreateBucket(string name, bool withLocks)
    {
        using var client = Client();
        var request = new PutBucketRequest { BucketName = name, ObjectLockEnabledForBucket = withLocks ? true : null };
        await Patience.Retry(() => client.PutBucketAsync(request, Ct), _ => !_process!.HasExited, Ct);
    }

    /// <summary>The SDK's own client, to look at what the store did.</summary>
    public AmazonS3Client Client()
    {
        Programs.Require(programName);
        var settings = new AmazonS3Config
        {
            ServiceURL = Url.ToString(),
            AuthenticationRegion = Region,
            ForcePathStyle = true,
            MaxErrorRetry = 0,
            HttpClientFactory = AuthorityPem is null ? null : new TrustingClients(AuthorityPem),
        };
        return new AmazonS3Client(Key, Secret, settings);
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.Kill();
            await _process.DisposeAsync();
        }

        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Writes the server's files, and tells how to start it.</summary>
    protected abstract (string[] Arguments, Dictionary<string, string> Environment) Command();

    /// <summary>What a server that runs still needs before it takes a bucket.</summary>
    protected virtual Task Prepare() => Task.CompletedTask;

    protected string NewFolder(string name) => Directory.CreateDirectory(Path.Combine(Folder, name)).FullName;

    private sealed class TrustingClients(string authorityPem) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig)
        {
            var policy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
            };
            policy.CustomTrustStore.ImportFromPem(authorityPem);
            return new HttpClient(new SocketsHttpHandler { SslOptions = { CertificateChainPolicy = policy } });
        }
    }
}
