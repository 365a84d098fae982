using Daytwo.Storage;
using Daytwo.Storage.S3;
using static Daytwo.Unit.Tests.Storage.S3.ScriptedS3;

namespace Daytwo.Unit.Tests.Storage.S3;

public sealed class S3StoreTests
{
    private const int PartSize = 5 * 1024 * 1024;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(403, "AccessDenied", StoreFailure.Denied, "s3:PutObject")]
    [InlineData(400, "ExpiredToken", StoreFailure.CredentialsExpired, "Renew")]
    [InlineData(403, "InvalidAccessKeyId", StoreFailure.CredentialsInvalid, "access key")]
    [InlineData(403, "SignatureDoesNotMatch", StoreFailure.CredentialsInvalid, "secret key")]
    [InlineData(403, "RequestTimeTooSkewed", StoreFailure.ClockSkewed, "clock")]
    [InlineData(404, "NoSuchBucket", StoreFailure.NoSuchBucket, "bucket")]
    [InlineData(503, "SlowDown", StoreFailure.Throttled, "later")]
    [InlineData(507, "XMinioStorageFull", StoreFailure.Full, "Free space")]
    [InlineData(400, "QuotaExceeded", StoreFailure.Full, "quota")]
    [InlineData(500, "InternalError", StoreFailure.Unavailable, "server")]
    [InlineData(409, "ExistingObjectIsDirectory", StoreFailure.Unavailable, "disk is full")]
    [InlineData(403, "ObjectLocked", StoreFailure.Locked, "lock")]
    [InlineData(409, "ConditionalRequestConflict", StoreFailure.Unavailable, "server")]
    [InlineData(200, "InternalError", StoreFailure.Unavailable, "server")]
    [InlineData(200, "AccessDenied", StoreFailure.Denied, "s3:PutObject")]
    [InlineData(400, "InvalidRequest", StoreFailure.Misconfigured, "settings")]
    [InlineData(400, "BadDigest", StoreFailure.Corrupt, "network")]
    [InlineData(418, "Teapot", StoreFailure.Unexpected, "Teapot")]
    public async Task S3Store_that_is_refused_says_why_and_what_to_do(int status, string code, StoreFailure expected, string remedy)
    {
        await using var server = new ScriptedS3(_ => Answer.Error(status, code));
        await using var store = server.Open();
        var failure = await Assert.ThrowsAsync<StoreException>(() => store.Put("a", "x"));
        Assert.True(expected == failure.Failure, failure.ToString());
        Assert.Contains(remedy, failure.Message, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("p/a in s3://bucket/p at http://127.0.0.1", failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("SK", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task S3Store_tries_again_when_the_server_stumbles()
    {
        var failures = 2;
        await using var server = new ScriptedS3(_ => failures-- > 0 ? Answer.Error(503, "ServiceUnavailable") : Answer.Xml(""));
        await using var store = server.Open(retries: 3);
        await store.Put("a", "x");
        Assert.Equal(3, server.Requests.Count);
    }

    [Theory]
    [InlineData(409, "ConditionalRequestConflict")]
    [InlineData(409, "OperationAborted")]
    [InlineData(503, "SlowDown")]
    [InlineData(200, "InternalError")]
    [InlineData(200, "SlowDown")]
    public async Task S3Store_tries_again_what_a_later_request_may_get(int status, string code)
    {
        var failures = 1;
        await using var server = new ScriptedS3(request => request.HttpMethod switch
        {
            "HEAD" => new Answer(404, []),
            _ => failures-- > 0 ? Answer.Error(status, code) : Answer.Xml(""),
        });
        await using var store = server.Open(retries: 1);
        await store.Put("a", "x", new PutOptions { OnlyIfAbsent = true });
        Assert.Equal(["HEAD", "PUT", "PUT"], server.Requests.Select(r => r.Split(' ')[0]));
    }

    [Fact]
    public async Task S3Store_understands_a_response_after_white_space()
    {
        await using var server = new ScriptedS3(_ =>
            Answer.Xml(" \n <?xml version='1.0'?><ListBucketResult><Contents><Key>p/a</Key></Contents></ListBucketResult>"));
        await using var store = server.Open();
        Assert.Equal(["a"], await store.Keys());
    }

    [Fact]
    public async Task S3Store_does_not_take_an_error_for_an_empty_bucket()
    {
        await using var server = new ScriptedS3(_ => Answer.Error(200, "InternalError"));
        await using var store = server.Open();
        Assert.Equal(StoreFailure.Unavailable, (await Assert.ThrowsAsync<StoreException>(() => store.Keys())).Failure);
    }

    [Theory]
    [InlineData("InvalidRequest", 1, "k7iFrf4NoInN9jSQT9WfcQ==")]
    [InlineData("MissingContentMD5", PartSize + 1, "XzY+DlipXwbL6bvGYsXftg==")]
    public async Task S3Store_sends_digests_once_the_server_asks_for_them(string code, int size, string digest)
    {
        var digests = new List<string?>();
        await using var server = new ScriptedS3(request =>
        {
            if (request.HttpMethod != "PUT")
            {
                return Answer.Xml("<InitiateMultipartUploadResult><UploadId>U1</UploadId></InitiateMultipartUploadResult>");
            }

            digests.Add(request.Headers["Content-MD5"]);
            return digests[^1] is null ? Answer.Error(400, code) : new Answer(200, []) { Headers = [("ETag", "\"e\"")] };
        });
        await using var store = server.Open();
        await using var writer = await store.Create(ObjectKey.Of("a"), PutOptions.Default, Ct);
        await writer.Write(new byte[size], Ct);
        await writer.Complete(Ct);
        Assert.Null(digests[0]);
        Assert.Equal(size == 1 ? 2 : 3, digests.Count);
        Assert.Equal(digest, digests[1]);
        Assert.DoesNotContain(null, digests[1..]);
    }

    [Fact]
    public async Task S3Store_says_how_to_restore_what_is_archived()
    {
        await using var server = new ScriptedS3(_ =>
            Answer.Xml(
                "<Error><Code>InvalidObjectState</Code><Message>not valid</Message><StorageClass>GLACIER</StorageClass></Error>", 403));
        await using var store = server.Open();
        var failure = await Assert.ThrowsAsync<StoreException>(async () => await store.OpenRead(ObjectKey.Of("a"), null, Ct));
        Assert.Equal((StoreFailure.Archived, "GLACIER"), (failure.Failure, failure.Archive?.Name));
        Assert.Contains(
            $"aws s3api restore-object --bucket bucket --key p/a --restore-request Days=7 --endpoint-url {server.Url}",
            failure.Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("GLACIER", null, null, "GLACIER")]
    [InlineData("DEEP_ARCHIVE", null, "ongoing-request=\"true\"", "DEEP_ARCHIVE")]
    [InlineData("GLACIER", null, "ongoing-request=\"false\", expiry-date=\"Fri, 21 Dec 2999 00:00:00 GMT\"", null)]
    [InlineData("GLACIER_IR", null, null, null)]
    [InlineData("INTELLIGENT_TIERING", null, null, null)]
    [InlineData("INTELLIGENT_TIERING", "DEEP_ARCHIVE_ACCESS", null, "DEEP_ARCHIVE_ACCESS")]
    public async Task S3Store_knows_what_must_be_restored_before_it_can_be_read(
        string storageClass, string? archive, string? restore, string? expected)
    {
        (string, string?)[] headers =
        [
            ("x-amz-storage-class", storageClass),
            ("x-amz-archive-status", archive),
            ("x-amz-restore", restore),
        ];
        await using var server = new ScriptedS3(_ => new Answer(200, [])
        {
            Headers = [.. headers.Where(h => h.Item2 is not null).Select(h => (h.Item1, h.Item2!))],
        });
        await using var store = server.Open();
        Assert.Equal(expected, (await store.Find(ObjectKey.Of("a"), Ct))!.Archive?.Name);
    }

    [Theory]
    [InlineData("GRA", "GRA")]
    [InlineData("EU-WEST-1", "eu-west-1")]
    public async Task S3Store_signs_for_the_region_as_the_server_writes_it(string region, string signed)
    {
        string? authorization = null;
        await using var server = new ScriptedS3(request =>
        {
            authorization = request.Headers["Authorization"];
            return Answer.Xml("");
        });
        await using var store = server.Open(region: region);
        await store.Put("a", "x");
        Assert.Contains($"/{signed}/s3/aws4_request", authorization, StringComparison.Ordinal);
    }

    [Fact]
    public async Task S3Store_learns_the_region_from_the_server_that_refuses_another()
    {
        await using var server = new ScriptedS3(request =>
            request.Headers["Authorization"]!.Contains("/GRA/", StringComparison.Ordinal)
                ? Answer.Xml("")
                : Answer.Xml(
                    "<Error><Code>AuthorizationHeaderMalformed</Code><Message>the region is wrong; expecting 'GRA'</Message><Region>GRA</Region></Error>",
                    400));
        await using var store = server.Open(region: "us-east-1");
        await store.Put("a", "x");
        await store.Put("b", "x");
        Assert.Equal(3, server.Requests.Count);
    }

    [Fact]
    public async Task S3Store_reaches_a_server_below_a_path()
    {
        await using var server = new ScriptedS3(_ => Answer.Xml(""));
        await using var store = server.Open(url: server.Url + "/storage/v1/s3/");
        await store.Put("a", "x");
        Assert.Equal("PUT /storage/v1/s3/bucket/p/a", Assert.Single(server.Requests));
        Assert.EndsWith("/storage/v1/s3", store.Address, StringComparison.Ordinal);
    }

    [Fact]
    public async Task S3Store_reads_the_time_of_its_server_without_writing()
    {
        await using var server = new ScriptedS3(_ => new Answer(404, []) { Headers = [("Date", "Sat, 21 Nov 2026 03:15:00 GMT")] });
        await using var store = server.Open();
        Assert.Equal(new DateTimeOffset(2026, 11, 21, 3, 15, 0, TimeSpan.Zero), await store.ReadClock(Ct));
        Assert.StartsWith("HEAD", Assert.Single(server.Requests), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("GET", "s3:ListBucketVersions")]
    [InlineData("DELETE", "s3:DeleteObjectVersion")]
    public async Task S3Store_names_the_permission_that_a_bucket_with_versions_needs(string refused, string permission)
    {
        await using var server = new ScriptedS3(request =>
            request.HttpMethod == refused ? Answer.Error(403, "AccessDenied")
            : request.HttpMethod == "HEAD" ? new Answer(200, []) { Headers = [("x-amz-version-id", "v1")] }
            : Answer.Xml("<ListVersionsResult><Version><Key>p/a</Key><VersionId>v1</VersionId></Version></ListVersionsResult>"));
        await using var store = server.Open();
        var failure = await Assert.ThrowsAsync<StoreException>(async () => await store.Delete(ObjectKey.Of("a"), Ct));
        Assert.Equal(StoreFailure.Denied, failure.Failure);
        Assert.Contains($"The user of the access key AK was refused. Allow this identity {permission}.", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("x-amz-object-lock-retain-until-date", "2999-01-31T00:00:00Z", "locked until 2999-01-31")]
    [InlineData("x-amz-object-lock-legal-hold", "ON", "legal hold")]
    public async Task S3Store_does_not_try_to_delete_what_is_locked(string header, string value, string until)
    {
        await using var server = new ScriptedS3(request => request.HttpMethod == "HEAD"
            ? new Answer(200, []) { Headers = [(header, value)] }
            : Answer.Error(403, "AccessDenied"));
        await using var store = server.Open();
        var failure = await Assert.ThrowsAsync<StoreException>(async () => await store.Delete(ObjectKey.Of("a"), Ct));
        Assert.Equal(StoreFailure.Locked, failure.Failure);
        Assert.NotNull(failure.LockedUntil);
        Assert.Contains(until, failure.Message, StringComparison.Ordinal);
        Assert.Equal(["HEAD", "GET"], server.Requests.Select(r => r.Split(' ')[0]));
    }

    [Theory]
    [InlineData(1, "", 5)]
    [InlineData(PartSize + 1, "", 5)]
    [InlineData(PartSize + 1, "partNumber=2", 8)]
    public async Task S3Store_survives_a_minute_of_trouble_when_a_persistent_upload_starts_and_more_later(
        int size, string troubled, int failures)
    {
        await using var server = new ScriptedS3(request =>
            request.HttpMethod == "PUT" && request.RawUrl!.Contains(troubled, StringComparison.Ordinal) && failures-- > 0
                ? Answer.Error(503, "ServiceUnavailable")
                : Answer.Xml("<InitiateMultipartUploadResult><UploadId>U1</UploadId></InitiateMultipartUploadResult>") with
                {
                    Headers = [("ETag", "\"e\"")],
                });
        await using var store = server.Open(time: new HurriedClock());
        await using var writer = await store.Create(ObjectKey.Of("a"), new PutOptions { Persistent = true }, Ct);
        await writer.Write(new byte[size], Ct);
        Assert.Equal(size, (await writer.Complete(Ct)).Size);
    }

    [Fact]
    public async Task S3Store_does_not_try_again_what_cannot_succeed()
    {
        await using var server = new ScriptedS3(_ => Answer.Error(403, "AccessDenied"));
        await using var store = server.Open(retries: 3);
        await Assert.ThrowsAsync<StoreException>(() => store.Put("a", "x"));
        Assert.Single(server.Requests);
    }

    [Fact]
    public async Task S3Store_whose_download_breaks_goes_on_where_it_was()
    {
        var bytes = Enumerable.Range(0, 100_000).Select(i => (byte)(i * 7)).ToArray();
        var breaks = 2;
        await using var server = new ScriptedS3(request =>
        {
            var from = request.Headers["Range"] is { } range
                ? int.Parse(range["bytes=".Length..].Split('-')[0], System.Globalization.CultureInfo.InvariantCulture)
                : 0;
            var whole = bytes.AsSpan(from);
            Assert.True(from == 0 || request.Headers["If-Match"] == "\"v1\"");
            var sent = breaks-- > 0 ? whole[..20_000].ToArray() : whole.ToArray();
            return new Answer(from == 0 ? 200 : 206, sent, whole.Length) { Headers = [("ETag", "\"v1\"")] };
        });
        await using var store = server.Open(retries: 3);
        await using var stream = await store.OpenRead(ObjectKey.Of("a"), null, Ct);
        var read = new MemoryStream();
        await stream.CopyToAsync(read, Ct);
        Assert.Equal(bytes, read.ToArray());
        Assert.Equal(3, server.Requests.Count);
    }

    [Fact]
    public async Task S3Store_at_an_https_endpoint_of_a_plain_server_is_reported_as_such()
    {
        await using var server = new ScriptedS3(_ => new Answer(200, []));
        await using var store = server.Open(url: server.Url.Replace("http:", "https:", StringComparison.Ordinal));
        var failure = await Assert.ThrowsAsync<StoreException>(async () => await store.Find(ObjectKey.Of("a"), Ct));
        Assert.Equal(StoreFailure.Misconfigured, failure.Failure);
        Assert.Contains("http or https", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task S3Store_whose_download_always_breaks_gives_up()
    {
        await using var server = new ScriptedS3(_ => new Answer(206, new byte[10], 1000) { Headers = [("ETag", "\"v1\"")] });
        await using var store = server.Open(retries: 2);
        await using var stream = await store.OpenRead(ObjectKey.Of("a"), null, Ct);
        var failure = await Assert.ThrowsAsync<StoreException>(() => stream.CopyToAsync(Stream.Null, Ct));
        Assert.Equal(StoreFailure.Unreachable, failure.Failure);
    }

    [Theory]
    [InlineData("PUT")]
    [InlineData("complete")]
    public async Task S3Store_whose_upload_fails_aborts_it(string when)
    {
        await using var server = new ScriptedS3(request => request switch
        {
            { HttpMethod: "POST" } when request.RawUrl!.Contains("uploads", StringComparison.Ordinal) => Answer.Xml(
                "<InitiateMultipartUploadResult><Bucket>bucket</Bucket><Key>p/a</Key><UploadId>U1</UploadId></InitiateMultipartUploadResult>"),
            { HttpMethod: "PUT" } => when == "PUT"
                ? Answer.Error(507, "XMinioStorageFull")
                : new Answer(200, []) { Headers = [("ETag", "\"e\"")] },
            { HttpMethod: "DELETE" } => new Answer(204, []),
            _ => Answer.Error(507, "XMinioStorageFull"),
        });
        await using var store = server.Open();
        var failure = await Assert.ThrowsAsync<StoreException>(async () =>
        {
            await using var writer = await store.Create(ObjectKey.Of("a"), PutOptions.Default, Ct);
            await writer.Write(new byte[(3 * PartSize) + 1], Ct);
            await writer.Complete(Ct);
        });
        Assert.Equal(StoreFailure.Full, failure.Failure);
        Assert.Contains("DELETE", server.Requests.Last(), StringComparison.Ordinal);
        Assert.Contains("uploadId=U1", server.Requests.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task S3Store_lets_the_part_on_its_way_arrive_before_it_aborts()
    {
        var received = new List<string>();
        await using var server = new ScriptedS3(request =>
        {
            received.Add(request.HttpMethod);
            return request.HttpMethod == "POST"
                ? Answer.Xml("<InitiateMultipartUploadResult><UploadId>U1</UploadId></InitiateMultipartUploadResult>")
                : new Answer(200, []) { Headers = [("ETag", "\"e\"")] };
        });
        await using var store = server.Open(time: new FakeTimeProvider());
        var writer = await store.Create(ObjectKey.Of("a"), PutOptions.Default, Ct);
        await writer.Write(new byte[PartSize + 1], Ct);

        await writer.DisposeAsync();

        Assert.Equal(["POST", "PUT", "DELETE"], received);
    }

    [Fact]
    public async Task S3Store_whose_writer_is_given_up_while_the_upload_begins_aborts_it_too()
    {
        using var givenUp = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        using var answered = new ManualResetEventSlim();
        await using var server = new ScriptedS3(request =>
        {
            if (request.HttpMethod != "POST")
            {
                return new Answer(204, []);
            }

            givenUp.Cancel();
            answered.Wait(Ct);
            return Answer.Xml("<InitiateMultipartUploadResult><UploadId>U1</UploadId></InitiateMultipartUploadResult>");
        });
        await using var store = server.Open();
        var writer = await store.Create(ObjectKey.Of("a"), PutOptions.Default, Ct);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () => await writer.Write(new byte[PartSize + 1], givenUp.Token));
        var disposing = writer.DisposeAsync();
        answered.Set();
        await disposing;
        Assert.Equal(2, server.Requests.Count);
        Assert.StartsWith("DELETE /bucket/p/a?uploadId=U1", server.Requests.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task S3Store_whose_answer_to_completion_was_lost_finds_the_object_complete()
    {
        await using var server = new ScriptedS3(request => request.HttpMethod switch
        {
            "POST" when request.RawUrl!.Contains("uploads", StringComparison.Ordinal) => Answer.Xml(
                "<InitiateMultipartUploadResult><UploadId>U1</UploadId></InitiateMultipartUploadResult>"),
            "PUT" => new Answer(200, []) { Headers = [("ETag", "\"e\"")] },
            "HEAD" => new Answer(200, []) { Headers = [("ETag", "\"e\"")], Length = PartSize + 1 },
            _ => Answer.Error(404, "NoSuchUpload"),
        });
        await using var store = server.Open();
        await using var writer = await store.Create(ObjectKey.Of("a"), PutOptions.Default, Ct);
        await writer.Write(new byte[PartSize + 1], Ct);
        Assert.Equal(PartSize + 1, (await writer.Complete(Ct)).Size);
    }

    [Fact]
    public async Task S3Store_on_a_server_without_conditional_writes_looks_first()
    {
        await using var server = new ScriptedS3(request => request switch
        {
            { HttpMethod: "PUT" } when request.Headers["If-None-Match"] is not null => Answer.Error(501, "NotImplemented"),
            { HttpMethod: "HEAD" } => new Answer(404, []),
            _ => Answer.Xml(""),
        });
        await using var store = server.Open();
        await store.Put("a", "x", new PutOptions { OnlyIfAbsent = true });
        Assert.Equal(["HEAD", "PUT", "PUT"], server.Requests.Select(r => r.Split(' ')[0]));
    }

    [Theory]
    [InlineData(403, "AccessDenied", null)]
    [InlineData(503, "SlowDown", null)]
    [InlineData(404, "ObjectLockConfigurationNotFoundError", false)]
    [InlineData(501, "NotImplemented", false)]
    public async Task S3Store_does_not_take_a_refusal_to_tell_for_a_bucket_without_locks(int status, string code, bool? expected)
    {
        await using var server = new ScriptedS3(_ => Answer.Error(status, code));
        await using var store = server.Open();
        Assert.Equal(expected, await store.HasLocks(Ct));
    }

    [Fact]
    public void S3Store_that_reaches_no_host_of_the_bucket_advises_path_style()
    {
        var settings = new S3Settings { Address = BucketAddress.Of("bucket", ""), Endpoint = new Uri("http://s3.example:9000") };
        var unresolved = new HttpRequestException("no such host", new System.Net.Sockets.SocketException());

        var failures = new[] { settings, settings with { PathStyle = true } }
            .Select(one => S3Failures.Describe(unresolved, new S3Request("s3://bucket", one, null, "")).Message).ToArray();

        Assert.Contains("bucket.s3.example; most servers other than AWS need path style", failures[0], StringComparison.Ordinal);
        Assert.DoesNotContain("path style", failures[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task S3Store_asks_for_the_servers_encryption_as_set()
    {
        var asked = new List<(string?, string?)>();
        await using var server = new ScriptedS3(request =>
        {
            asked.Add((request.Headers["x-amz-server-side-encryption"], request.Headers["x-amz-server-side-encryption-aws-kms-key-id"]));
            return Answer.Xml("");
        });
        foreach (var encryption in new[] { S3Encryption.BucketDefault, S3Encryption.ServerKey, S3Encryption.Kms("alias/k") })
        {
            await using var store = ObjectStores.Open(
                new S3Settings
                {
                    Address = BucketAddress.Of("bucket", ""),
                    Endpoint = new Uri(server.Url),
                    PathStyle = true,
                    Credentials = S3Credentials.Static("AK", "SK"),
                    Encryption = encryption,
                },
                TimeProvider.System);
            await store.Put("a", "x");
        }

        Assert.Equal([(null, null), ("AES256", null), ("aws:kms", "alias/k")], asked);
    }

    [Fact]
    public async Task S3Store_sends_its_session_token()
    {
        string? token = null;
        await using var server = new ScriptedS3(request =>
        {
            token = request.Headers["x-amz-security-token"];
            return Answer.Xml("");
        });
        await using var store = server.Open();
        await store.Put("a", "x");
        Assert.Equal("token", token);
    }

    [Fact]
    public void S3Settings_print_no_secret() =>
        Assert.DoesNotContain(
            "very-secret",
            new S3Settings
            {
                Address = BucketAddress.Of("bucket", ""),
                Credentials = S3Credentials.Static("AK", "very-secret", "very-secret"),
            }.ToString(),
            StringComparison.Ordinal);

    [Fact]
    public void S3Store_with_an_unreadable_authority_says_so()
    {
        var settings = new S3Settings { Address = BucketAddress.Of("bucket", ""), CertificateAuthorityPem = "no pem" };
        Assert.Equal(
            StoreFailure.Misconfigured, Assert.Throws<StoreException>(() =>
            ObjectStores.Open(settings, TimeProvider.System)).Failure);
    }
}
