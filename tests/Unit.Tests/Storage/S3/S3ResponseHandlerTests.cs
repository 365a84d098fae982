using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Unit.Tests.Storage.S3;

public sealed class S3ResponseHandlerTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(200, "<ListBucketResult/>")]
    [InlineData(403, "<Error><Code>AccessDenied</Code></Error>")]
    [InlineData(404, "<Error><Code>NoSuchKey</Code></Error>")]
    [InlineData(412, "<Error><Code>PreconditionFailed</Code></Error>")]
    [InlineData(503, "<Error><Code>SlowDown</Code></Error>")]
    public async Task Body_has_arrived_before_the_SDK_reads_it(int status, string body)
    {
        using var client = Client(_ => Answer(status, new ArrivingLater(body)));
        using var answer = await client.SendAsync(Request(asksForRange: status != 200), HttpCompletionOption.ResponseHeadersRead, Ct);
        using var reader = new StreamReader(answer.Content.ReadAsStream(Ct));
        Assert.Equal(body, reader.ReadToEnd().ReplaceLineEndings("").Replace("  ", "", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("<Error><Code>NoSuchBucket</Code><Mess", "NoSuchBucket")]
    [InlineData("", "NotFound")]
    public async Task Error_whose_body_never_ends_is_known_by_what_arrived(string begun, string code)
    {
        using var client = Client(_ => Answer(404, new NeverEnding(begun)), TimeSpan.FromMilliseconds(50));
        using var answer = await client.SendAsync(Request(asksForRange: true), HttpCompletionOption.ResponseHeadersRead, Ct);
        Assert.Contains($"<Code>{code}</Code>", await answer.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Answer_that_is_too_large_is_refused_by_name()
    {
        var body = new MemoryStream(new byte[(64 << 20) + 1]);
        using var client = Client(_ => new HttpResponseMessage { Content = new StreamContent(body) });

        var refusal = await Assert.ThrowsAsync<Daytwo.Aws.AwsAccessException>(() => client.SendAsync(Request(asksForRange: false), Ct));

        Assert.Contains("is larger than the limit of 64 MiB", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Bytes_of_an_object_pass_as_they_come()
    {
        using var client = Client(_ => Answer(206, new ArrivingLater("bytes")));
        using var answer = await client.SendAsync(Request(asksForRange: true), HttpCompletionOption.ResponseHeadersRead, Ct);
        var body = await answer.Content.ReadAsStreamAsync(Ct);
        Assert.Throws<InvalidOperationException>(() => body.ReadByte());
        Assert.Equal("bytes", await new StreamReader(body).ReadToEndAsync(Ct));
    }

    [Fact]
    public async Task Length_that_a_HEAD_announces_takes_no_memory()
    {
        using var client = Client(_ =>
        {
            var answer = Answer(200, Stream.Null);
            answer.Content.Headers.ContentLength = long.MaxValue;
            return answer;
        });
        using var answer = await client.SendAsync(
            new HttpRequestMessage(HttpMethod.Head, "http://s3.test/a"),
            HttpCompletionOption.ResponseHeadersRead,
            Ct
        );
        Assert.Equal(long.MaxValue, answer.Content.Headers.ContentLength);
    }

    [Fact]
    public async Task Answer_whose_end_never_comes_ends_as_a_timeout()
    {
        using var client = Client(_ => Answer(200, new NeverEnding("")), TimeSpan.FromMilliseconds(50));
        var failure = await Assert.ThrowsAsync<IOException>(() =>
            client.SendAsync(Request(asksForRange: false), HttpCompletionOption.ResponseHeadersRead, Ct));
        Assert.Equal(
            StoreFailure.Timeout,
            S3Failures
                .Describe(
                    failure,
                    new S3Request("s3://bucket", new S3Settings { Address = BucketAddress.Of("bucket") }, null, S3Rights.ListBucket)
                )
                .Failure
        );
    }

    private static HttpClient Client(Func<HttpRequestMessage, HttpResponseMessage> network, TimeSpan? limit = null) =>
        new(new S3ResponseHandler(new S3Settings { Address = BucketAddress.Of("bucket"), AnswerTimeout = limit ?? TimeSpan.FromMinutes(1) })
        {
            InnerHandler = new Network(network),
        });

    private static HttpRequestMessage Request(bool asksForRange)
    {
        var request = new HttpRequestMessage(HttpMethod.Get, "http://s3.test/a");
        request.Headers.Range = asksForRange ? new RangeHeaderValue(0, null) : null;
        return request;
    }

    private static HttpResponseMessage Answer(int status, Stream body) => new((HttpStatusCode)status) { Content = new StreamContent(body) };

    private sealed class Network(Func<HttpRequestMessage, HttpResponseMessage> answer) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(answer(request));
    }

    /// <summary>Bytes of a connection that only the thread that reads could receive: whoever waits for them there waits for ever.</summary>
    private sealed class ArrivingLater(string text) : ReadOnlyStream
    {
        private readonly MemoryStream _bytes = new(Encoding.UTF8.GetBytes(text));

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            await Task.Yield();
            return await _bytes.ReadAsync(buffer, cancellationToken);
        }

        public override int Read(byte[] buffer, int offset, int count) => throw new InvalidOperationException("read synchronously");
    }

    private sealed class NeverEnding(string begun) : ReadOnlyStream
    {
        private readonly MemoryStream _bytes = new(Encoding.UTF8.GetBytes(begun));

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (_bytes.Position == _bytes.Length)
            {
                await Task.Delay(Timeout.Infinite, cancellationToken);
            }

            return await _bytes.ReadAsync(buffer, cancellationToken);
        }
    }
}
