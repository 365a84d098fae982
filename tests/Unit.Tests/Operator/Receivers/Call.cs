using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Receivers;
using Daytwo.Operator.Secrets;

namespace Daytwo.Unit.Tests.Operator.Receivers;

/// <summary>
/// A call in a network of its own: names are looked up in <see cref="Names"/>, and the only socket that can be opened is the one to
/// <see cref="Server"/> on loopback, whichever address is asked for. Its time limit ends when the test says so.
/// </summary>
internal sealed class Call(string url) : TimeProvider, IApiTransport
{
    private Action? _endLimit;

    /// <summary>The answers to successive lookups of each name.</summary>
    public Dictionary<string, Queue<string>> Names { get; } = [];

    /// <summary>The port that connections lead to; null when all are refused.</summary>
    public int? Server { get; init; }

    public string? Proxy { get; init; }

    public string? Authority { get; init; }

    /// <summary>What the API answers for the Secret.</summary>
    public int SecretStatus { get; init; } = 200;

    /// <summary>What the caller asked to be connected to.</summary>
    public List<string> Connections { get; } = [];

    public Task<ReceiverFailure?> Post(string? json = null, CancellationToken? ct = null)
    {
        var network = new ReceiverNetwork(Resolve, Connect, Proxy is null ? null : new WebProxy(Proxy));
        return new ReceiverCaller(new NamedSecrets(new KubernetesClient(this), "daytwo-system"), network, this)
            .Post(new SecretReference { Name = "hook" }, json, ct ?? TestContext.Current.CancellationToken);
    }

    public void EndLimit() => _endLimit!();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        _endLimit = () => callback(state);
        return System.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        var data = new JsonObject { ["url"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(url)) };
        if (Authority is not null)
        {
            data["ca.crt"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(Authority));
        }

        var body = SecretStatus == 200
            ? $$"""{"metadata":{"name":"hook","namespace":"daytwo-system"},"data":{{data.ToJsonString()}}}"""
            : $$"""{"kind":"Status","status":"Failure","code":{{SecretStatus}},"message":"no"}""";
        return ValueTask.FromResult(new ApiResponse(SecretStatus, new MemoryStream(Encoding.UTF8.GetBytes(body))));
    }

    private Task<IPAddress[]> Resolve(string host, CancellationToken ct) =>
        Names.TryGetValue(host, out var answers)
            ? Task.FromResult(answers.Dequeue().Split(' ').Select(IPAddress.Parse).ToArray())
            : throw new SocketException((int)SocketError.HostNotFound, $"{host} is unknown");

    private async Task<Stream> Connect(IPAddress[] addresses, int port, CancellationToken ct)
    {
        Connections.AddRange(addresses.Select(address => new IPEndPoint(address, port).ToString()));
        return Server is { } server
            ? await ReceiverNetwork.OfProcess().Connect([IPAddress.Loopback], server, ct)
            : throw new SocketException((int)SocketError.ConnectionRefused, $"{url} refuses");
    }
}
