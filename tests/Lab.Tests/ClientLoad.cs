using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Lab.Tests;

/// <summary>
/// A client that reads 50 times a second through the balancer, writes now and then, and watches. Like client-go, it repeats a request
/// when an apiserver asks for that.
/// </summary>
internal sealed class ClientLoad : IAsyncDisposable
{
    public const int RequestsPerWrite = 25;

    /// <summary>
    /// Enough that no two writes of one object overlap. Those would conflict inside the apiserver, which repeats the loser until its
    /// timeout of 34 s, so a busy etcd alone would make them fail.
    /// </summary>
    private const int WrittenObjects = 100;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    private readonly CancellationTokenSource _stop = new();
    private readonly HttpApiTransport _transport;
    private readonly KubernetesClient _client;
    private readonly Task _running;
    private readonly Task _watching;
    private readonly ConcurrentQueue<string> _failedReads = [];
    private readonly ConcurrentQueue<string> _failedWrites = [];
    private int _requests;

    public ClientLoad(string kubeconfig)
    {
        var connection = ConnectionLoader.Load(
            new ConnectionRequest { KubeconfigPath = kubeconfig }, Surroundings.OfProcess, TimeProvider.System);
        _transport = new HttpApiTransport(connection, TimeProvider.System);
        _client = new KubernetesClient(_transport);
        _running = Run();
        _watching = Watch();
    }

    /// <summary>The longest time from the end of a watch to the first change that the next one saw.</summary>
    public TimeSpan LongestWatchGap { get; private set; }

    public async Task<LoadResult> End()
    {
        await _stop.CancelAsync();
        await _running;
        await _watching;
        return new LoadResult(_requests, [.. _failedReads], [.. _failedWrites]);
    }

    public async ValueTask DisposeAsync()
    {
        await End();
        _transport.Dispose();
        _stop.Dispose();
    }

    private async Task Run()
    {
        using var timer = new PeriodicTimer(Pause);
        var pending = new List<Task>();
        while (!_stop.IsCancellationRequested)
        {
            await timer.WaitForNextTickAsync(CancellationToken.None);
            pending.Add(Send(_requests++));
            pending.RemoveAll(request => request.IsCompletedSuccessfully);
        }

        await Task.WhenAll(pending);
    }

    private async Task Watch()
    {
        try
        {
            for (var ended = TimeProvider.System.GetTimestamp(); true; ended = TimeProvider.System.GetTimestamp())
            {
                var first = true;
                // An apiserver ends them before it stops, and another one goes on: at first with everything that there is.
                await foreach (var _ in _client.Watch(Namespace.Resource, new WatchRequest(), _stop.Token))
                {
                    var gap = first ? TimeProvider.System.GetElapsedTime(ended) : TimeSpan.Zero;
                    LongestWatchGap = gap > LongestWatchGap ? gap : LongestWatchGap;
                    first = false;
                }
            }
        }
        catch (OperationCanceledException)
        {
            // As it should.
        }
        catch (ApiUnreachableException e)
        {
            Note(-1, "the watch broke: " + e.Message);
        }
    }

    private async Task Send(int number)
    {
        try
        {
            var error = IsWrite(number)
                ? await Write(number)
                : (await _client.Get(Namespace.Resource, null, "default", CancellationToken.None)).Error;
            Note(number, error?.ToString());
        }
        catch (ApiUnreachableException e)
        {
            Note(number, e.Message);
        }
    }

    private async Task<ApiError?> Write(int number)
    {
        var name = $"load-{number / RequestsPerWrite % WrittenObjects}";
        var written = await _client.Apply(
            DynamicObject.Resource(new ResourceType("", "v1", "configmaps", "ConfigMap", Namespaced: true)),
            "default",
            name,
            new JsonObject
            {
                ["apiVersion"] = "v1",
                ["kind"] = "ConfigMap",
                ["metadata"] = new JsonObject { ["name"] = name },
                ["data"] = new JsonObject { ["number"] = number.ToString(CultureInfo.InvariantCulture) },
            },
            KubernetesJson.Default.JsonObject,
            new ApplyRequest("load") { Force = true },
            CancellationToken.None);
        return written.Error;
    }

    private static bool IsWrite(int number) => number % RequestsPerWrite == 0;

    private void Note(int number, string? fault)
    {
        if (fault is not null)
        {
            (IsWrite(number) ? _failedWrites : _failedReads).Enqueue($"{TimeProvider.System.GetUtcNow():HH:mm:ss.f}: {fault}");
        }
    }
}

/// <summary>What a <see cref="ClientLoad"/> saw. Each failure has its time, to look it up in the journals of the machines.</summary>
internal sealed record LoadResult(int Requests, string[] FailedReads, string[] FailedWrites)
{
    public void AssertNothingFailed() => AssertFailures(mostWrites: 0);

    /// <summary>For restarts of etcd: a tenth of the writes may fail while it changes its leader.</summary>
    public void AssertOnlyFewWritesFailed() => AssertFailures(mostWrites: Requests / ClientLoad.RequestsPerWrite / 10);

    private void AssertFailures(int mostWrites) => Assert.True(
        FailedReads.Length == 0 && FailedWrites.Length <= mostWrites,
        string.Join('\n', [$"of {Requests} requests these reads failed:", .. FailedReads, "and these writes:", .. FailedWrites]));
}
