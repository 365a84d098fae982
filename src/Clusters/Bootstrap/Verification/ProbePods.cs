using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Streams;
using Daytwo.Kubernetes.Transport;
using Daytwo.Streams;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Verification;

/// <summary>
/// Pods of <c>daytwo probe</c> on every node, and what they can do. They are asked by commands that run in them, so the API needs no way to
/// the network of pods.
/// </summary>
internal sealed class ProbePods(HttpApiTransport transport, string image, TimeProvider time)
{
    private const int MaxAnswerBytes = 1 << 20;
    private const string Namespace = "daytwo-verify";
    private const string Refusal = "refused by the smoke test";

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan WebhookLimit = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    private static readonly ResourceType Pods = new("", "v1", "pods", "Pod", true);
    private static readonly ResourceType Nodes = new("", "v1", "nodes", "Node", false);
    private static readonly ResourceType Services = new("", "v1", "services", "Service", true);
    private static readonly ResourceType Namespaces = new("", "v1", "namespaces", "Namespace", false);
    private static readonly ResourceType ConfigMaps = new("", "v1", "configmaps", "ConfigMap", true);
    private static readonly ResourceType DaemonSets = new("apps", "v1", "daemonsets", "DaemonSet", true);
    private static readonly ResourceType Webhooks = new(
        "admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations", "ValidatingWebhookConfiguration", false);

    private static readonly ResourceType[] Types =
    [
        Namespaces, DaemonSets, Services, Webhooks,
        new("", "v1", "secrets", "Secret", true), new("discovery.k8s.io", "v1", "endpointslices", "EndpointSlice", true),
    ];

    private static readonly ListRequest Here = new() { Namespace = Namespace };

    private readonly PodStreams _streams = new(transport);
    private List<ProbePod> _pods = [];
    private JsonNode _service = new JsonObject();
    private JsonNode _neighbours = new JsonObject();

    public KubernetesClient Client { get; } = new(transport);

    private ManifestWriter Writer => new(Client, Types, "daytwo-verify");

    private ProbePod First => _pods[0];

    /// <summary>Starts them, and waits until all are ready.</summary>
    public async Task<string> Start(CancellationToken ct)
    {
        await new Poll(time, PollInterval).Until(
            async () => (string?)(await Client.Get(DynamicObject.Resource(Namespaces), null, Namespace, ct)).OrNull()?.Json["status"]?["phase"] != "Terminating",
            ct);
        await Writer.Apply(ProbeManifests.Pods(Namespace, image), "the pods of the smoke test", ct);
        if (await new Poll(time, PollInterval, StartLimit).UntilHealthy(() => NotReady(ct), ct) is { } missing)
        {
            throw new BootstrapException($"{missing} after {StartLimit.TotalSeconds:0} s; 'kubectl -n {Namespace} describe pods' shows why");
        }

        var pods = (await Client.List(DynamicObject.Resource(Pods), Here, ct)).Required().RequireAll();
        _pods =
        [
            .. pods.Where(pod => pod.Metadata.Labels?.GetValueOrDefault("app") == ProbeManifests.Probe).Select(pod => new ProbePod(
                pod.Metadata.Name,
                (string)pod.Json["status"]!["podIP"]!,
                (string)pod.Json["spec"]!["nodeName"]!,
                (string)pod.Json["status"]!["hostIP"]!)),
        ];
        _service = await Service(ProbeManifests.Probe, ct);
        _neighbours = await Service(ProbeManifests.Neighbour, ct);
        return string.Join(", ", _pods.Select(pod => $"{pod.Node} {pod.Address}"));
    }

    public async Task<string> ReachEachOther(CancellationToken ct)
    {
        foreach (var from in _pods)
        {
            foreach (var to in _pods.Where(pod => pod != from).DefaultIfEmpty(from).Take(5))
            {
                Expect($"{to.Name} answers {from.Address}", await Fetch(from, $"http://{to.Address}:8080/", ct));
            }
        }

        return _pods.Count == 1 ? "there is only one node" : $"{_pods.Count} nodes, in both directions, with their own addresses";
    }

    public async Task<string> ReachService(CancellationToken ct)
    {
        var address = (string)_service["clusterIP"]!;
        foreach (var pod in _pods)
        {
            await Fetch(pod, $"http://{address}/", ct);
        }

        return $"{address} from every node";
    }

    /// <summary>The reply crosses only the pods' bridge, where the kernel applies NAT only with br_netfilter.</summary>
    public async Task<string> ReachNeighbours(CancellationToken ct)
    {
        var address = (string)_neighbours["clusterIP"]!;
        foreach (var pod in _pods)
        {
            try
            {
                await Fetch(pod, $"http://{address}/", ct);
            }
            catch (BootstrapException e)
            {
                throw new BootstrapException(
                    $"on {pod.Node}: {e.Message}. Where pods are on a bridge, the node needs the kernel module br_netfilter and "
                    + "net.bridge.bridge-nf-call-iptables = 1",
                    e);
            }
        }

        return $"{address} from every node";
    }

    /// <summary>Other machines know no way to pods, and would not answer them.</summary>
    public async Task<string> LeaveCluster(CancellationToken ct)
    {
        var port = (int)_neighbours["ports"]![0]!["nodePort"]!;
        foreach (var from in _pods)
        {
            if (_pods.FirstOrDefault(pod => pod != from) is { } to)
            {
                Expect($"answers {from.NodeAddress}", await Fetch(from, $"http://{to.NodeAddress}:{port}/", ct));
            }
        }

        return _pods.Count == 1 ? "there is only one node" : "as other nodes see them";
    }

    public async Task<string> ReachNodePort(CancellationToken ct)
    {
        var port = (int)_service["ports"]![0]!["nodePort"]!;
        var nodes = (await Client.List(DynamicObject.Resource(Nodes), new ListRequest(), ct)).Required().RequireAll();
        foreach (var node in nodes)
        {
            var address = node.Json["status"]!["addresses"]!.AsArray().First(address => (string?)address!["type"] == "InternalIP")!["address"];
            await Fetch(_pods.FirstOrDefault(pod => pod.Node != node.Metadata.Name) ?? First, $"http://{address}:{port}/", ct);
        }

        return $"port {port}";
    }

    public async Task<string> ResolveService(CancellationToken ct) =>
        await Resolve("probe." + Namespace, ct) is var answer && answer.EndsWith((string)_service["clusterIP"]!, StringComparison.Ordinal)
            ? answer
            : throw new BootstrapException($"{answer}, not {_service["clusterIP"]}");

    public async Task<string> Resolve(string name, CancellationToken ct) =>
        $"{name} is {(await Ask(First, "resolve?name=" + Uri.EscapeDataString(name), ct)).Trim()}";

    public async Task<string> ReadLog(CancellationToken ct)
    {
        var log = await Get(Pods.Path(Namespace, First.Name, "log"), ct);
        return log.Split('\n')[0] is { Length: > 0 } line ? line : throw new BootstrapException($"the log of pod {First.Name} is empty");
    }

    public async Task<string> Exec(CancellationToken ct) => (await _streams.Exec(Namespace, First.Name, ["/usr/bin/daytwo", "version"], ct)).Trim();

    public async Task<string> Forward(CancellationToken ct)
    {
        var answer = await _streams.Exchange(
            Namespace, First.Name, 8080, "GET / HTTP/1.1\r\nHost: probe\r\nConnection: close\r\n\r\n", ct);
        Expect(First.Name, answer);
        return "port 8080 of " + First.Name;
    }

    /// <summary>The pods serve a webhook that refuses every ConfigMap of their namespace with this name.</summary>
    public async Task<string> CallWebhook(CancellationToken ct)
    {
        var authority = await Ask(First, "authority", ct);
        await Writer.Apply(ProbeManifests.Webhook(Namespace, First.Address, authority), "the webhook of the smoke test", ct);
        // Apiservers learn of a new webhook a moment later.
        return await new Poll(time, PollInterval, WebhookLimit).UntilHealthy(NotRefused, ct) is { } fault
            ? throw new BootstrapException($"{fault}. Apiservers call webhooks by the addresses of their pods, to which each control plane machine needs routes")
            : "a write was " + Refusal;

        async Task<string?> NotRefused()
        {
            var refused = await Client.CreateDryRun(
                DynamicObject.Resource(ConfigMaps),
                Namespace,
                new JsonObject { ["apiVersion"] = "v1", ["kind"] = "ConfigMap", ["metadata"] = new JsonObject { ["name"] = "refused" } },
                KubernetesJson.Default.JsonObject,
                ct);
            var message = refused.Error?.Message ?? "the API did not call it";
            return message.Contains(Refusal, StringComparison.Ordinal) ? null : message;
        }
    }

    public async Task<string> StoreSecret(Func<string, CancellationToken, Task<string>> stored, CancellationToken ct)
    {
        await Writer.Apply(ProbeManifests.Secret(Namespace), "the Secret of the smoke test", ct);
        var value = await stored(Namespace + "/probe", ct);
        return value.StartsWith("k8s:enc:", StringComparison.Ordinal)
            ? $"the value begins with {value}"
            : throw new BootstrapException("etcd has the plain text: set --encryption-provider-config of kube-apiserver");
    }

    /// <summary>Deletes everything; the namespace takes some seconds more to go.</summary>
    public async Task Remove(CancellationToken ct)
    {
        await Client.Delete(Webhooks, null, "daytwo-verify", null, PropagationPolicy.Background, ct);
        await Client.Delete(Namespaces, null, Namespace, null, PropagationPolicy.Background, ct);
    }

    /// <returns>How many pods are ready; null when all are.</returns>
    private async Task<string?> NotReady(CancellationToken ct)
    {
        var sets = (await Client.List(DynamicObject.Resource(DaemonSets), Here, ct)).Required().RequireAll();
        var wanted = sets.Select(set => (int?)set.Json["status"]?["desiredNumberScheduled"] ?? 0).ToArray();
        var ready = sets.Select(set => (int?)set.Json["status"]?["numberReady"] ?? 0).ToArray();
        return !wanted.Contains(0) && ready.SequenceEqual(wanted) ? null : $"{ready.Sum()} of {wanted.Sum()} pods are ready";
    }

    private Task<string> Fetch(ProbePod from, string url, CancellationToken ct) => Ask(from, "fetch?url=" + Uri.EscapeDataString(url), ct);

    private async Task<string> Ask(ProbePod pod, string question, CancellationToken ct)
    {
        try
        {
            var answer = await _streams.Exec(Namespace, pod.Name, ["/usr/bin/daytwo", "probe", "ask", question], ct);
            return answer.Split('\n', 2) is ["200", var text] ? text : throw new BootstrapException(answer.Trim().Replace("\n", ": ", StringComparison.Ordinal));
        }
        catch (ApiUnreachableException e)
        {
            // A pod that has just started may refuse the first command.
            throw new BootstrapException(e.Message, e);
        }
    }

    private async Task<JsonNode> Service(string name, CancellationToken ct) =>
        (await Client.Get(DynamicObject.Resource(Services), Namespace, name, ct)).Required().Json["spec"]!;

    private async Task<string> Get(string path, CancellationToken ct)
    {
        await using var answer = await transport.Send(new ApiRequest(HttpMethod.Get, path) { Accept = "*/*" }, ct);
        var text = await new SizeLimit($"the answer to {path}", MaxAnswerBytes, "check the worker of that pod").ReadText(answer.Body, ct);
        return answer.StatusCode == 200 ? text : throw new BootstrapException($"{answer.StatusCode}: {text.Trim()}");
    }

    private static void Expect(string wanted, string answer)
    {
        if (!answer.Contains(wanted, StringComparison.Ordinal))
        {
            throw new BootstrapException($"the answer is '{answer.Trim()}' instead of '{wanted}'");
        }
    }

    private sealed record ProbePod(string Name, string Address, string Node, string NodeAddress);
}
