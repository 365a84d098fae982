using System.Net;
using System.Net.Sockets;
using System.Text;
using Daytwo.Cloud;
using Daytwo.Cloud.Notices;

namespace Daytwo.Unit.Tests.Cloud.Notices;

public sealed class OwnNoticesTests
{
    [Fact]
    public async Task Instance_hears_that_it_is_taken_back()
    {
        using var service = new HttpListener();
        var port = Random.Shared.Next(20_000, 30_000);
        service.Prefixes.Add($"http://127.0.0.1:{port}/");
        service.Start();
        using var notices = new OwnNotices(new Uri($"http://127.0.0.1:{port}"), new HurriedClock());
        var told = notices.Interruption(TestContext.Current.CancellationToken);

        // It wants a token first, as EC2 does, and has nothing to say for a while.
        Assert.Equal("GET", await Answer(service, told, 401, ""));
        Assert.Equal("PUT", await Answer(service, told, 200, "token"));
        Assert.Equal("GET token", await Answer(service, told, 404, ""));
        Assert.Equal("GET token", await Answer(service, told, 200, """{"action": "terminate", "time": "2026-05-01T12:02:00Z"}"""));

        Assert.Equal(new DateTimeOffset(2026, 5, 1, 12, 2, 0, TimeSpan.Zero), await told);
    }

    [Fact]
    public async Task Answer_that_is_too_large_is_refused_by_name()
    {
        using var service = new TcpListener(IPAddress.Loopback, 0);
        service.Start();
        using var notices = new OwnNotices(new Uri($"http://{service.LocalEndpoint}"), TimeProvider.System);

        var told = notices.Interruption(TestContext.Current.CancellationToken);
        using var client = await service.AcceptSocketAsync();
        await client.ReceiveAsync(new byte[4096]);
        await client.SendAsync("HTTP/1.1 200 OK\r\nContent-Length: 1048577\r\n\r\n"u8.ToArray());

        var refusal = await Assert.ThrowsAsync<CloudException>(() => told);
        Assert.Contains("is larger than the limit of 1 MiB: ", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_service_is_an_error()
    {
        using var notices = new OwnNotices(new Uri("http://127.0.0.1:1"), TimeProvider.System);

        await Assert.ThrowsAsync<CloudException>(() => notices.Interruption(TestContext.Current.CancellationToken));
    }

    /// <returns>The method, and the token that came with it.</returns>
    private static async Task<string> Answer(HttpListener service, Task told, int status, string text)
    {
        var asked = service.GetContextAsync();
        if (await Task.WhenAny(asked, told) == told)
        {
            // Whoever has given up never asks again.
            await told;
        }

        var context = await asked;
        context.Response.StatusCode = status;
        var body = Encoding.UTF8.GetBytes(text);
        // Without a length, an empty body ends with two last chunks, and the client may take the second for the next answer.
        context.Response.ContentLength64 = body.Length;
        await context.Response.OutputStream.WriteAsync(body);
        context.Response.Close();
        return $"{context.Request.HttpMethod} {context.Request.Headers["X-aws-ec2-metadata-token"]}".TrimEnd();
    }
}
