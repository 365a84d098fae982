using System.Globalization;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Packages;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Probing;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.State;

/// <summary>The <see cref="ServiceDuties"/> that show in the API. All requests go where they went before the change.</summary>
/// <param name="flags">Of the program, before the change.</param>
internal sealed class ApiDuties(Machine machine, IReadOnlyDictionary<string, string> flags)
{
    private const string Token = "api/v1/namespaces/kube-system/serviceaccounts/default/token";
    private const int MaxAnswerBytes = 32 << 20;

    /// <summary>Less than the time that a restarted kubelet is given, so the Lease of the old process does not count.</summary>
    private static readonly TimeSpan MaxLeaseAge = TimeSpan.FromSeconds(14);

    private static readonly TimeSpan PodLimit = TimeSpan.FromSeconds(30);

    private ProgramLogin? _kubelet;

    /// <summary>Each kind of client logs in. The certificates exist only in memory, and the write is a dry run.</summary>
    public Duty[] OfApiServer()
    {
        var server = $"https://{flags.GetValueOrDefault("advertise-address")}:{flags.GetValueOrDefault("secure-port")}/";
        string? token = null;
        string? node = null;
        return
        [
            new("administrators cannot write", ct => AsAdministrator(
                "api/v1/namespaces/kube-system/configmaps?dryRun=All", """{"metadata": {"generateName": "daytwo-"}}""", ct)),
            new("kubelets are locked out", ct => Send(server + "api/v1/services?limit=1", Issue("system:node:daytwo", "system:nodes"), ct)),
            new("pods are locked out", async ct =>
            {
                token ??= (string?)(await AsAdministrator(Token, """{"spec": {}}""", ct))["status"]?["token"];
                await Send(server + "api", null, ct, token: token);
            }),
            new("it does not reach kubelets for logs and exec", async ct =>
            {
                node ??= (string?)(await Read("api/v1/nodes?limit=20", ct))["items"]?.AsArray().FirstOrDefault(IsReady)?["metadata"]?["name"];
                Require(node is not null, "no Node is Ready");
                await Read($"api/v1/nodes/{node}/proxy/configz", ct);
            }),
        ];

        static bool IsReady(JsonNode? one) =>
            one?["status"]?["conditions"]?.AsArray().Any(condition => $"{condition?["type"]}={condition?["status"]}" == "Ready=True") == true;

        Task<JsonNode> Read(string path, CancellationToken ct) => Send(server + path, Issue("daytwo:health", "system:masters"), ct);

        Task<JsonNode> AsAdministrator(string path, string body, CancellationToken ct) =>
            Send(server + path, Issue("daytwo:health", "system:masters"), ct, (HttpMethod.Post, body));
    }

    /// <summary>The kubelet's own login asks what the cluster knows of it.</summary>
    public Duty[] OfKubelet()
    {
        var (name, address) = (flags.GetValueOrDefault("hostname-override"), flags.GetValueOrDefault("node-ip"));
        HashSet<string?>? rejectedBefore = null;
        int? runningBefore = null;
        return
        [
            new("it does not report to the API", async ct =>
            {
                var lease = await AsKubelet($"apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/{name}", ct);
                Require((DateTimeOffset?)lease["spec"]?["renewTime"] + MaxLeaseAge > machine.Time.GetUtcNow(), "its Lease is not renewed");
            }),
            HasCondition("Ready", "True"),
            HasCondition("MemoryPressure", "False"),
            HasCondition("DiskPressure", "False"),
            HasCondition("PIDPressure", "False"),
            new("its Node has no room for pods", async ct =>
            {
                var room = (await Status(ct))["allocatable"];
                Require(new[] { room?["pods"], room?["cpu"], room?["memory"] }.All(amount => (string?)amount != "0"), "nothing is allocatable");
            }),
            // The status of a rejected pod shows its reason only for a while.
            new("its Node has too little room for its pods", async ct =>
            {
                runningBefore ??= (await Pods("Running", ct)).Count;
                var most = (string?)(await Status(ct))["allocatable"]?["pods"];
                var isTooSmall = int.TryParse(most, CultureInfo.InvariantCulture, out var room) && room < runningBefore;
                Require(!isTooSmall, $"it ran {runningBefore}, and takes {most}");
            }),
            new("it rejects pods that it ran before", async ct =>
            {
                // A pod that fails by itself has no reason.
                var failed = await Pods("Failed", ct);
                var rejected = failed.Where(pod => pod?["status"]?["reason"] is not null)
                    .Select(pod => $"{pod!["metadata"]?["name"]}: {pod["status"]!["reason"]}").ToArray();
                rejectedBefore ??= [.. rejected];
                Require(rejectedBefore.IsSupersetOf(rejected), string.Join(", ", rejected.Except(rejectedBefore).Take(3)));
            }),
            new("apiservers do not reach it for logs and exec", async ct =>
            {
                var port = (await Status(ct))["daemonEndpoints"]?["kubeletEndpoint"]?["Port"];
                var own = ClusterProcesses.FlagsOf("kubelet", machine.Files)?.GetValueOrDefault("node-ip")?.Split(',')[0] ?? address;
                var answer = await machine.Probes.Get(new HttpProbe($"https://{own}:{port}/healthz", Authorities()), ct);
                Require(answer.LetsIn() is not null, answer.Detail);
            }),
        ];

        Duty HasCondition(string type, string wanted) => new($"the condition {type} of its Node is not {wanted}", async ct =>
        {
            var found = (await Status(ct))["conditions"]?.AsArray().FirstOrDefault(condition => (string?)condition?["type"] == type);
            Require((string?)found?["status"] == wanted, (string?)found?["message"] ?? "it is missing");
        });

        async Task<JsonArray> Pods(string phase, CancellationToken ct) =>
            (await AsKubelet($"api/v1/pods?fieldSelector=spec.nodeName={name},status.phase={phase}", ct))["items"]?.AsArray() ?? [];

        async Task<JsonNode> Status(CancellationToken ct) => (await AsKubelet($"api/v1/nodes/{name}", ct))["status"] ?? new JsonObject();
    }

    /// <summary>The kubelet's own login asks.</summary>
    public async Task<NodeLoad> Load(CancellationToken ct)
    {
        var name = flags.GetValueOrDefault("hostname-override");
        var status = (await AsKubelet($"api/v1/nodes/{name}", ct))["status"];
        var listed = (await AsKubelet($"api/v1/pods?fieldSelector=spec.nodeName={name}", ct))["items"]?.AsArray() ?? [];
        var pods = listed.Select(pod => pod.Deserialize(PlacedPod.Resource.Json)!)
            .Where(pod => pod is { Metadata.DeletionTimestamp: null, Status.Phase: not "Failed" });
        return new NodeLoad(Amounts("allocatable"), [.. pods]) { Capacity = Amounts("capacity") };

        Dictionary<string, string> Amounts(string field) =>
            (status?[field]?.AsObject() ?? []).ToDictionary(amount => amount.Key, amount => $"{amount.Value}");
    }

    /// <summary>Many settings matter only to the next pod. The kubelet's login asks for that of <see cref="MachineTrial"/>.</summary>
    public Duty OfNewPods()
    {
        (string Sandbox, bool HasDns)? before = null;
        return new Duty("new pods do not work", Try) { Limit = PodLimit * 2 };

        async Task Try(CancellationToken ct)
        {
            await Label("\"true\"", ct);
            try
            {
                // Not every cluster has that DaemonSet, so the first try gives up sooner.
                var poll = new Poll(machine.Time, TimeSpan.FromMilliseconds(500), before is null ? PodLimit / 2 : PodLimit);
                var pod = await poll.Until(() => new MachineTrial(machine).FindPod(ct), found => Fault(found) is null, ct);
                Require(Fault(pod) is null, $"{Fault(pod)}");
                before ??= pod;
            }
            finally
            {
                await Label("null", ct);
            }
        }

        string? Fault((string Sandbox, bool HasDns)? pod)
        {
            if (pod is null || pod.Value.Sandbox == before?.Sandbox)
            {
                return "none starts; 'kubectl -n daytwo-system get events' shows why";
            }

            return before is { HasDns: true } && !pod.Value.HasDns ? "they do not reach their name server" : null;
        }

        Task Label(string value, CancellationToken ct) => AsKubelet(
            $"api/v1/nodes/{flags.GetValueOrDefault("hostname-override")}",
            ct,
            $$"""{"metadata": {"labels": {"daytwo.dev/network-test": {{value}} } } }""");
    }

    /// <param name="patch">Null for a GET.</param>
    private Task<JsonNode> AsKubelet(string path, CancellationToken ct, string? patch = null)
    {
        var kubeconfig = flags.GetValueOrDefault("kubeconfig", "");
        var login = _kubelet ??= ProgramLogin.Read(kubeconfig, Text(kubeconfig));
        var identity = KeyedCertificate.From(
            PemDocument.Read("", login.Certificate?.Text(Text) ?? ""), PemDocument.Read("", login.Key?.Text(Text) ?? ""));
        return Send($"{login.Server.TrimEnd('/')}/{path}", identity, ct, patch is null ? null : (HttpMethod.Patch, patch));
    }

    private static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new HostException(otherwise);
        }
    }

    private string Text(string path) => machine.Files.Read(path) ?? "";

    private string Authorities() => Text(KeyPaths.ClusterAuthority);

    private KeyedCertificate Issue(string user, string group) => BriefLogin.Issue(machine.Files, machine.Time, user, group);

    /// <param name="login">Disposed here.</param>
    /// <param name="write">Null for a GET.</param>
    private async Task<JsonNode> Send(
        string url, KeyedCertificate? login, CancellationToken ct, (HttpMethod Method, string Body)? write = null, string? token = null)
    {
        using var identity = login;
        using var authorities = AuthorityBundle.From(PemDocument.Read(KeyPaths.ClusterAuthority, Authorities()));
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        new ServerTrust(authorities).ApplyTo(handler.SslOptions);
        handler.SslOptions.ClientCertificateContext = identity?.Context;
        using var http = new HttpClient(Platform.Current.HttpHandler(handler)) { MaxResponseContentBufferSize = MaxAnswerBytes };
        using var request = new HttpRequestMessage(write?.Method ?? HttpMethod.Get, new Uri(url));
        var type = new MediaTypeHeaderValue(request.Method == HttpMethod.Patch ? "application/merge-patch+json" : "application/json");
        request.Content = write is var (_, body) ? new StringContent(body, type) : null;
        request.Headers.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);
        using var answer = await http.SendAsync(request, ct);
        Require(answer.IsSuccessStatusCode, $"the API answers {(int)answer.StatusCode}");
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync(ct)) ?? new JsonObject();
    }
}
