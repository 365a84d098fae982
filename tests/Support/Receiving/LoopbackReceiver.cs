using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Daytwo.Tests.Support.Receiving;

/// <summary>An HTTP server on loopback that keeps its requests and answers with any bytes, or never.</summary>
internal sealed class LoopbackReceiver : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentQueue<ReceivedRequest> _requests = [];
    private readonly TaskCompletionSource _called = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly X509Certificate2? _certificate;
    private readonly Task _serving;

    /// <param name="certificate">Null for plain HTTP.</param>
    public LoopbackReceiver(X509Certificate2? certificate = null)
    {
        _certificate = certificate;
        _listener.Start();
        _serving = Accept();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public string Url => $"{(_certificate is null ? "http" : "https")}://127.0.0.1:{Port}";

    /// <summary>What it sends for each request; null leaves the caller waiting.</summary>
    public string? Answer { get; set; } = Http(200, "OK");

    /// <summary>Comes before <see cref="Answer"/>, unless it returns null.</summary>
    public Func<ReceivedRequest, string?> AnswerTo { get; init; } = _ => null;

    public IReadOnlyList<ReceivedRequest> Requests => [.. _requests];

    /// <summary>Ends with the first request.</summary>
    public Task Called => _called.Task;

    /// <param name="headers">Each with its line break.</param>
    public static string Http(int status, string body, string headers = "") =>
        $"HTTP/1.1 {status} Any\r\n{headers}Content-Length: {body.Length}\r\n\r\n{body}";

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving;
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task Accept()
    {
        var connections = new List<Task>();
        try
        {
            while (true)
            {
                connections.Add(Serve(await _listener.AcceptTcpClientAsync(_stop.Token)));
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }
    }

    private async Task Serve(TcpClient client)
    {
        using var connection = client;
        try
        {
            await using Stream stream = _certificate is null ? client.GetStream() : new SslStream(client.GetStream());
            if (stream is SslStream tls)
            {
                await tls.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificate = _certificate }, _stop.Token);
            }

            using var reader = new StreamReader(stream, Encoding.Latin1);
            if (await Read(reader) is not { } request)
            {
                return;
            }

            var answer = AnswerTo(request) ?? Answer;
            _requests.Enqueue(request);
            _called.TrySetResult();
            await stream.WriteAsync(Encoding.UTF8.GetBytes(answer ?? ""), _stop.Token);
            await reader.ReadToEndAsync(_stop.Token);
        }
        catch (Exception e) when (e is IOException or OperationCanceledException or AuthenticationException)
        {
            // The caller has left, or the test has ended.
        }
    }

    private async Task<ReceivedRequest?> Read(StreamReader reader)
    {
        const string length = "Content-Length: ";
        var head = new List<string>();
        while (await reader.ReadLineAsync(_stop.Token) is { Length: > 0 } line)
        {
            head.Add(line);
        }

        var size = head.Find(line => line.StartsWith(length, StringComparison.Ordinal))?[length.Length..] ?? "0";
        var body = new char[int.Parse(size, CultureInfo.InvariantCulture)];
        if (body.Length > 0)
        {
            await reader.ReadBlockAsync(body, _stop.Token);
        }

        return head.Count == 0 ? null : new ReceivedRequest(head[0], head[1..], Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(body)));
    }
}

/// <param name="Line">Such as <c>POST /path HTTP/1.1</c>.</param>
internal sealed record ReceivedRequest(string Line, IReadOnlyList<string> Headers, string Body);
