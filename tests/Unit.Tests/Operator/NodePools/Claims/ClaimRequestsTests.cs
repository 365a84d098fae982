using System.Net;
using System.Text.Json;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Joining;
using Daytwo.Operator.NodePools.Pools;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;
using static Daytwo.Unit.Tests.Operator.NodePools.Claims.ClaimScenes;

namespace Daytwo.Unit.Tests.Operator.NodePools.Claims;

/// <summary>What EC2 and the API are asked for a new machine.</summary>
public sealed class ClaimRequestsTests
{
    private readonly RuntimeServices _services =
        new(new FakeTimeProvider(Now), new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(CapacityType.Spot, Capacity.Spot, "10.200.0.0/24"), InlineData(CapacityType.OnDemand, Capacity.OnDemand, null)]
    public async Task Instance_has_the_tags_that_find_it_and_forwards_only_for_a_range_of_pods(
        CapacityType asked, Capacity got, string? range)
    {
        var (answer, ec2) = await Launch(new ScriptedFaults().Add("ModifyInstanceAttribute", Fault.Throttled), asked, range);

        var instance = Assert.IsType<LaunchResult.Launched>(answer.Result).Instance;
        Assert.Equal((got, range is not null), (instance.Capacity, ec2.Forwards(instance.Id)));
        Assert.Equal(
            ("cluster-1", "1", "web"), (instance.Tags[InstanceTags.Cluster], instance.Tags[InstanceTags.Claim], instance.Tags["team"]));
    }

    [Fact]
    public async Task Only_a_refusal_by_EC2_counts_against_the_offering()
    {
        var (refused, _) = await Launch(new ScriptedFaults().Add("RunInstances", new Fault.Refused("Blocked", "no")));
        var (unasked, ec2) = await Launch(new ScriptedFaults(), apiStatus: 403);

        Assert.Equal(("Blocked", null, 0), (refused.Refusal, unasked.Refusal, ec2.Instances.Count));
        Assert.NotNull(unasked.Fault);
    }

    [Theory]
    [InlineData(null, "ReplicaSet", 1), InlineData(null, "DaemonSet", 0), InlineData("w0", "ReplicaSet", 0)]
    public async Task Pods_of_a_claim_are_contested_only_by_other_waiting_pods_outside_DaemonSets(string? node, string owner, int count)
    {
        var rival = new PlacedPod
        {
            Metadata = new() { Name = "rival", Uid = "2", OwnerReferences = [new() { Kind = owner }, new() { Kind = "Other" }] },
            Spec = new() { NodeName = node },
        };
        PlacedPod[] all = [new() { Metadata = new() { Name = "own", Uid = "1" }, Spec = new() }, rival];
        var items = string.Join(',', all.Select(pod => JsonSerializer.Serialize(pod, PlacedPod.Resource.Json)));
        var list = $$"""{"metadata": {"resourceVersion": "1"}, "items": [{{items}}]}""";
        var client = new KubernetesClient(
            new CannedApi(request => request.Path.Contains("watch", StringComparison.Ordinal) ? Answer(500) : (200, list)));
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var pods = new ClusterPods(client, _services, () => changed.TrySetResult());
        var following = pods.Run(stop.Token);

        await Task.WhenAll(pods.Read(Ct), changed.Task).WaitAsync(TimeSpan.FromSeconds(10), Ct);
        var contested = new Reservations(client, pods).Contested(new NodeClaim { Spec = new() { Pods = ["1"] } });
        await stop.CancelAsync();
        await following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Assert.Equal(Enumerable.Repeat("own", count), contested.Select(pod => pod.Metadata.Name));
    }

    [Fact]
    public async Task Pods_are_not_listed_while_nobody_asks_for_them()
    {
        var api = new CannedApi(_ => Answer(500));
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var following = new ClusterPods(new KubernetesClient(api), _services, () => { }).Run(stop.Token);

        await stop.CancelAsync();
        await following;

        Assert.Empty(api.Requests);
    }

    [Theory]
    [InlineData(200, 200, false), InlineData(404, 200, false), InlineData(422, 200, true), InlineData(200, 422, true)]
    public async Task Node_is_reserved_for_its_pods_even_if_one_cannot_be_changed(int ofFirstPod, int ofNode, bool fails)
    {
        var api = new CannedApi(request => Answer(Name(request) switch { "bare" => ofFirstPod, "p0" => ofNode, _ => 200 }));
        var client = new KubernetesClient(api);
        var node = Registered.WithNode(old => old with { Taints = [new() { Key = "team" }, new() { Key = ClaimJoin.Taint }] }).Node!;
        Toleration[] others = [new() { Key = "team", Value = "p0" }, new() { Key = ClaimJoin.Taint, Value = "p1" }];
        PlacedPod[] pods =
            [Pod("bare", null), Pod("other", others), Pod("done", [.. others, new() { Key = ClaimJoin.Taint, Value = "p0" }])];
        var reservations = new Reservations(client, new ClusterPods(client, _services, () => { }));

        var outcome = await reservations.Reserve(new ReconcileContext(default, 0), node, pods, Ct);

        var operations = api.Requests.SelectMany(sent => JsonElement.Parse(sent.Body).EnumerateArray());
        Assert.Equal(fails, outcome.Failure is not null);
        Assert.Equal(
            "/metadata/uid /spec/tolerations /metadata/uid /spec/tolerations/- /metadata/uid /spec/taints/1/key /spec/taints/1/value",
            string.Join(' ', operations.Select(operation => operation.GetProperty("path"))));

        static string Name(ApiRequest request) => request.Path.Split('?')[0].Split('/')[^1];

        static PlacedPod Pod(string name, Toleration[]? tolerations) =>
            new() { Metadata = new() { Name = name, Namespace = "default" }, Spec = new() { Tolerations = tolerations } };
    }

    /// <summary>It serves as any object: the namespace kube-system, and the Secret with the user data.</summary>
    private static (int, string) Answer(int status) => status == 200
        ? (200, """{"metadata": {"name": "any", "uid": "cluster-1"}, "data": {"user-data": "IyE="}}""")
        : CannedApi.Refusal(status, status == 404 ? "NotFound" : "Invalid");

    private async Task<(LaunchAnswer Answer, Ec2Model Ec2)> Launch(
        ScriptedFaults faults, CapacityType capacity = CapacityType.OnDemand, string? range = null, int apiStatus = 200)
    {
        var (clock, client) = (new HurriedClock(Now), new KubernetesClient(new CannedApi(_ => Answer(apiStatus))));
        var ec2 = new Ec2Model([new LocalSubnet("subnet-a", "a", IPNetwork.Parse("10.0.0.0/24"))], clock, faults);
        using var clouds = new CloudConnections(new NamedSecrets(client, "daytwo-system"), _ => ec2);
        var passes = new JoinPasses(client, new Informer<Host>(client, Kinds.Hosts, _services), "daytwo-system", clock);
        var settings = new Ec2Spec { Region = "us-east-1", Image = "ami-1", Tags = new Dictionary<string, string> { ["team"] = "web" } };
        var claim = Wanted.Claim with { Spec = new() { Ec2 = settings, PodRange = range } };
        var offering = new ClaimedOffering { Type = "m7i.large", Subnet = "subnet-a", Capacity = capacity };
        var attempt = Asked.Claim.Status.Attempt! with { Offering = offering };
        return (await new InstanceLauncher(clouds, new Fleet(client, clouds, clock), passes, clock).Launch(claim, attempt, Ct), ec2);
    }
}
