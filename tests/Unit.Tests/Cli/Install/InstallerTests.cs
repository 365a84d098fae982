using System.Text.Json.Nodes;
using Daytwo.Cli.Install;
using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator;
using Daytwo.Status;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Install;

/// <summary>What <c>daytwo install</c> writes into an API in memory.</summary>
public sealed class InstallerTests : IDisposable
{
    private static readonly ResourceType Deployments = new("apps", "v1", "deployments", "Deployment", Namespaced: true);

    private readonly EmbeddedApi _api = new(new EmbeddedApiOptions());
    private readonly KubernetesClient _client;
    private readonly Installer _installer;

    public InstallerTests()
    {
        _client = new KubernetesClient(new EmbeddedApiTransport(_api));
        _installer = new Installer(_client, TimeProvider.System);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("key: Encryption", true)]
    [InlineData("paused: true", false)]
    public async Task Cluster_without_renewals_gets_them_once(string present, bool isCreated)
    {
        await _installer.Apply(KindSelection.All, null, Ct);
        await new Daytwo.Kubernetes.Manifests.ManifestWriter(_client, [Daytwo.Crds.Kinds.CertRotations.Type], "test").Apply(
            $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: own}}, spec: {{{present}}}}}", "a rotation", Ct);

        Assert.Equal((isCreated, false), (await LastResortRenewal.Ensure(_client, Ct), await LastResortRenewal.Ensure(_client, Ct)));
        Assert.Equal(isCreated, (await Names(Daytwo.Crds.Kinds.CertRotations.Type)).Contains("last-resort"));
    }

    [Fact]
    public async Task Backups_alone_get_their_kinds_and_the_rights_for_them()
    {
        await _installer.Apply(KindSelection.Parse("EtcdBackup"), null, Ct);

        Assert.Equal(["etcdbackups.daytwo.dev", "etcdsnapshots.daytwo.dev"], await Names(CustomResourceDefinition.Resource.Type));
        Assert.Equal(["daytwo-operator"], await Names(InstalledKind.ClusterRoleBindings));
        Assert.Equal(
            ["daytwo-operator", "daytwo-operator-backups", "daytwo-operator-events"], await Names(InstalledKind.RoleBindings));
        Assert.Contains("--kinds=EtcdBackup,EtcdSnapshot", await Arguments());
    }

    [Fact]
    public async Task Rights_for_kinds_that_are_not_wanted_any_more_are_taken_away_and_their_objects_stay()
    {
        await _installer.Apply(KindSelection.All, null, Ct);
        await Create("Host", "w1");
        Assert.DoesNotContain(await Arguments(), argument => argument.StartsWith("--kinds", StringComparison.Ordinal));

        var kinds = KindSelection.Parse("etcdbackup,ADMISSIONRULE");
        await _installer.Apply(kinds, null, Ct);

        Assert.Equal(
            ["daytwo-operator", "daytwo-operator-params", "daytwo-operator-rules"], await Names(InstalledKind.ClusterRoleBindings));
        Assert.DoesNotContain(await Names(InstalledKind.ClusterRoles), role =>
            role is "daytwo-agent" or "daytwo-joining" or "daytwo-operator-machines");
        Assert.Equal(["w1"], await Names(Kinds.Hosts.Type));
        Assert.Equal(
            ["CertRotation (0)", "Host (1)", "HostTask (0)", "NodeClaim (0)", "NodePool (0)", "NodeUpgrade (0)"],
            await LeftKinds.Read(_client, kinds, Ct));
    }

    [Fact]
    public async Task Namespace_that_is_being_deleted_is_named_before_any_kind_is_defined()
    {
        await new ManifestWriter(_client, [Namespace.Resource.Type], "test").Apply(
            "{apiVersion: v1, kind: Namespace, metadata: {name: daytwo-system, finalizers: [example.com/hold]}}", "namespace", Ct);
        (await _client.Delete(Namespace.Resource.Type, null, "daytwo-system", null, Ct)).Required();

        var refusal = await Assert.ThrowsAsync<InstallException>(() => _installer.Apply(KindSelection.All, null, Ct));

        Assert.StartsWith("the namespace daytwo-system is being deleted. Install again", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(await Names(CustomResourceDefinition.Resource.Type));
    }

    [Fact]
    public async Task Wait_for_the_operator_is_shown()
    {
        await _installer.Apply(KindSelection.All, null, Ct);
        using var interruption = new CancellationTokenSource();
        var shown = new List<string>();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _installer.Start(Show, interruption.Token));

        Assert.Equal(["waiting for a ready pod of the operator"], shown);

        void Show(string what)
        {
            shown.Add(what);
            interruption.Cancel();
        }
    }

    [Fact]
    public async Task Role_that_once_held_all_rights_keeps_only_those_for_backups()
    {
        await new ManifestWriter(_client, [InstalledKind.ClusterRoles], "kubectl").Apply(
            """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: daytwo-operator}
            rules: [{apiGroups: [""], resources: [nodes], verbs: [delete]}]
            """, "test", Ct);

        await _installer.Apply(KindSelection.All, null, Ct);

        var role = (await _client.Get(DynamicObject.Resource(InstalledKind.ClusterRoles), null, "daytwo-operator", Ct)).Required().Json;
        var ofKubernetes = role["rules"]!.AsArray().Where(rule => rule!["apiGroups"]!.ToJsonString() != """["daytwo.dev"]""");
        Assert.Equal(["""["kube-system"]"""], ofKubernetes.Select(rule => rule!["resourceNames"]?.ToJsonString()));
    }

    [Fact]
    public async Task Installing_all_kinds_again_gives_the_rights_back()
    {
        await _installer.Apply(KindSelection.All, null, Ct);
        var all = await Names(InstalledKind.ClusterRoleBindings);
        await _installer.Apply(KindSelection.Parse("AdmissionRule"), null, Ct);
        Assert.Equal("AdmissionRule,RuleException", (await _installer.Installed(Ct))!.ToString());

        await _installer.Apply(KindSelection.All, null, Ct);

        Assert.Equal(all, await Names(InstalledKind.ClusterRoleBindings));
        Assert.Empty(await LeftKinds.Read(_client, KindSelection.All, Ct));
    }

    [Theory]
    [InlineData(null, "daytwo.dev/daytwo:0.1.0", "Never")]
    [InlineData("registry.example.com/daytwo:1", "registry.example.com/daytwo:1", "IfNotPresent")]
    [InlineData("daytwo.dev/daytwo:0.0.9", "daytwo.dev/daytwo:0.0.9", "Never")]
    public async Task Only_an_image_of_a_registry_that_exists_is_ever_pulled(string? image, string runs, string policy)
    {
        await _installer.Apply(KindSelection.All, image, Ct);

        var container = await Container();
        Assert.Equal((runs, policy), ((string?)container["image"], (string?)container["imagePullPolicy"]));
    }

    [Theory]
    [InlineData("observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2", false)]
    [InlineData("observedGeneration: 2, replicas: 3, updatedReplicas: 1, readyReplicas: 2", false)]
    [InlineData("observedGeneration: 2, replicas: 3, updatedReplicas: 1, readyReplicas: 3", true)]
    [InlineData("observedGeneration: 2, replicas: 2, updatedReplicas: 2, readyReplicas: 1", true)]
    [InlineData("observedGeneration: 2, replicas: 2, updatedReplicas: 2", false)]
    [InlineData("", false)]
    public void Pods_of_an_earlier_version_do_not_count_as_started(string status, bool started) =>
        Assert.Equal(
            started, Installer.HasStarted((JsonObject)YamlReader.ReadAll($"{{metadata: {{generation: 2}}, status: {{{status}}}}}", "test").Single()));

    [Fact]
    public async Task Status_and_uninstall_work_where_kinds_are_missing()
    {
        await Assert.ThrowsAsync<NotInstalledException>(() => StatusReader.Read(_client, TimeProvider.System, Ct));
        await _installer.Apply(KindSelection.Parse("NodeUpgrade"), null, Ct);

        var status = StatusReport.Of(await StatusReader.Read(_client, TimeProvider.System, Ct), DateTimeOffset.UnixEpoch);
        await UninstallCommand.Run(_client, new UninstallRequest(), DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null), Ct);

        Assert.Equal((true, false), (status.Good, status.KnowsBackups));
        Assert.Empty((await new InstallationReader(_client, TimeProvider.System).Read(Ct)).Objects);
    }

    private async Task<IEnumerable<string>> Arguments() => (await Container())["args"]!.AsArray().Select(argument => (string)argument!);

    private async Task<JsonNode> Container()
    {
        var deployment = (await _client.Get(DynamicObject.Resource(Deployments), Kinds.SecretsNamespace, "daytwo-operator", Ct)).Required();
        return deployment.Json["spec"]!["template"]!["spec"]!["containers"]![0]!;
    }

    private async Task Create(string kind, string name) =>
        await new ManifestWriter(_client, KindSelection.All.Types, "test").Apply(
            $"{{apiVersion: {Kinds.ApiVersion}, kind: {kind}, metadata: {{name: {name}}}}}", "test", Ct);

    /// <summary>Of Daytwo's, once each.</summary>
    private async Task<IEnumerable<string>> Names(ResourceType type) =>
        (await _client.List(AnyMetadata.Of(type), new ListRequest(), Ct)).Required().Readable
            .Select(found => found.Metadata.Name)
            .Where(name => !name.StartsWith("system:", StringComparison.Ordinal))
            .Distinct()
            .Order(StringComparer.Ordinal);
}
