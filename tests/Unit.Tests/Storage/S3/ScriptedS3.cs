using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Unit.Tests.Storage.S3;

/// <summary>A server on loopback that answers each request as a test says.</summary>
internal sealed class ScriptedS3 : IAsyncDisposable
{
    private readonly HttpListener _listener = new();
    private readonly CancellationTokenSource _closing = new();
    private readonly Func<HttpListenerRequest, Answer> _script;
    private readonly Task _serving;

    public ScriptedS3(Func<HttpListenerRequest, Answer> script)
    {
        _script = script;
        // HttpListener cannot pick a port. A bound socket that does not listen keeps one for it.
        using var reservation = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        reservation.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Url = $"http://127.0.0.1:{((IPEndPoint)reservation.LocalEndPoint!).Port}";
        _listener.Prefixes.Add(Url + "/");
        _listener.Start();
        _serving = Serve();
    }

    public string Url { get; }

    /// <summary>Method and path with query of every request, in order.</summary>
    public ConcurrentQueue<string> Requests { get; } = [];

    public IObjectStore Open(
        int retries = 0,
        TimeSpan? timeout = null,
        string? url = null,
        string? region = null,
        string prefix = "p",
        TimeProvider? time = null) =>
        ObjectStores.Open(
            new S3Settings
            {
                Address = BucketAddress.Of("bucket", prefix),
                Endpoint = new Uri(url ?? Url),
                PathStyle = true,
                Region = region,
                Credentials = S3Credentials.Static("AK", "SK", "token"),
                Retries = retries,
                RequestTimeout = timeout ?? TimeSpan.FromSeconds(30),
            },
            time ?? TimeProvider.System);

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        _listener.Close();
        await _serving;
        _closing.Dispose();
    }

    private async Task Serve()
    {
        while (true)
        {
            HttpListenerContext context;
            try
            {
                // A wait that begins while the listener closes never ends by itself.
                context = await _listener.GetContextAsync().WaitAsync(_closing.Token);
            }
            catch (Exception) when (_closing.IsCancellationRequested)
            {
                return;
            }

            Requests.Enqueue($"{context.Request.HttpMethod} {WithoutOperationName(context.Request.RawUrl!)}");
            await context.Request.InputStream.CopyToAsync(Stream.Null);
            await Reply(context.Response, _script(context.Request));
        }
    }

    private static async Task Reply(HttpListenerResponse response, Answer answer)
    {
        response.StatusCode = answer.Status;
        foreach (var (name, value) in answer.Headers)
        {
            response.AddHeader(name, value);
        }

        if (answer.IsChunked)
        {
            response.SendChunked = true;
        }
        else
        {
            response.ContentLength64 = answer.Length ?? answer.Body.Length;
        }

        try
        {
            await response.OutputStream.WriteAsync(answer.Body);
            if (answer.Length > answer.Body.Length)
            {
                response.Abort();
                return;
            }

            response.Close();
        }
        catch (Exception e) when (e is HttpListenerException or ObjectDisposedException or IOException)
        {
            // The client went away, as some tests want it to.
        }
    }

    /// <summary>The SDK names the operation in <c>x-id</c>, which servers ignore.</summary>
    private static string WithoutOperationName(string url) => Regex.Replace(url, @"x-id=\w+&?", "").TrimEnd('?', '&');

    /// <param name="Length">Announced; more than there is means that the connection breaks.</param>
    internal sealed record Answer(int Status, byte[] Body, long? Length = null)
    {
        public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

        /// <summary>Sends the body without announcing its length.</summary>
        public bool IsChunked { get; init; }

        public static Answer Xml(string text, int status = 200) =>
            new(status, Encoding.UTF8.GetBytes(text)) { Headers = [("Content-Type", "application/xml")] };

        public static Answer Error(int status, string code) =>
            Xml($"<Error><Code>{code}</Code><Message>said the server</Message></Error>", status);
    }
}
