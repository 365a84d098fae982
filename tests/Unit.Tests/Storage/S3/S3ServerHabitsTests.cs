using System.Net;
using Daytwo.Storage;
using static Daytwo.Unit.Tests.Storage.S3.ScriptedS3;

namespace Daytwo.Unit.Tests.Storage.S3;

/// <summary>Servers that speak S3 in their own way: MinIO, Ceph, Google Cloud Storage, versitygw, and proxies before them.</summary>
public sealed class S3ServerHabitsTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("application/xml; charset=UTF-8", "<?xml version='1.0' encoding='UTF-8'?><Error><Code>NoSuchBucket</Code></Error>")]
    [InlineData(
        "text/plain",
        "\n  <?xml version='1.0'?><Error xmlns='http://s3.amazonaws.com/doc/2006-03-01/'><Code>NoSuchBucket</Code><Message/></Error>"
    )]
    [InlineData("application/xml", "<Error><Code>NoSuchBucket</Code><Message>cut o")]
    public async Task Error_is_understood_however_it_is_written(string type, string body)
    {
        await using var server = new ScriptedS3(_ => Answer.Xml(body, 404) with { Headers = [("Content-Type", type)] });
        await using var store = server.Open();
        Assert.Equal(StoreFailure.NoSuchBucket, (await Assert.ThrowsAsync<StoreException>(() => store.Get("a"))).Failure);
    }

    [Fact]
    public async Task Error_whose_body_is_cut_off_is_known_by_its_status()
    {
        await using var server = new ScriptedS3(_ => new Answer(404, [], Length: 300));
        await using var store = server.Open();
        Assert.Equal(StoreFailure.NotFound, (await Assert.ThrowsAsync<StoreException>(() => store.Get("a"))).Failure);
    }

    [Theory]
    [InlineData(409, 2)]
    [InlineData(500, 2)]
    [InlineData(502, 2)]
    [InlineData(503, 2)]
    [InlineData(403, 1)]
    public async Task Status_without_a_body_decides_whether_to_try_again(int status, int requests)
    {
        await using var server = new ScriptedS3(_ => new Answer(status, []));
        await using var store = server.Open(retries: 1);
        await Assert.ThrowsAsync<StoreException>(() => store.Put("a", "x"));
        Assert.Equal(requests, server.Requests.Count);
    }

    [Fact]
    public async Task Proxy_that_limits_requests_is_named()
    {
        await using var server = new ScriptedS3(_ =>
            Answer.Xml("<html><h1>413 Request Entity Too Large</h1></html>", 413) with
            {
                Headers = [("Content-Type", "text/html")],
            });
        await using var store = server.Open();
        Assert.Contains(
            "client_max_body_size",
            (await Assert.ThrowsAsync<StoreException>(() =>
            store.Put("a", "x"))).Message,
                StringComparison.Ordinal);
    }

    [Fact]
    public async Task Listing_goes_on_without_token_and_count_and_with_encoded_keys()
    {
        await using var server = new ScriptedS3(request => Answer.Xml(request.QueryString["start-after"] switch
        {
            null =>
                "<ListBucketResult><IsTruncated>true</IsTruncated><EncodingType>url</EncodingType><Contents><Key>a%2Bb%3Dc/x/1</Key><Size>1</Size></Contents></ListBucketResult>",
            "a+b=c/x/1" =>
                "<ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>a+b=c/x/2</Key><Size>1</Size></Contents></ListBucketResult>",
            var other => throw new InvalidOperationException(other),
        }));
        await using var store = server.Open(prefix: "a+b=c");
        Assert.Equal(["x/1", "x/2"], await store.Keys("x/"));
    }

    [Theory]
    [InlineData("<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>same</NextContinuationToken></ListBucketResult>")]
    [InlineData("<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>")]
    public async Task Listing_that_would_never_end_is_an_error(string page)
    {
        await using var server = new ScriptedS3(_ => Answer.Xml(page));
        await using var store = server.Open();
        Assert.Contains("next page", (await Assert.ThrowsAsync<StoreException>(() => store.Keys())).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(301)]
    [InlineData(307)]
    [InlineData(400)]
    public async Task Region_of_the_bucket_is_learnt_from_a_header(int status)
    {
        await using var server = new ScriptedS3(request =>
            request.Headers["Authorization"]!.Contains("/eu-central-1/", StringComparison.Ordinal)
                ? new Answer(200, [])
                : new Answer(status, []) { Headers = [("x-amz-bucket-region", "eu-central-1"), ("Location", "http://elsewhere.test/")] }
        );
        await using var store = server.Open(region: "us-east-1");
        Assert.NotNull(await store.Find(ObjectKey.Of("a"), Ct));
        Assert.NotNull(await store.Find(ObjectKey.Of("b"), Ct));
        Assert.Equal(3, server.Requests.Count);
    }

    [Fact]
    public async Task Redirect_to_another_server_is_an_error_that_names_it()
    {
        await using var server = new ScriptedS3(_ => new Answer(307, []) { Headers = [("Location", "http://elsewhere.test/bucket/p/a")] });
        await using var store = server.Open();
        var failure = await Assert.ThrowsAsync<StoreException>(() => store.Put("a", "x"));
        Assert.Equal(StoreFailure.Misconfigured, failure.Failure);
        Assert.Contains("the bucket is at elsewhere.test", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Object_is_read_from_a_server_that_knows_no_ranges()
    {
        await using var server = new ScriptedS3(_ => new Answer(200, "0123456789"u8.ToArray()) { Headers = [("ETag", "unquoted")] });
        await using var store = server.Open();
        Assert.Equal("345", await store.Get("a", new ByteRange(3, 3)));
    }

    [Fact]
    public async Task Object_is_read_although_its_length_is_not_announced()
    {
        await using var server = new ScriptedS3(_ => new Answer(200, "0123456789"u8.ToArray()) { IsChunked = true });
        await using var store = server.Open();
        Assert.Equal("0123456789", await store.Get("a"));
    }

    [Fact]
    public async Task Empty_object_has_no_range()
    {
        await using var server = new ScriptedS3(_ => Answer.Error((int)HttpStatusCode.RequestedRangeNotSatisfiable, "InvalidRange"));
        await using var store = server.Open();
        Assert.Equal("", await store.Get("a"));
    }

    [Fact]
    public async Task Lock_that_only_the_bucket_shows_ends_when_its_default_does()
    {
        await using var server = new ScriptedS3(request => request.HttpMethod switch
        {
            "HEAD" => new Answer(200, []) { Headers = [("Last-Modified", "Sat, 21 Nov 2026 03:15:00 GMT")] },
            "GET" => Answer.Xml(
                "<ObjectLockConfiguration><Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>30</Days></DefaultRetention></Rule></ObjectLockConfiguration>"),
            _ => Answer.Xml(
                "<Error><Code>AccessDenied</Code><Message>Access Denied because object protected by object lock.</Message></Error>",
                403),
        });
        await using var store = server.Open();
        var failure = await Assert.ThrowsAsync<StoreException>(async () => await store.Delete(ObjectKey.Of("a"), Ct));
        Assert.Equal(
            (StoreFailure.Locked, new DateTimeOffset(2026, 12, 21, 3, 15, 0, TimeSpan.Zero)), (failure.Failure, failure.LockedUntil));
    }

    [Fact]
    public async Task Object_from_before_the_bucket_kept_versions_is_deleted_for_good()
    {
        await using var server = new ScriptedS3(request => request.HttpMethod switch
        {
            "HEAD" => new Answer(200, []) { Headers = [("x-amz-version-id", "null")] },
            "GET" => Answer.Xml(
                "<ListVersionsResult><DeleteMarker><Key>p/a</Key><VersionId>m</VersionId></DeleteMarker><Version><Key>p/a</Key><VersionId>null</VersionId></Version></ListVersionsResult>"),
            _ => new Answer(204, []),
        });
        await using var store = server.Open();
        await store.Delete(ObjectKey.Of("a"), Ct);
        Assert.Equal(
            ["DELETE /bucket/p/a?versionId=null", "DELETE /bucket/p/a?versionId=m"],
            server.Requests.Where(r => r.StartsWith("DELETE", StringComparison.Ordinal)));
    }
}
