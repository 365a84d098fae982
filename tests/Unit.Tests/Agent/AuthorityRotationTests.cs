using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Operator;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent;

/// <summary>Operator and agents replace the authority of etcd on three controllers in folders.</summary>
public sealed class AuthorityRotationTests : IAsyncLifetime
{
    private const string Leaf = "/etc/etcd/pki/server.pem";

    /// <summary>The operator creates the Hosts of these machines.</summary>
    private const string Description =
        """

        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-system}}
        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: daytwo-joining}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster, namespace: daytwo-joining}
        data:
          cluster.yaml: |
            {"balancer": {"name": "c0", "address": "10.0.0.10"},
             "controllers": [{"name": "c0", "address": "10.0.0.10"}, {"name": "c1", "address": "10.0.0.11"}, {"name": "c2", "address": "10.0.0.12"}],
             "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
        """;

    private readonly TestMachine[] _machines = [new("c0"), new("c1"), new("c2")];
    private readonly EmbeddedApi _api = new();
    private readonly KubernetesClient _client;
    private string _old = "";

    public AuthorityRotationTests() => _client = new KubernetesClient(new EmbeddedApiTransport(_api));

    private static CancellationToken Ct => CancellationToken.None;

    public async ValueTask InitializeAsync()
    {
        await new ManifestWriter(_client, [CustomResourceDefinition.Resource.Type, Namespace.Resource.Type, ConfigMap.Resource.Type], "test").Apply(
            CrdManifests.Yaml + Description, "the kinds and the cluster", Ct);
        await using var first = await _machines[0].Connect();
        _old = (await first.Ask(Verbs.CreateKeys, "prod", Ct)).Authorities[Authority.Etcd];
        foreach (var machine in _machines)
        {
            await using var session = machine == _machines[0] ? null : await machine.Connect();
            if (session is not null)
            {
                await session.Ask(
                    Verbs.InstallKeys, await first.Ask(Verbs.SealKeys, await session.Ask(Verbs.OpenBox, Nothing.Value, Ct), Ct), Ct);
            }

            await Issue(
                first, machine, Leaf, Authority.Etcd, new CertificateProfile { CommonName = machine.Name, Server = true, Client = true });
            var agent = new CertificateProfile
            {
                CommonName = "daytwo:host:" + machine.Name,
                Organizations = ["daytwo:hosts", "daytwo:controllers"],
                Client = true,
            };
            await Issue(first, machine, "/var/lib/daytwo/agent.pem", Authority.Cluster, agent);
            var profile = new HostProfile("prod", machine.Name, "id", [new HostComponent("etcd", "etcd.service", [Leaf])]) { Etcd = EtcdAccess.Usual };
            machine.Write(HostProfile.Path, profile.ToJson());
            // A CA is replaced only while the control plane works.
            await machine.Services.Launch("etcd.service", Ct);
            machine.Services.Started.Clear();
        }
    }

    /// <summary>At every step that falls on the way, with all that they remember.</summary>
    [Theory]
    [InlineData(int.MaxValue)]
    [InlineData(700)]
    public async Task Authority_is_replaced_however_often_everyone_is_killed(int milliseconds)
    {
        await Create("{authority: Etcd}");
        await RunUntil(AuthorityPhase.Overlapping, milliseconds);
        Assert.All(_machines, machine => Assert.Empty(machine.Services.Started));

        await Create("{authority: Etcd, distrustOld: true}");
        var status = await RunUntil(AuthorityPhase.Complete, milliseconds);

        Assert.Contains(status.Conditions!, condition => condition is { Type: "Complete", Status: "True" });
        foreach (var machine in _machines)
        {
            Assert.DoesNotContain(_old.Trim(), machine.Files.Read(KeyPaths.EtcdAuthority), StringComparison.Ordinal);
            using var leaf = X509Certificate2.CreateFromPem(machine.Files.Read(Leaf));
            Assert.Equal("CN=prod etcd CA 2", leaf.Issuer);
            Assert.Contains("etcd.service", machine.Services.Started);
        }

        Assert.Single(_machines.Select(machine => machine.Files.Read(KeyPaths.KeyOf(KeyPaths.EtcdAuthority))).Distinct());
    }

    [Fact]
    public async Task Replacement_is_taken_back()
    {
        await Create("{authority: Etcd}");
        await RunUntil(AuthorityPhase.Renewing, int.MaxValue);

        await Create("{authority: Etcd, undo: true}");
        await RunUntil(AuthorityPhase.Complete, int.MaxValue);

        Assert.All(_machines, machine => Assert.Equal(_old, machine.Files.Read(KeyPaths.EtcdAuthority)));
    }

    /// <summary>Someone deletes the object when some controllers sign with the new authority, and creates it again.</summary>
    [Fact]
    public async Task Replacement_goes_on_with_another_object()
    {
        await Create("{authority: Etcd}");
        await RunUntil(AuthorityPhase.Renewing, int.MaxValue);
        var next = _machines[0].Files.Read(KeyPaths.EtcdAuthority);

        (await _client.Delete(Kinds.CertRotations.Type, null, "etcd", null, Ct)).Required();
        await Create("{authority: Etcd, distrustOld: true}");
        await RunUntil(AuthorityPhase.Complete, int.MaxValue);

        Assert.All(_machines, machine => Assert.StartsWith(machine.Files.Read(KeyPaths.EtcdAuthority)!, next, StringComparison.Ordinal));
    }

    /// <summary>GitOps does that, also after a restore.</summary>
    [Fact]
    public async Task Finished_replacement_that_is_created_again_replaces_nothing()
    {
        await Create("{authority: Etcd, distrustOld: true}");
        await RunUntil(AuthorityPhase.Complete, int.MaxValue);

        (await _client.Delete(Kinds.CertRotations.Type, null, "etcd", null, Ct)).Required();
        await Create("{authority: Etcd, distrustOld: true}");
        var status = await RunUntil(seen => seen.Conditions is not null, int.MaxValue);

        Assert.Equal("AlreadyDone", status.Conditions!.SingleOrDefault(condition => condition.Type == ConditionTypes.Stalled)?.Reason);
        Assert.Null(status.Authority);
    }

    public ValueTask DisposeAsync()
    {
        _api.Dispose();
        Array.ForEach(_machines, machine => machine.Dispose());
        return ValueTask.CompletedTask;
    }

    private static async Task Issue(
        HostSession controller, TestMachine machine, string path, Authority authority, CertificateProfile profile)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var signed = await controller.Ask(Verbs.Sign, [new SigningRequest(path, authority, profile.Request(key))], Ct);
        machine.Write(path, signed[path].TrimEnd() + "\n" + key.ExportPkcs8PrivateKeyPem() + "\n");
    }

    private Task Create(string spec) => new ManifestWriter(_client, [Kinds.CertRotations.Type], "test").Apply(
        $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: etcd}}, spec: {spec}}}", "a rotation", Ct);

    private Task<CertRotationStatus> RunUntil(AuthorityPhase phase, int milliseconds) =>
        RunUntil(status => status.Authority?.Phase == phase, milliseconds);

    /// <summary>Runs operator and agents, and ends and starts them all again after some time, until the rotation has come so far.</summary>
    private async Task<CertRotationStatus> RunUntil(Func<CertRotationStatus, bool> isReached, int milliseconds)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (true)
        {
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(limit.Token);
            var options = new OperatorOptions { Identity = Guid.NewGuid().ToString(), LeaderElect = false };
            Task[] running =
            [
                OperatorProgram.Run(new EmbeddedApiTransport(_api), "test", options, Services(), stop.Token),
                .. _machines.Select(machine => AgentProgram.Run(
                    new EmbeddedApiTransport(_api), machine.Machine, new AgentOptions { Version = "1" }, Services(), stop.Token)),
            ];
            for (var i = 0; i < milliseconds / 20; i++)
            {
                await Task.Delay(20, limit.Token);
                if ((await _client.Get(Kinds.CertRotations, null, "etcd", Ct)).Required() is var rotation && isReached(rotation.Status))
                {
                    await stop.CancelAsync();
                    await Task.WhenAll(running);
                    return rotation.Status;
                }
            }

            await stop.CancelAsync();
            await Task.WhenAll(running);
        }
    }

    private static RuntimeServices Services() =>
        new(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
}
