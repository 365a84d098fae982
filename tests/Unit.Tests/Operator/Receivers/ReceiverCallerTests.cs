using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Operator.Receivers;
using Daytwo.Tests.Support.Receiving;

namespace Daytwo.Unit.Tests.Operator.Receivers;

/// <summary>The word canary stands for what must not be shown.</summary>
public sealed class ReceiverCallerTests
{
    [Fact]
    public async Task Body_and_login_arrive_at_the_url_of_a_file_that_ends_with_a_line_break()
    {
        await using var receiver = new LoopbackReceiver();
        var call = new Call($"http://ann:p%40ss@127.0.0.1:{receiver.Port}/hooks/a?b=c\n") { Server = receiver.Port };

        Assert.Null(await call.Post("""{"text":"größer"}"""));

        var request = Assert.Single(receiver.Requests);
        Assert.Equal(("POST /hooks/a?b=c HTTP/1.1", """{"text":"größer"}"""), (request.Line, request.Body));
        Assert.Contains("Content-Type: application/json; charset=utf-8", request.Headers);
        Assert.Contains("Authorization: Basic " + Convert.ToBase64String("ann:p@ss"u8), request.Headers);
    }

    [Theory]
    [InlineData(200, "ok", null)]
    [InlineData(201, "Created", null)]
    [InlineData(204, "", null)]
    [InlineData(200, "OK (not found)", "ReceiverRejects")]
    [InlineData(200, "OK (rate limited)", "ReceiverUnavailable")]
    [InlineData(404, "canary", "ReceiverRejects")]
    [InlineData(429, "canary", "ReceiverUnavailable")]
    [InlineData(503, "canary", "ReceiverUnavailable")]
    public async Task Answer_is_judged_and_not_quoted(int status, string body, string? reason)
    {
        await using var receiver = new LoopbackReceiver { Answer = LoopbackReceiver.Http(status, body) };

        var failure = await new Call(receiver.Url + "/canary") { Server = receiver.Port }.Post();

        Assert.Equal(reason, failure?.Reason);
        Assert.DoesNotMatch($"canary|{status}|{receiver.Port}", failure?.Message ?? "");
    }

    [Fact]
    public async Task Answer_without_an_end_is_not_read_to_its_end()
    {
        await using var receiver = new LoopbackReceiver { Answer = "HTTP/1.1 200 OK\r\n\r\n" + new string('a', 1000) };

        Assert.Null(await new Call(receiver.Url) { Server = receiver.Port }.Post());
    }

    [Fact]
    public async Task Receiver_that_is_away_or_speaks_no_http_is_unreachable()
    {
        await using var receiver = new LoopbackReceiver { Answer = "canary canary canary\r\n\r\n" };

        Assert.Equal(ReceiverFailure.Unreachable, await new Call(receiver.Url) { Server = receiver.Port }.Post());
        Assert.Equal(ReceiverFailure.Unreachable, await new Call(receiver.Url).Post());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\nOK")]
    public async Task Receiver_that_hangs_is_left_at_the_limit(string? answer)
    {
        await using var receiver = new LoopbackReceiver { Answer = answer };
        var call = new Call(receiver.Url) { Server = receiver.Port };
        var posting = call.Post();
        await receiver.Called;

        call.EndLimit();

        Assert.Equal(ReceiverFailure.TimedOut, await posting);
    }

    [Fact]
    public async Task Cancelled_call_has_no_result_and_names_nothing()
    {
        await using var receiver = new LoopbackReceiver { Answer = null };
        using var stop = new CancellationTokenSource();
        var posting = new Call(receiver.Url) { Server = receiver.Port }.Post(null, stop.Token);
        await receiver.Called;

        await stop.CancelAsync();

        Assert.Null((await Assert.ThrowsAsync<OperationCanceledException>(() => posting)).InnerException);
    }

    [Fact]
    public async Task Private_authority_is_trusted_only_when_the_secret_has_it()
    {
        using var certificate = SelfSigned();
        await using var receiver = new LoopbackReceiver(certificate);

        Assert.Equal(ReceiverFailure.Untrusted, await new Call(receiver.Url) { Server = receiver.Port }.Post());
        Assert.Empty(receiver.Requests);
        Assert.Null(await new Call(receiver.Url) { Server = receiver.Port, Authority = certificate.ExportCertificatePem() }.Post());
    }

    [Theory]
    [InlineData("canary.example/a", null, 200, "UrlInvalid")]
    [InlineData("/canary", null, 200, "UrlInvalid")]
    [InlineData("file:///canary", null, 200, "UrlInvalid")]
    [InlineData("https://canary.example/a\nhttps://canary.example/b", null, 200, "UrlInvalid")]
    [InlineData("", null, 200, "SecretIncomplete")]
    [InlineData("https://canary.example", "https://canary.example", 200, "CertificateInvalid")]
    [InlineData("https://canary.example", null, 404, "SecretMissing")]
    [InlineData("https://canary.example", null, 403, "SecretForbidden")]
    [InlineData("https://canary.example", null, 500, "SecretUnreadable")]
    public async Task Secret_that_cannot_be_used_is_named_and_not_quoted(string url, string? authority, int status, string reason)
    {
        var failure = await new Call(url) { Authority = authority, SecretStatus = status }.Post();

        Assert.Equal(reason, failure?.Reason);
        Assert.Contains("hook", failure!.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("canary", failure.Message, StringComparison.Ordinal);
    }

    private static X509Certificate2 SelfSigned()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=receiver", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        return request.CreateSelfSigned(now.AddHours(-1), now.AddHours(1));
    }
}
