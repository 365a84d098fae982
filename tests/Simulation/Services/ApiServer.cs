using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Embedded;
using Daytwo.Kubernetes.Transport;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Networking;

namespace Daytwo.Simulation.Services;

/// <summary>
/// kube-apiserver: the embedded API, for as long as the etcd beside it has a quorum. It authenticates, and allows everything.
/// </summary>
internal sealed class ApiServer(Launch launch) : Daemon(launch)
{
    public const int Port = 6443;

    private bool _isShuttingDown;
    private EtcdCluster? _cluster;
    private EtcdServer? _member;

    /// <summary>An accident: its watches deliver nothing.</summary>
    public bool HasStaleWatches { get; set; }

    public bool Works => IsResponsive && Member is { HasQuorum: true } member && member.Cluster == _cluster;

    public bool IsReady => Works && !_isShuttingDown;

    /// <summary>Whether the Service kubernetes leads here. A machine that has just failed stays in it for a while.</summary>
    public bool IsEndpoint => IsStarted && !_isShuttingDown;

    public override bool Streams => !HasStaleWatches && Works;

    public ApiObjects Objects => _cluster!.Objects;

    protected override int[] Ports => [Port];

    /// <summary>It keeps its connection, so certificates count only when one of the two has restarted.</summary>
    private EtcdServer? Member
    {
        get
        {
            if (_member is not { Process.IsAlive: true })
            {
                var running = Computer.Systemd.Daemons.OfType<EtcdServer>();
                _member = running.FirstOrDefault(member => member.IsResponsive && member.Refusal(Pem("etcd-certfile"), Process) is null);
            }

            return _member;
        }
    }

    public override async Task Start()
    {
        // Agents report the dates of these files, and a real date would differ from run to run.
        Computer.Disk.Backdate(Flag("service-account-signing-key-file"));
        Computer.Disk.Backdate(Flag("encryption-provider-config"));
        await Process.Sleep(World.Chance.Next(2, 6));
        for (var tries = 0; Member is not { HasQuorum: true }; tries++)
        {
            if (tries == 20)
            {
                Exit("Error creating leases: error creating storage factory: context deadline exceeded");
            }

            await Process.Sleep(1);
        }

        _cluster = Member!.Cluster;
        await base.Start();
    }

    public override async Task Terminate()
    {
        _isShuttingDown = true;
        await Process.Sleep(IsStarted && Flag("shutdown-delay-duration") is not null ? 11 : 1);
        Exit("");
    }

    public override X509Certificate2Collection Certificates(int port) => Pem("tls-cert-file", "tls-private-key-file");

    public bool Accepts(X509Certificate2Collection login, object owner) =>
        Trust.Refusal(login, Pem("client-ca-file"), Process, owner) is null;

    public override async Task<HttpResponseMessage> Answer(Call call)
    {
        if (call.Path is "/readyz" or "/livez" or "/healthz")
        {
            return await Health(call);
        }

        if (Authenticate(call) is not { } caller)
        {
            return Refusal(401, "Unauthorized", "Unauthorized");
        }

        if (call.Path is "/version" or "/metrics")
        {
            return call.Path == "/version" ? Call.Reply(200, ServedVersion(), "application/json") : Call.Reply(200);
        }

        for (var waited = 0; !Works; waited++)
        {
            if (waited == 7)
            {
                return Refusal(500, "InternalError", "etcdserver: request timed out");
            }

            await Process.Sleep(1);
        }

        return call.Path.Split('/') switch
        {
            [.., var ns, "serviceaccounts", var account, "token"] =>
                Call.Reply(201, $$$"""{"status": {"token": "system:serviceaccount:{{{ns}}}:{{{account}}}"}}""", "application/json"),
            [.., "nodes", _, "proxy", _] => Call.Reply(200, "{}", "application/json"),
            [.., var ns, "pods", var pod, "eviction"] => Evict(call, caller, ns, pod),
            [.., var ns, "leases", var name] when TryRenew(call, ns, name) is { } renewed => renewed,
            _ => Handle(call, caller),
        };
    }

    private static HttpResponseMessage Refusal(int code, string reason, string message) => Call.Reply(
        code, $$"""{"kind": "Status", "code": {{code}}, "reason": "{{reason}}", "message": "{{message}}"}""", "application/json");

    /// <summary>The embedded API stores the requester that a test names. A real one stores the caller.</summary>
    private static byte[] WithRequester(byte[] body, Caller caller)
    {
        var request = JsonNode.Parse(body)!;
        request["spec"]!["username"] = caller.UserName;
        request["spec"]!["groups"] = new JsonArray([.. caller.Groups.Select(group => (JsonNode)group)]);
        return Encoding.UTF8.GetBytes(request.ToJsonString());
    }

    private async Task<HttpResponseMessage> Health(Call call)
    {
        if (!Works)
        {
            await Process.Sleep(2);
            return Call.Reply(500, "[-]etcd failed: reason withheld\n");
        }

        var asksForShutdown = call.Path == "/readyz" && !call.Address.Query.Contains("exclude=shutdown", StringComparison.Ordinal);
        return _isShuttingDown && asksForShutdown ? Call.Reply(500, "[-]shutdown failed: reason withheld\n") : Call.Reply(200, "ok");
    }

    private string ServedVersion()
    {
        var minor = Version.Split('.')[1];
        var emulated = Flag("emulated-version")?.Split('.')[^1] ?? minor;
        return $$"""
            {"major": "1", "minor": "{{minor}}", "gitVersion": "v{{Version}}", "emulationMajor": "1", "emulationMinor": "{{emulated}}"}
            """;
    }

    /// <summary>A simulated token is the name of its user.</summary>
    private Caller? Authenticate(Call call)
    {
        var agent = call.Request.Headers.UserAgent.ToString();
        if (call.Request.Headers.Authorization?.Parameter is { } token)
        {
            var ofNamespace = "system:serviceaccounts:" + token.Split(':').ElementAtOrDefault(2);
            return new Caller(token, ["system:serviceaccounts", ofNamespace, "system:authenticated"], agent);
        }

        if (call.Login.Count == 0 || !Accepts(call.Login, call.Client))
        {
            return null;
        }

        var names = call.Login[0].Subject.Split([", ", " + "], StringSplitOptions.None)
            .ToLookup(name => name.Split('=')[0], name => name.Split('=')[1]);
        return new Caller(names["CN"].Single(), [.. names["O"], "system:authenticated"], agent);
    }

    /// <summary>
    /// Most requests apply the spec of a Lease that exists. Tracking their fields and running admission would take a quarter of a run's
    /// time.
    /// </summary>
    private HttpResponseMessage? TryRenew(Call call, string ns, string name)
    {
        const string leases = "leases.coordination.k8s.io";
        if (call.Request.Method != HttpMethod.Patch || !call.Address.Query.Contains("force=true", StringComparison.Ordinal)
            || Objects.Find(leases, ns, name) is not { } lease || JsonNode.Parse(call.Body) is not { } applied)
        {
            return null;
        }

        if (applied.Text("metadata.resourceVersion") is { } known && known != lease.Value.Text("metadata.resourceVersion"))
        {
            return null;
        }

        Objects.Change(lease, changed => changed["spec"] = applied["spec"]!.DeepClone());
        return Call.Reply(200, Objects.Find(leases, ns, name)!.Value.ToJsonString(), "application/json");
    }

    private HttpResponseMessage Evict(Call call, Caller caller, string ns, string name)
    {
        if (Objects.Find("pods", ns, name) is not { } pod)
        {
            return Handle(call, caller);
        }

        if (Budgets.Forbidding(Objects, pod) is { } budget)
        {
            var refusal = $$$"""
                {"kind": "Status", "status": "Failure", "code": 429, "reason": "TooManyRequests",
                 "message": "Cannot evict pod as it would violate the pod's disruption budget.",
                 "details": {"causes": [{"reason": "DisruptionBudget", "message": "The budget {{{budget}}} needs more healthy pods"}]}}
                """;
            return Call.Reply(429, refusal, "application/json");
        }

        var isDryRun = Encoding.UTF8.GetString(call.Body)
            .Contains("dryRun", StringComparison.Ordinal) || call.Address.Query.Contains("dryRun");
        if (!isDryRun)
        {
            World.Journal.Detail(call.Client, $"evicts {name}");
            World.Safety.Evicting(call.Client, name);
            Objects.Delete(pod);
        }

        return Call.Reply(201, """{"kind": "Status", "status": "Success", "code": 201}""", "application/json");
    }

    private HttpResponseMessage Handle(Call call, Caller caller)
    {
        if (call.Request.Method == HttpMethod.Delete && call.Path.Split('/') is [.., "pods", var pod])
        {
            World.Safety.DeletingPod(call.Client, pod);
        }

        var request = new ApiRequest(call.Request.Method, call.Address.PathAndQuery)
        {
            Accept = call.Request.Headers.NonValidated.TryGetValues("Accept", out var accepted) ? accepted.ToString() : "*/*",
            ContentType = call.Request.Content?.Headers.ContentType?.ToString(),
            Body = call.Request.Method == HttpMethod.Post && call.Path.EndsWith("/certificatesigningrequests", StringComparison.Ordinal)
                ? WithRequester(call.Body, caller)
                : call.Body,
        };
        World.Writer = call.Client;
        var answer = Objects.Api.Handle(request, caller);
        World.Writer = null;
        HttpContent content = answer.Body.CanSeek ? new StreamContent(answer.Body) : new WatchContent(answer.Body);
        content.Headers.ContentType = MediaTypeHeaderValue.Parse(answer.ContentType ?? "application/json");
        var response = new HttpResponseMessage((HttpStatusCode)answer.StatusCode) { Content = content };
        response.Headers.TryAddWithoutValidation("Warning", answer.Warnings.Select(Embedded.Http.WarningHeader.Of));
        return response;
    }
}
