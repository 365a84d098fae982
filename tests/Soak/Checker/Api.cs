using k8s;

namespace Daytwo.Soak.Checker;

/// <summary>Clients of the API, through the balancer or to one apiserver. They follow the kubeconfig when it gets a new login.</summary>
internal sealed class Api(Lab lab) : IDisposable
{
    private readonly Dictionary<(string Machine, DateTime Written), Kubernetes> _clients = [];

    public Kubernetes Balanced => At(Sequences.Machines.Balancer);

    public Kubernetes At(string machine)
    {
        lock (_clients)
        {
            var key = (machine, File.GetLastWriteTimeUtc(lab.Kubeconfig));
            if (!_clients.TryGetValue(key, out var client))
            {
                var configuration = KubernetesClientConfiguration.BuildConfigFromConfigFile(lab.Kubeconfig);
                configuration.Host = $"https://{Sequences.Machines.Address(machine)}:6443";
                // HTTP/1 drops a connection on which a request has timed out, so the next one is balanced anew.
                configuration.DisableHttp2 = true;
                _clients[key] = client = new Kubernetes(configuration);
            }

            return client;
        }
    }

    public void Dispose()
    {
        foreach (var client in _clients.Values)
        {
            client.Dispose();
        }
    }
}
