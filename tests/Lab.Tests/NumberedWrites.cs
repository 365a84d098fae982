using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Lab.Tests.Trials;

namespace Daytwo.Lab.Tests;

/// <summary>Creates one ConfigMap after the other, also while the API is down, and remembers those that were acknowledged.</summary>
internal sealed class NumberedWrites : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly HttpApiTransport _transport;
    private readonly KubernetesClient _client;
    private readonly List<string> _acknowledged = [];
    private readonly Task _writing;
    private int _sent;

    public NumberedWrites(string kubeconfig)
    {
        var request = new ConnectionRequest { KubeconfigPath = kubeconfig };
        _transport = new HttpApiTransport(ConnectionLoader.Load(request, Surroundings.OfProcess, TimeProvider.System), TimeProvider.System);
        _client = new KubernetesClient(_transport);
        _writing = Write();
    }

    public async Task AssertAllAreThere()
    {
        await _stop.CancelAsync();
        await _writing;
        var stored = (await _client.List(ConfigMap.Resource, new ListRequest(), CancellationToken.None)).Required().All;
        TrialScene.Say($"{_acknowledged.Count} of {_sent} writes were acknowledged");
        Assert.InRange(_acknowledged.Count, (_sent / 2) + 1, _sent);
        Assert.Empty(_acknowledged.Except(stored.Select(one => one.Metadata.Name)));
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _writing;
        _transport.Dispose();
        _stop.Dispose();
    }

    private async Task Write()
    {
        while (!_stop.IsCancellationRequested)
        {
            var name = $"write-{++_sent}";
            var body = new JsonObject { ["metadata"] = new JsonObject { ["name"] = name } };
            try
            {
                // An apiserver keeps a write for a minute if it has sent it to a member of etcd that has lost its power.
                using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(3));
                var json = KubernetesJson.Default.JsonObject;
                if ((await _client.Create(ConfigMap.Resource, "default", body, json, patience.Token)).Error is null)
                {
                    _acknowledged.Add(name);
                }
            }
            catch (Exception e) when (e is ApiUnreachableException or OperationCanceledException)
            {
                // The only apiserver restarts.
            }

            await Task.Delay(TestLab.Breath);
        }
    }
}
