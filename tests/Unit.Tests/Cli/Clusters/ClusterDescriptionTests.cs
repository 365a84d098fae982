using System.Collections.Concurrent;
using Daytwo.AgentApi.Joining;
using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Removing;
using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>What a cluster knows of its machines after commands that change them.</summary>
public sealed class ClusterDescriptionTests : IDisposable
{
    private static readonly ClusterSpec Spec = SpecReader.Read(SpecSample.Text, "the sample");

    private readonly EmbeddedApi _api = new();
    private readonly ConcurrentQueue<string> _changes = new();
    private readonly List<string> _progress = [];
    private readonly KubernetesClient _client;

    public ClusterDescriptionTests() => _client = new KubernetesClient(new Listening(new EmbeddedApiTransport(_api), _changes));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Cluster_without_Daytwo_gets_none()
    {
        await ClusterDescription.Update(_client, Spec, _progress.Add, Ct);

        Assert.Null(await RecordedCluster.Read(_client, Ct));
        Assert.Empty(_changes);
        Assert.Empty(_progress);
    }

    [Fact]
    public async Task Changed_machines_are_written_once()
    {
        await Install();
        await ClusterDescription.Update(_client, Spec, _progress.Add, Ct);
        await ClusterDescription.Update(_client, Spec, _progress.Add, Ct);
        Assert.Equal(["write the machines of the cluster into the ConfigMap daytwo-joining/cluster"], _progress);

        await ClusterDescription.Update(
            _client, Spec with { Workers = [.. Spec.Workers, new MachineSpec { Name = "w9", Address = "10.240.0.29" }] }, _progress.Add, Ct);

        Assert.Equal(2, _progress.Count);
        Assert.Equal("10.240.0.29", (await RecordedCluster.Read(_client, Ct))!.Machine("w9")!.Address);
    }

    [Fact]
    public async Task Login_of_the_mirror_is_only_in_a_Secret_and_follows_the_spec()
    {
        const string First = "https://me:hunter2@mirror.example.com/k8s", Second = "https://me:p%40ss@mirror.example.com/k8s";
        await Install();

        await ClusterDescription.Write(_client, Spec with { Mirror = First }, Ct);
        await ClusterDescription.Remove(_client, Spec, "w1", _progress.Add, Ct);
        Assert.DoesNotContain("hunter2", string.Concat((await Stored()).Data!.Values), StringComparison.Ordinal);
        Assert.Equal(First, await MirrorOfJoiningMachines());

        await ClusterDescription.Update(_client, Spec with { Mirror = First }, _progress.Add, Ct);
        await ClusterDescription.Update(_client, Spec with { Mirror = Second }, _progress.Add, Ct);
        Assert.Equal(Second, await MirrorOfJoiningMachines());
        Assert.Null(await MirrorLogin.Add(_client, await Stored(), "https://elsewhere.example.com/k8s", Ct));

        await ClusterDescription.Update(_client, Spec with { Mirror = "/srv/releases" }, _progress.Add, Ct);
        Assert.Equal("/srv/releases", await MirrorOfJoiningMachines());
        Assert.Null((await _client.Get(Secret.Resource, JoinOrder.Namespace, MirrorLogin.SecretName, Ct)).OrNull());

        async Task<ConfigMap> Stored() => (await _client.Get(ConfigMap.Resource, JoinOrder.Namespace, JoinOrder.Cluster, Ct)).Required();

        async Task<string?> MirrorOfJoiningMachines() => (await ClusterDescription.ReadWithLogin(_client, await Stored(), Ct)).Mirror;
    }

    /// <summary>Its agent may still run, and would be believed while the description has it.</summary>
    [Fact]
    public async Task Removed_machine_leaves_the_description_before_its_Host_goes()
    {
        await Install();
        await ClusterDescription.Write(_client, Spec, Ct);
        await new ManifestWriter(_client, [Kinds.Hosts.Type], "test").Apply(
            "{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w1}}", "a host", Ct);
        _changes.Clear();

        await Remove("w1");

        Assert.Equal(
            ["PATCH /api/v1/namespaces/daytwo-joining/configmaps/cluster", "DELETE /apis/daytwo.dev/v1alpha1/hosts/w1"], _changes);
        Assert.Equal(["lb", "c0", "c1", "c2", "w0"], (await RecordedCluster.Read(_client, Ct))!.Machines.Select(machine => machine.Name));
    }

    /// <summary>Nobody has deleted them from the file yet.</summary>
    [Fact]
    public async Task Machines_that_were_removed_one_after_the_other_all_stay_out()
    {
        await Install();
        await ClusterDescription.Write(_client, Spec, Ct);

        await Remove("w0");
        await Remove("w1");

        Assert.Equal(["lb", "c0", "c1", "c2"], (await RecordedCluster.Read(_client, Ct))!.Machines.Select(machine => machine.Name));
    }

    /// <summary>Between the removal of a controller and its replacement there are two, from which nobody could build a cluster.</summary>
    [Fact]
    public async Task New_workers_can_read_it_while_a_controller_is_missing()
    {
        await Install();
        await ClusterDescription.Remove(_client, Spec, "c1", _progress.Add, Ct);

        var source = (await _client.Get(ConfigMap.Resource, JoinOrder.Namespace, JoinOrder.Cluster, Ct)).Required();

        Assert.Equal(["c0", "c2"], ClusterDescription.Read(source).Controllers.Select(machine => machine.Name));
    }

    public void Dispose() => _api.Dispose();

    private Task Install() => new ManifestWriter(_client, [CustomResourceDefinition.Resource.Type, Namespace.Resource.Type], "test").Apply(
        $"{CrdManifests.Yaml}\n---\n{{apiVersion: v1, kind: Namespace, metadata: {{name: {JoinOrder.Namespace}}}}}", "Daytwo", Ct);

    private Task Remove(string name)
    {
        var removal = new HostRemoval(Spec, (_, _) => throw new InvalidOperationException(), _client, TimeProvider.System, (_, _) => { });
        return removal.Run(name, new HostRemovalOptions { Gone = true }, Ct);
    }

    private sealed class Listening(IApiTransport inner, ConcurrentQueue<string> changes) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
        {
            if (request.Method != HttpMethod.Get)
            {
                changes.Enqueue($"{request.Method} {request.Path.Split('?')[0]}");
            }

            return inner.Send(request, ct);
        }
    }
}
