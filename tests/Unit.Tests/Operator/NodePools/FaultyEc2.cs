using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>
/// Stands before an imitation of EC2 that starts an instance for every request: it keeps the promise about tokens as EC2 does, and fails as
/// EC2 does. It throttles, has no capacity, and loses requests and answers.
/// </summary>
internal sealed class FaultyEc2 : IAsyncDisposable
{
    private readonly WebApplication _server;
    private readonly HttpClient _upstream = new(new SocketsHttpHandler { UseProxy = false });
    private readonly Uri _target;
    private readonly Random _random;

    /// <summary>The answer to the first request with a token.</summary>
    private readonly ConcurrentDictionary<string, Lazy<Task<(int Status, string Text)>>> _launches = new(StringComparer.Ordinal);

    private int _faults;

    private FaultyEc2(Uri target, int seed, WebApplication server) => (_target, _random, _server) = (target, new Random(seed), server);

    public string Url => _server.Urls.First();

    /// <summary>How many requests failed.</summary>
    public int Faults => _faults;

    public static async Task<FaultyEc2> Start(string target, int seed, CancellationToken ct)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var proxy = new FaultyEc2(new Uri(target), seed, builder.Build());
        proxy._server.Run(proxy.Pass);
        await proxy._server.StartAsync(ct);
        return proxy;
    }

    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync();
        await _server.DisposeAsync();
        _upstream.Dispose();
    }

    private async Task Pass(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body);
        var body = await reader.ReadToEndAsync(context.RequestAborted);
        var form = QueryHelpers.ParseQuery(body);
        var luck = Luck();
        _ = luck < 0.08 ? Interlocked.Increment(ref _faults) : 0;
        if (luck < 0.02)
        {
            await Answer(context, (503, Refusal("RequestLimitExceeded")));
        }
        else if (luck < 0.04)
        {
            context.Abort();
        }
        else
        {
            var answer = form.TryGetValue("ClientToken", out var token)
                ? await _launches.GetOrAdd(token.ToString(), _ => new(() => Luck() < 0.05
                    ? Task.FromResult((500, Refusal("InsufficientInstanceCapacity")))
                    : Forward(context.Request, body))).Value
                : await Forward(context.Request, body);
            if (luck < 0.08)
            {
                // It has happened, and nobody hears of it.
                context.Abort();
            }
            else
            {
                await Answer(context, answer);
            }
        }
    }

    private double Luck()
    {
        lock (_random)
        {
            return _random.NextDouble();
        }
    }

    private async Task<(int Status, string Text)> Forward(HttpRequest from, string body)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, _target);
        request.Content = new StringContent(body);
        request.Content.Headers.Remove("Content-Type");
        foreach (var name in new[] { "Content-Type", "Authorization", "X-Amz-Date" })
        {
            if (!request.Headers.TryAddWithoutValidation(name, from.Headers[name].ToString()))
            {
                request.Content.Headers.TryAddWithoutValidation(name, from.Headers[name].ToString());
            }
        }

        using var answer = await _upstream.SendAsync(request);
        return ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }

    private static async Task Answer(HttpContext context, (int Status, string Text) answer)
    {
        (context.Response.StatusCode, context.Response.ContentType) = (answer.Status, "text/xml");
        await context.Response.WriteAsync(answer.Text);
    }

    private static string Refusal(string code) =>
        $"<Response><Errors><Error><Code>{code}</Code><Message>not now</Message></Error></Errors><RequestID>1</RequestID></Response>";
}
