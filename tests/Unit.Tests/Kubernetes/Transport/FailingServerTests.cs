using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;
using Daytwo.Unit.Tests.Kubernetes.Support;

namespace Daytwo.Unit.Tests.Kubernetes.Transport;

/// <summary>An apiserver that takes connections and does not work.</summary>
public sealed class FailingServerTests
{
    private const string Frozen = "";
    private const string Unready = "HTTP/1.1 500 Internal Server Error\r\nContent-Length: 0\r\n\r\n";
    private const string Refused = "HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n";
    private const string TimedOut = "HTTP/1.1 504 Gateway Timeout\r\nContent-Length: 0\r\n\r\n";
    private const string SilentWatch = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

    private static readonly ApiRequest Watch = new(HttpMethod.Get, "/api?watch=true") { Streaming = true };
    private static readonly ApiRequest Write = new(HttpMethod.Post, "/api");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Unready)]
    [InlineData(Frozen)]
    public async Task Watch_and_write_on_a_failing_server_end_and_later_requests_go_to_one_that_works(string health)
    {
        var hasWrite = false;
        await using var failing = new LoopbackServer(request =>
        {
            hasWrite |= request.StartsWith("POST", StringComparison.Ordinal);
            return IsCheck(request) ? (hasWrite ? health : LoopbackServer.Ok("ok")) : Hang(request);
        });
        await using var working = new LoopbackServer(_ => LoopbackServer.Ok("{}"));
        using var transport = Checking(failing, working);
        await using var watch = await transport.Send(Watch, Ct);

        await Assert.ThrowsAsync<ApiUnreachableException>(async () => await transport.Send(Write, Ct));
        await Assert.ThrowsAsync<ApiUnreachableException>(async () => await watch.Body.ReadExactlyAsync(new byte[1], Ct));

        await using var repeated = await transport.Send(Write, Ct);
        Assert.Equal(200, repeated.StatusCode);
    }

    [Theory]
    [InlineData(Unready, Unready)]
    [InlineData(Refused, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")]
    public async Task Watch_stays_while_no_server_is_known_to_be_better(string own, string others)
    {
        var (checks, checkedOften) = (0, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        await using var first = new LoopbackServer(request =>
        {
            if (Interlocked.Increment(ref checks) == 12)
            {
                checkedOften.SetResult();
            }

            return IsCheck(request) ? own : Hang(request);
        });
        await using var second = new LoopbackServer(_ => others);
        using var transport = Checking(first, second);
        await using var watch = await transport.Send(Watch, Ct);
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var read = watch.Body.ReadAsync(new byte[1], reading.Token).AsTask();

        Assert.Same(checkedOften.Task, await Task.WhenAny(read, checkedOften.Task));

        await reading.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => read);
    }

    [Fact]
    public async Task Request_after_a_504_takes_a_new_connection()
    {
        await using var balancer = new LoopbackServer(_ => TimedOut);
        using var transport = new HttpApiTransport(new ClusterConnection { Servers = [balancer.Address] }, TimeProvider.System);

        await (await transport.Send(Write, Ct)).DisposeAsync();
        await (await transport.Send(Write, Ct)).DisposeAsync();

        Assert.Equal(2, balancer.Connections);
    }

    private static bool IsCheck(string request) => request.StartsWith("GET /readyz?exclude=shutdown ", StringComparison.Ordinal);

    private static string Hang(string request) => request.Contains("watch=true", StringComparison.Ordinal) ? SilentWatch : Frozen;

    private static HttpApiTransport Checking(params LoopbackServer[] servers) => new(
        new ClusterConnection { Servers = [.. servers.Select(server => server.Address)] },
        TimeProvider.System,
        new HttpTransportOptions { HealthInterval = TimeSpan.FromMilliseconds(10), RequestTimeout = TimeSpan.FromMinutes(5) });
}
