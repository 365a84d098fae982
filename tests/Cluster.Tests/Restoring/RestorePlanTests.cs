using Daytwo.AgentApi.Restoring;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pipeline;
using Daytwo.Backup.Reading;
using Daytwo.Backup.Sources;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Spec;
using Daytwo.Etcd.Records;
using Daytwo.Storage;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>What would make a restore fail late is refused before anything stops.</summary>
public sealed class RestorePlanTests : IAsyncLifetime
{
    private const string Secret = "/registry/secrets/default/one";

    private readonly List<SnapshotManifest> _snapshots = [];
    private RestoreMachine _machine = null!;
    private IObjectStore _store = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _machine = new RestoreMachine();
        _store = ObjectStores.Open(new DirectoryAddress(_machine.Host.Files.Locate("/store")));
        _machine.Host.Write(RestoreMachine.EncryptionFile, Encrypted.Configuration("key2"));
        await _machine.StartEtcd();
    }

    public async ValueTask DisposeAsync()
    {
        await _store.DisposeAsync();
        await _machine.DisposeAsync();
    }

    [Fact]
    public async Task Snapshot_with_a_key_that_no_machine_has_is_refused_and_the_newest_readable_one_is_named()
    {
        await BackUpWith("key2");
        var readable = await BackUpWith("key2");
        await _machine.Put(Secret + "-new", Encrypted.Value(Secret + "-new", "key3"));
        var halfRewritten = await BackUp();

        var refusal = await Refusal(await BackUpWith("key3"));

        Assert.StartsWith(
            "c0: kube-apiserver cannot read the Secrets of the snapshot, and would never become ready: they need the key key3 (aesgcm)",
            refusal,
            StringComparison.Ordinal);
        Assert.Contains($"The newest snapshot that they can read is {readable.Id},", refusal, StringComparison.Ordinal);
        Assert.Contains("the key key3", await Refusal(halfRewritten), StringComparison.Ordinal);
        await Plan(readable);
    }

    [Fact]
    public async Task Retired_key_counts_until_it_is_deleted_and_so_do_only_Secrets_that_exist()
    {
        await _machine.Put(Secret + "-gone", Encrypted.Value(Secret + "-gone", "key0"));
        await _machine.Client.Delete(System.Text.Encoding.UTF8.GetBytes(Secret + "-gone"), default, Ct);
        var (old, newer) = (await BackUpWith("key1"), await BackUpWith("key2"));
        Assert.Contains($"can read is {newer.Id},", await Refusal(old), StringComparison.Ordinal);

        _machine.Host.Write(RestoreMachine.EncryptionFile + ".retired", Encrypted.Configuration("key1", "*.*"));
        await Apply(await Plan(old));

        Assert.Contains("key1", _machine.Host.Files.Read(RestoreMachine.EncryptionFile), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/registry/configmaps/default/a")]
    [InlineData("/registry/apiextensions.k8s.io/customresourcedefinitions/things.example.com")]
    [InlineData("/registry/apiregistration.k8s.io/apiservices/v1.example.com")]
    public async Task Custom_resource_that_cannot_be_read_is_a_warning_and_an_object_of_Kubernetes_a_refusal(string key)
    {
        await _machine.Put("/registry/example.com/things/a", Encrypted.Value("/registry/example.com/things/a", "lost"));
        Assert.Contains(
            "c0: some custom resources or events will not be readable: they need the key lost (aesgcm)",
            (await Plan(await BackUp())).Warnings);

        await _machine.Put(key, Encrypted.Value(key, "lost"));
        Assert.Contains("cannot read the objects of the snapshot", await Refusal(await BackUp()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("configmaps/default/a", "configmaps"), InlineData("minions/w0", "nodes"), InlineData("ingress/a/a", "ingresses.networking.k8s.io")]
    public async Task Key_or_plain_text_must_be_configured_for_the_resource_itself(string path, string resource)
    {
        var key = "/registry/" + path;
        await _machine.Put(key, Encrypted.Value(key, "key2"));
        Assert.Matches($"the key key2 .* have for {resource}\n", await Refusal(await BackUp()));

        await _machine.Put("/registry/podsecuritypolicy/left-over", "{}"u8.ToArray());
        var strict = Encrypted.Configuration("key2", "*.*").Replace(""", {"identity": {}}""", "", StringComparison.Ordinal);
        _machine.Host.Write(RestoreMachine.EncryptionFile, strict);
        await Plan(await BackUp());

        await _machine.Put(key, "{}"u8.ToArray());
        Assert.Matches($"'identity' for plain text, .* have for {resource}\n", await Refusal(await BackUp()));
    }

    /// <summary>The plan cannot read that data, so the machines look at it when they have prepared it.</summary>
    [Fact]
    public async Task Own_data_that_cannot_be_read_is_refused_before_anything_stops()
    {
        await _machine.Put(Secret, Encrypted.Value(Secret, "key3"));
        var plan = await _machine.Restore().PlanFrom("c0", Ct);

        var refused = await Assert.ThrowsAsync<BootstrapException>(
            () => _machine.Restore().Apply(plan, _ => Task.FromResult(Stream.Null), Ct));

        Assert.Matches("the key key3 .*\nNothing was stopped", refused.Message);
        Assert.Equal([EtcdServices.Etcd], _machine.Host.Services.Started);
    }

    [Fact]
    public async Task Without_a_temporary_folder_the_plan_warns_and_the_machines_refuse_before_anything_stops()
    {
        var source = new RestoreSource(await BackUpWith("key3"), 0) { Store = _store, SpoolDirectory = _machine.Host.Files.Locate("/no") };

        var plan = await _machine.Plan(source);

        Assert.Contains(plan.Warnings, warning => warning.Contains("Secrets and its size were not checked", StringComparison.Ordinal));
        Assert.Matches("the key key3 .*\nNothing was stopped", (await Assert.ThrowsAsync<BootstrapException>(() => Apply(plan))).Message);
        Assert.Equal([EtcdServices.Etcd], _machine.Host.Services.Started);
    }

    [Fact]
    public async Task Data_of_a_newer_Kubernetes_is_refused_with_the_line_for_the_spec_until_the_machine_has_that_release()
    {
        var snapshot = await BackUp("v1.36.3");

        var refusal = await Refusal(snapshot);

        var line = Assert.Single(refusal.Split('\n'), line => line.StartsWith("versions:", StringComparison.Ordinal));
        var spec = SpecReader.Read(
            $"name: prod\n{line}\nbalancer: {{name: lb, address: 10.0.0.5}}\n"
                + "controllers: [{name: c0, address: 10.0.0.10}]\nworkers: [{name: w0, address: 10.0.0.20}]\n",
            "cluster.yaml");
        Assert.Equal(("v1.36.3", "v" + snapshot.Origin.EtcdVersion), (spec.Versions.Kubernetes, spec.Versions.Etcd));
        _machine.InstallKubernetes("v1.36.1");
        Assert.Empty((await Plan(snapshot)).Warnings);
    }

    [Fact]
    public async Task Without_a_release_in_the_manifest_only_the_Hosts_of_control_plane_machines_count()
    {
        await _machine.Put("/registry/daytwo.dev/hosts/w0", """{"status": {"role": "Controller", "kubernetesVersion": "v1.99.0"}}""");
        Assert.Contains("does not say which", Assert.Single((await Plan(await BackUp())).Warnings), StringComparison.Ordinal);

        await _machine.Put("/registry/daytwo.dev/hosts/c0", """{"status": {"kubernetesVersion": "v1.36.3"}}""");
        Assert.Contains("versions: {kubernetes: v1.36.3,", await Refusal(await BackUp()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Program_that_the_last_step_must_start_is_looked_for_first()
    {
        _machine.Host.Services.Starts.Remove("kube-scheduler.service");
        _machine.Host.Files.Delete("/opt/v1.35.4/kube-controller-manager");

        var refusal = await Refusal(await BackUp());

        Assert.Contains("c0: there is no kube-scheduler.service", refusal, StringComparison.Ordinal);
        Assert.Contains("/opt/v1.35.4/kube-controller-manager, which is missing", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Worker_that_is_off_is_named_and_does_not_block_the_restore()
    {
        await Apply(await Plan(await BackUp()));

        Assert.Equal("kube-scheduler.service", _machine.Host.Services.Started[^1]);
        Assert.Contains(_machine.Progress, line => line.StartsWith("w0: the restore goes on without", StringComparison.Ordinal));
        Assert.Contains(_machine.Progress, line => line.StartsWith("w0: restart kubelet there yourself", StringComparison.Ordinal));
    }

    /// <summary>The machine of this test has an etcdutl, but not the archive that a digest is of.</summary>
    [Fact]
    public async Task Etcdutl_is_held_to_the_digest_of_the_spec()
    {
        var snapshot = await BackUp();
        var release = RestorerRelease.For(snapshot.Origin.EtcdVersion!);
        var ofEtcd = new Dictionary<string, string> { [release] = new('0', 64) };
        _machine.Spec = _machine.Spec with { Digests = new Dictionary<string, IReadOnlyDictionary<string, string>> { ["etcd"] = ofEtcd } };

        Assert.StartsWith($"digests.etcd.{release} is the SHA-256 of an archive", await Refusal(snapshot), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Machine_that_answers_and_does_not_say_what_its_etcd_has_is_not_gone()
    {
        using var other = new TestMachine("c1");
        other.Services.Starts["etcd.service"] = "/usr/bin/etcd --data-dir=relative";
        await other.Services.Enable(["etcd.service"], Ct);
        _machine.Others.Add(other);
        var second = new MachineSpec { Name = "c1", Address = "127.0.0.11" };
        _machine.Spec = _machine.Spec with { Controllers = [.. _machine.Spec.Controllers, second] };

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => _machine.Restore("c1").PlanFrom("c0", Ct));

        Assert.Contains("c1 answers, so it is not gone", refused.Message, StringComparison.Ordinal);
        await other.Services.Disable("etcd.service", Ct);
        Assert.Equal(["c1"], (await _machine.Restore("c1").PlanFrom("c0", Ct)).Without);
    }

    [Theory]
    [InlineData("ssh: connect to host 127.0.0.11 port 22: No route to host", true)]
    [InlineData("ssh: Could not resolve hostname c1: Name or service not known", true)]
    [InlineData("@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @; Host key verification failed.", true)]
    [InlineData("admin@127.0.0.11: Permission denied (publickey).", false)]
    [InlineData("cat: write error: No space left on device", false)]
    public async Task Machine_is_gone_only_when_ssh_does_not_reach_it(string said, bool isGone)
    {
        var second = new MachineSpec { Name = "c1", Address = "127.0.0.11" };
        _machine.Spec = _machine.Spec with { Controllers = [.. _machine.Spec.Controllers, second] };
        _machine.SshFailure = said;

        var refusal = await Record.ExceptionAsync(() => _machine.Restore("c1").PlanFrom("c0", Ct));

        Assert.Equal(isGone ? null : true, refusal?.Message.Contains("c1 answers, so it is not gone", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("many keys")]
    [InlineData("large values")]
    public async Task Size_without_the_history_is_foreseen_as_etcd_has_it_after_a_defragmentation(string name)
    {
        var history = new GeneratedHistory(name);
        var moment = history.Moment(history.LastRevision);
        await _machine.Restore(moment, history.LastRevision);
        await _machine.Client.Compact(await _machine.Put("/one"), physical: true, Ct);

        await _machine.Client.Defragment(_machine.Client.Endpoints.Single(), Ct);

        var foreseen = LivingRecords.Read(new MemoryPages(moment), (_, _) => null, Ct).DefragmentedBytes;
        // etcd has some pages of its own.
        Assert.InRange(await _machine.DatabaseBytes(), foreseen * 0.98, (foreseen * 1.03) + 50_000);
    }

    private async Task<SnapshotManifest> BackUpWith(string key)
    {
        await _machine.Put(Secret, Encrypted.Value(Secret, key));
        return await BackUp();
    }

    private async Task<SnapshotManifest> BackUp(string? release = null)
    {
        var request = new BackupRequest
        {
            Id = SnapshotId.Parse($"snapshot-{_snapshots.Count}"),
            Source = new EtcdSnapshotSource(_machine.Client),
            Store = _store,
            ReadKubernetesVersion = _ => Task.FromResult(release),
        };
        var outcome = await new BackupPipeline(TimeProvider.System).Run(request, null, Ct);
        _snapshots.Add(Assert.IsType<BackupOutcome.Succeeded>(outcome).Manifest);
        return _snapshots[^1];
    }

    private Task<RestorePlan> Plan(SnapshotManifest snapshot) =>
        _machine.Plan(new RestoreSource(snapshot, 0) { Store = _store, Alternatives = _snapshots });

    private Task Apply(RestorePlan plan) =>
        _machine.Restore().Apply(plan, ct => SnapshotReader.OpenForSending(_store, plan.Snapshot, null, ct), Ct);

    private async Task<string> Refusal(SnapshotManifest snapshot) =>
        (await Assert.ThrowsAsync<BootstrapException>(() => Plan(snapshot))).Message;
}
