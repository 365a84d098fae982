using Daytwo.Storage;

namespace Daytwo.Cluster.Tests.Storage;

/// <summary>The S3 store against versitygw over TLS, and against sockets that are no server.</summary>
public sealed class S3StoreTests(S3Fixture fixture) : S3StoreContract(fixture), IClassFixture<S3Fixture>
{
    private readonly S3Fixture _s3 = fixture;

    [Fact]
    public async Task S3Store_lists_more_than_a_page()
    {
        await using var store = _s3.Open("pages");
        for (var i = 0; i < 1005; i++)
        {
            await File.WriteAllTextAsync(
                Path.Combine(Directory.CreateDirectory(Path.Combine(_s3.BucketDirectory, "pages")).FullName, $"k{i:d4}"), "x", Ct);
        }

        Assert.Equal(1005, (await store.List("", Ct).ToList()).Count);
    }

    [Fact]
    public async Task S3Store_without_the_authority_says_the_certificate_is_not_trusted() => await Refused(
        _s3.Settings("x") with { CertificateAuthorityPem = null }, StoreFailure.CertificateUntrusted, "Trust the CA that issued it");

    [Fact]
    public async Task S3Store_where_nobody_listens_is_unreachable()
    {
        using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        listener.Start();
        var port = ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
        listener.Stop();
        await Refused(
            _s3.Settings("x") with
            {
                Endpoint = new Uri($"https://127.0.0.1:{port}"),
            },
            StoreFailure.Unreachable,
            $"127.0.0.1:{port}"
        );
    }

    [Fact]
    public async Task S3Store_that_never_answers_times_out()
    {
        using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        listener.Start();
        var endpoint = new Uri($"http://127.0.0.1:{((System.Net.IPEndPoint)listener.LocalEndpoint).Port}");
        await Refused(
            _s3.Settings("x") with
            {
                Endpoint = endpoint,
                RequestTimeout = TimeSpan.FromMilliseconds(200),
                Retries = 0,
            },
            StoreFailure.Timeout,
            endpoint.Authority);
    }
}
