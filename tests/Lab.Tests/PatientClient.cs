using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Lab.Tests;

/// <summary>
/// Writes again and again on one connection through the balancer. Like a kubelet, it does nothing about an apiserver that keeps it waiting.
/// </summary>
internal sealed class PatientClient : IAsyncDisposable
{
    private static readonly Resource<DynamicObject> ConfigMaps =
        DynamicObject.Resource(new ResourceType("", "v1", "configmaps", "ConfigMap", Namespaced: true));

    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _connected = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HttpApiTransport _transport;
    private readonly Task _running;
    private long _succeeded;
    private TimeSpan _longest;

    public PatientClient(string kubeconfig, string name)
    {
        var connection = ConnectionLoader.Load(
            new ConnectionRequest { KubeconfigPath = kubeconfig }, Surroundings.OfProcess, TimeProvider.System);
        _transport = new HttpApiTransport(connection, TimeProvider.System);
        _running = Run(new KubernetesClient(_transport), name);
    }

    /// <summary>Ends with the first write that succeeds.</summary>
    public Task Connected => _connected.Task;

    /// <summary>The longest time without a successful write since then.</summary>
    public TimeSpan LongestGap => new[] { _longest, TimeProvider.System.GetElapsedTime(_succeeded) }.Max();

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        _transport.Dispose();
        _stop.Dispose();
    }

    private async Task Run(KubernetesClient client, string name)
    {
        using var timer = new PeriodicTimer(TestLab.Breath);
        while (await timer.WaitForNextTickAsync(_stop.Token))
        {
            if (await Write(client, name))
            {
                _longest = Connected.IsCompleted ? LongestGap : TimeSpan.Zero;
                _succeeded = TimeProvider.System.GetTimestamp();
                _connected.TrySetResult();
            }
        }
    }

    private async Task<bool> Write(KubernetesClient client, string name)
    {
        var content = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "ConfigMap",
            ["metadata"] = new JsonObject { ["name"] = name },
            ["data"] = new JsonObject { ["time"] = TimeProvider.System.GetTimestamp().ToString(CultureInfo.InvariantCulture) },
        };
        try
        {
            var written = await client.Apply(
                ConfigMaps, "default", name, content, KubernetesJson.Default.JsonObject, new ApplyRequest("client"), _stop.Token);
            return written.Error is null;
        }
        catch (ApiUnreachableException)
        {
            return false;
        }
    }
}
