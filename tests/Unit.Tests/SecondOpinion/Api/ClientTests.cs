using System.Buffers.Text;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using k8s;
using k8s.Models;
using static Daytwo.Unit.Tests.SecondOpinion.Api.Answers;

namespace Daytwo.Unit.Tests.SecondOpinion.Api;

public sealed class ClientTests(ApiClients api) : IClassFixture<ApiClients>
{
    private readonly Random _random = new(4);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private ICoreV1Operations Core => api.Theirs.CoreV1;

    [Fact]
    public async Task Same_requests_to_two_namespaces_get_the_same_answers_and_leave_the_same_objects()
    {
        await api.CreateNamespace("ours", Ct);
        await api.CreateNamespace("theirs", Ct);
        var requests = new GeneratedRequests(api, _random, Ct);
        var answers = new List<string>();

        for (var i = 0; i < 250; i++)
        {
            var call = requests.Next();
            var (theirs, ours) = (await call.Theirs("theirs"), await call.Ours("ours"));
            Assert.True(theirs == ours, $"request {i}, {call.Name}\nKubernetesClient: {theirs}\nours: {ours}");
            answers.Add($"{call.Name} {ours}");
        }

        Assert.Equal((await All("theirs")).Items.Select(Content), (await All("ours")).Items.Select(Content));
        Assert.All(
            ["get 404", "create 409", "create 422", "replace map", "apply map", "apply 409", "patch map", "delete Del", "delete Term"],
            reached => Assert.Contains(answers, answer => answer.StartsWith(reached, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Lists_have_the_same_pages()
    {
        const string Ns = "lists";
        await api.CreateNamespace(Ns, Ct);
        var requests = await Fill(Ns, 50);
        var items = 0;
        for (var i = 0; i < 20; i++)
        {
            var (labels, fields, limit) = (requests.LabelSelector(), requests.FieldSelector(), _random.Next(6));
            var request = new ListRequest { Namespace = Ns, LabelSelector = labels, FieldSelector = fields, Limit = limit };
            string? next = null;
            do
            {
                var ours = (await api.Ours.List(ConfigMap.Resource, request, Ct)).Required();
                var theirs = await Core.ListNamespacedConfigMapAsync(
                    Ns, continueParameter: next, fieldSelector: fields, labelSelector: labels, limit: limit, cancellationToken: Ct);
                Assert.Equal(theirs.Items.Select(Whole), ours.Readable.Select(Whole));
                Assert.Equal(theirs.Metadata.RemainingItemCount, ours.RemainingItemCount);
                (request, next) = (request with { Continue = ours.Continue }, theirs.Metadata.ContinueProperty);
                items += ours.Readable.Count;
            }
            while (next is not null && request.Continue is not null);

            Assert.Equal(next, request.Continue);
        }

        Assert.NotEqual(0, items);
    }

    [Theory(Timeout = 300_000)]
    [InlineData("all", null)]
    [InlineData("selected", "app in (a, b)")]
    public async Task Watches_see_the_same_past_and_new_events(string ns, string? labels)
    {
        var ct = TestContext.Current.CancellationToken;
        await api.CreateNamespace(ns, ct);
        var from = (await All(ns)).Metadata.ResourceVersion;
        await Fill(ns, 50);
        var request = new WatchRequest { Namespace = ns, LabelSelector = labels, ResourceVersion = from, AllowBookmarks = false };
        var ours = api.Ours.Watch(ConfigMap.Resource, request, ct)
            .TakeWhile(e => e.Object!.Metadata.Name != "end").Select(e => ($"{e.Type}", Whole(e.Object!))).ToListAsync(ct).AsTask();
        var theirs = Core.WatchListNamespacedConfigMapAsync(ns, labelSelector: labels, resourceVersion: from, cancellationToken: ct)
            .TakeWhile(e => e.Item2.Name() != "end").Select(e => ($"{e.Item1}", Whole(e.Item2))).ToListAsync(ct).AsTask();

        await Fill(ns, 30);
        var end = new V1ConfigMap { Metadata = new() { Name = "end", Labels = new Dictionary<string, string> { ["app"] = "a" } } };
        await Core.CreateNamespacedConfigMapAsync(end, ns, cancellationToken: ct);

        Assert.Equal(await theirs, await ours);
        Assert.Equal(["Added", "Deleted", "Modified"], (await ours).Select(e => e.Item1).Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Evictions_have_the_same_effect()
    {
        const string Ns = "evictions";
        await api.CreateNamespace(Ns, Ct);
        for (var i = 0; i < 6; i++)
        {
            // No wrong UID: kube-apiserver retries such an eviction for ten seconds.
            var node = _random.OneOf(null, "worker");
            var (ours, theirs) = (await Create($"ours-{i}", node), await Create($"theirs-{i}", node));
            var eviction = new V1Eviction
            {
                Metadata = new() { Name = theirs.Name() },
                DeleteOptions = new() { Preconditions = new() { Uid = theirs.Uid() } },
            };

            Assert.Equal(
                await Outcome(Core.CreateNamespacedPodEvictionAsync(eviction, theirs.Name(), Ns, cancellationToken: Ct), _ => "evicted"),
                await Outcome(api.Ours.Evict(Ns, ours.Name(), ours.Uid(), Ct), _ => "evicted"));
            Assert.Equal(
                await Outcome(
                    Core.ReadNamespacedPodAsync(theirs.Name(), Ns, cancellationToken: Ct),
                    pod => $"{pod.Spec.NodeName} {pod.Status.Phase} {pod.Metadata.DeletionTimestamp.HasValue}"),
                await Outcome(
                    api.Ours.Get(Pod.Resource, Ns, ours.Name(), Ct),
                    pod => $"{pod.Spec!.NodeName} {pod.Status!.Phase} {pod.Metadata.DeletionTimestamp.HasValue}"));
        }

        Task<V1Pod> Create(string name, string? node)
        {
            var spec = new V1PodSpec { NodeName = node, Containers = [new() { Name = "app", Image = "app" }] };
            return Core.CreateNamespacedPodAsync(new V1Pod { Metadata = new() { Name = name }, Spec = spec }, Ns, cancellationToken: Ct);
        }
    }

    [Fact]
    public async Task Tokens_have_the_same_subject_and_length()
    {
        const string Ns = "tokens";
        await api.CreateNamespace(Ns, Ct);
        for (var i = 0; i < 12; i++)
        {
            var (account, seconds) = (_random.OneOf("default", "default", "missing"), _random.Next(1, 3000));
            var request = new Authenticationv1TokenRequest { Spec = new() { ExpirationSeconds = seconds } };
            var theirs = Core.CreateNamespacedServiceAccountTokenAsync(request, account, Ns, cancellationToken: Ct);

            Assert.Equal(
                await Outcome(theirs, answer => Claims(answer.Status.Token)),
                await Outcome(api.Ours.CreateToken(Ns, account, TimeSpan.FromSeconds(seconds), Ct), Claims));
        }

        static string Claims(string token)
        {
            var claims = JsonNode.Parse(Base64Url.DecodeFromChars(token.Split('.')[1]))!;
            return $"{claims["sub"]} {claims["aud"]} {(long)claims["exp"]! - (long)claims["iat"]!}";
        }
    }

    [Fact]
    public async Task Discovery_finds_the_same_version_and_core_resources()
    {
        var discovery = new DiscoveryClient(api.Ours.Transport);
        var ours = (await discovery.Discover(Ct)).Required().Resources.Where(r => r.Type.ApiVersion == "v1");
        var theirs = (await Core.GetAPIResourcesAsync(Ct)).Resources.Where(r => !r.Name.Contains('/', StringComparison.Ordinal));

        Assert.Equal((await api.Theirs.Version.GetCodeAsync(Ct)).GitVersion, (await discovery.Version(Ct)).Required().GitVersion);
        Assert.Equal(
            theirs.Select(r => (r.Name, r.Kind, r.Namespaced, string.Join(',', r.Verbs))).Order(),
            ours.Select(r => (r.Type.Plural, r.Type.Kind, r.Type.Namespaced, string.Join(',', r.Verbs))).Order());
    }

    private Task<V1ConfigMapList> All(string ns) => Core.ListNamespacedConfigMapAsync(ns, cancellationToken: Ct);

    private async Task<GeneratedRequests> Fill(string ns, int count)
    {
        var requests = new GeneratedRequests(api, _random, Ct);
        for (var i = 0; i < count; i++)
        {
            await requests.Next().Theirs(ns);
        }

        return requests;
    }
}
