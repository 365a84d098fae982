using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Unit.Tests.Webhooks.Support;

/// <summary>An API whose watches deliver what the test says, and when it says so.</summary>
internal sealed class WatchedApi : IApiTransport
{
    private int _version;

    public ConcurrentQueue<Watch> Watches { get; } = new();

    /// <summary>Answers what is no watch.</summary>
    public Func<CancellationToken, Task<(int Status, string Json)>> Get { get; set; } = _ => throw new ApiUnreachableException("no answer");

    public async ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        if (!request.Streaming)
        {
            var answer = await Get(ct);
            return await new CannedApi(_ => answer).Send(request, ct);
        }

        var watch = new Watch(request.Path, ct);
        Watches.Enqueue(watch);
        return new ApiResponse(200, watch) { ContentType = "application/json" };
    }

    /// <summary>Delivers the first objects of the newest watch whose path has that part.</summary>
    public async Task List(string part, params string[] objects)
    {
        foreach (var json in objects)
        {
            await Deliver(part, "ADDED", json);
        }

        await Deliver(part, "BOOKMARK", """{"metadata":{"annotations":{"k8s.io/initial-events-end":"true"}}}""");
    }

    /// <summary>Returns when the informer has dealt with the event.</summary>
    public Task Deliver(string part, string type, string json)
    {
        var value = JsonNode.Parse(json)!;
        value["metadata"]!["resourceVersion"] = (++_version).ToString(CultureInfo.InvariantCulture);
        var line = new JsonObject { ["type"] = type, ["object"] = value }.ToJsonString() + "\n";
        return Eventually.Within(Watches.Last(watch => watch.Path.Contains(part, StringComparison.Ordinal)).Deliver(line));
    }

    internal sealed class Watch(string path, CancellationToken end) : MemoryStream
    {
        private readonly Channel<(string, TaskCompletionSource)> _lines = Channel.CreateUnbounded<(string, TaskCompletionSource)>();
        private TaskCompletionSource? _done;

        public string Path => path;

        public bool IsOpen => !end.IsCancellationRequested;

        public Task Deliver(string line)
        {
            var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _lines.Writer.TryWrite((line, done));
            return done.Task;
        }

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            // Who asks for more is done with the line before.
            _done?.SetResult();
            (var line, _done) = await _lines.Reader.ReadAsync(cancellationToken);
            return Encoding.UTF8.GetBytes(line, buffer.Span);
        }
    }
}
