using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Lab.Tests.Trials;

/// <summary>Adds one annotation after the other to an object of every built-in kind, and remembers those that were acknowledged.</summary>
internal sealed class KindWriter : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(400);

    private readonly CancellationTokenSource _stop = new();
    private readonly HttpApiTransport _transport;
    private readonly KubernetesClient _client;
    private readonly List<Target> _targets = [];
    private readonly ConcurrentQueue<(Target Target, string Key)> _acknowledged = [];
    private Task _writing = Task.CompletedTask;

    public KindWriter(string kubeconfig)
    {
        var request = new ConnectionRequest { KubeconfigPath = kubeconfig };
        _transport = new HttpApiTransport(ConnectionLoader.Load(request, Surroundings.OfProcess, TimeProvider.System), TimeProvider.System);
        _client = new KubernetesClient(_transport);
    }

    public ConcurrentQueue<string> Failures { get; } = [];

    /// <param name="kubectl">Returns its output, and must succeed.</param>
    public async Task Start(Func<string[], Task<string>> kubectl)
    {
        var served = await kubectl(["api-resources", "--verbs=patch", "--no-headers"]);
        await kubectl(["apply", "-n", "kinds", "-f", TestData("kinds.yaml")]);
        if (served.Contains("MutatingAdmissionPolicy", StringComparison.Ordinal))
        {
            await kubectl(["apply", "-f", TestData("policies.yaml")]);
        }

        await CreateSigningRequest();
        await kubectl(["wait", "-n", "kinds", "--for=jsonpath={.status.replicas}=1", "--timeout=2m", "deployment/one"]);
        foreach (var line in served.Trim().Split('\n').Where(line => !line.Contains("daytwo.dev", StringComparison.Ordinal)))
        {
            var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            var api = ("/" + words[^3]).Split('/');
            var resource = DynamicObject.Resource(new ResourceType(api[^2], api[^1], words[0], words[^1], words[^2] == "true"));
            var all = (await _client.List(resource, new ListRequest(), CancellationToken.None)).Required().Readable;
            var chosen = all.Select(one => one.Metadata).MaxBy(one => (one.Name == "one", one.Namespace == "kinds"));
            Assert.True(chosen is not null, $"kinds.yaml needs a {words[^1]}");
            _targets.Add(new Target(resource, resource.Type.Namespaced ? chosen.Namespace : null, chosen.Name));
        }

        _writing = Write();
    }

    public async Task AssertAllIsReadable()
    {
        var written = _acknowledged.ToLookup(write => write.Target, write => write.Key);
        Assert.Equal(_targets.Count, written.Count);
        foreach (var keys in written)
        {
            var found = (await _client.Get(keys.Key.Resource, keys.Key.Namespace, keys.Key.Name, CancellationToken.None)).Required();
            Assert.True(keys.All(key => found.Metadata.Annotations?.ContainsKey(key) == true), $"{keys.Key.Resource.Type} has lost a write");
        }

        TrialScene.Say($"{written.Sum(keys => keys.Count())} writes to {written.Count} kinds are readable; {Failures.Count} have failed");
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _writing;
        _transport.Dispose();
        _stop.Dispose();
    }

    private static string TestData(string name) => Path.Combine(AppContext.BaseDirectory, "testdata", name);

    private async Task CreateSigningRequest()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var pem = new CertificateRequest("CN=nobody", key, HashAlgorithmName.SHA256).CreateSigningRequestPem();
        var type = new ResourceType("certificates.k8s.io", "v1", "certificatesigningrequests", "CertificateSigningRequest", false);
        var spec = new JsonObject
        {
            ["request"] = Convert.ToBase64String(Encoding.ASCII.GetBytes(pem)),
            ["signerName"] = "example.com/none",
            ["usages"] = new JsonArray("client auth"),
        };
        Assert.Null(await Apply(new Target(DynamicObject.Resource(type), null, "one"), "first", spec));
    }

    private async Task Write()
    {
        for (var number = 0; !_stop.IsCancellationRequested; number++)
        {
            var (target, key) = (_targets[number % _targets.Count], $"write-{number}");
            if (await Apply(target, key) is { } fault)
            {
                Failures.Enqueue($"{DateTime.UtcNow:T} {target.Resource.Type.Kind}: {fault}");
            }
            else
            {
                _acknowledged.Enqueue((target, key));
            }

            await Task.Delay(Pause);
        }
    }

    /// <summary>Each write has its own field manager, so that none takes the annotation of another away or brings it back.</summary>
    private async Task<string?> Apply(Target target, string key, JsonObject? spec = null)
    {
        var body = new JsonObject
        {
            ["apiVersion"] = target.Resource.Type.ApiVersion,
            ["kind"] = target.Resource.Type.Kind,
            ["metadata"] = new JsonObject { ["name"] = target.Name, ["annotations"] = new JsonObject { [key] = "" } },
        };
        if (spec is not null)
        {
            body["spec"] = spec;
        }

        try
        {
            var (json, request) = (KubernetesJson.Default.JsonObject, new ApplyRequest(key));
            var written = await _client.Apply(target.Resource, target.Namespace, target.Name, body, json, request, CancellationToken.None);
            return written.Error?.ToString();
        }
        catch (ApiUnreachableException e)
        {
            return e.Message;
        }
    }

    private sealed record Target(Resource<DynamicObject> Resource, string? Namespace, string Name);
}
