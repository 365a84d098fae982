using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

/// <summary>All machines are lost; the keys were stored outside.</summary>
public sealed class RecoveredKeysTests : IDisposable
{
    private readonly string _recoveryKey = RecoveryKey.Create();
    private readonly TestCluster _lost = new();
    private readonly TestCluster _new = new();

    [Fact]
    public async Task New_machines_get_the_keys_of_the_lost_ones()
    {
        await _lost.Apply();
        // One controller is enough.
        _lost.Unreachable.Add("c0");
        var backup = await _lost.CopyKeys(RecoveryKey.PublicPart(_recoveryKey));

        await _new.Apply(new RecoveredKeys(backup, _recoveryKey));
        // As after an interruption.
        await _new.Apply(new RecoveredKeys(backup, _recoveryKey));

        Assert.All(
            ["c0", "c1", "c2"],
            name => Assert.Equal(_lost["c1"].Files.Read(KeyPaths.EncryptionConfiguration), _new[name].Files.Read(KeyPaths.EncryptionConfiguration)));
    }

    /// <summary>Surviving kubelets would take an empty API at its word.</summary>
    [Fact]
    public async Task API_stays_stopped_until_a_restore_or_an_apply_without_the_keys()
    {
        await _lost.Apply();
        var keys = new RecoveredKeys(await _lost.CopyKeys(_recoveryKey), _recoveryKey);

        var (first, repeated) = (await _new.Apply(keys), await _new.Apply(keys));
        var stopped = (await _new.Plan()).SelectMany(plan => plan.Changes).Select(change => change.Subject).Distinct().Order();
        await _new.Apply();
        var whileRunning = await _new.Apply(keys);

        Assert.Equal((true, true, false), (first.AwaitsRestore, repeated.AwaitsRestore, whileRunning.AwaitsRestore));
        Assert.Equal(["kube-apiserver.service", "kube-controller-manager.service", "kube-scheduler.service"], stopped);
    }

    [Fact]
    public async Task Plan_with_the_keys_starts_the_services_that_the_run_starts()
    {
        await _lost.Apply();
        var keys = new RecoveredKeys(await _lost.CopyKeys(_recoveryKey), _recoveryKey);

        var planned = await _new.Plan(keys);
        var built = await _new.Apply(keys);

        Assert.Contains("c0 etcd.service", Enabled(planned));
        Assert.Equal(Enabled(built.Done), Enabled(planned));

        static IEnumerable<string> Enabled(IEnumerable<HostPlan> plans) => plans
            .SelectMany(plan => plan.Changes.Where(one => one.Kind == ChangeKind.EnableService).Select(one => $"{plan.Host} {one.Subject}"))
            .Order();
    }

    [Fact]
    public async Task Machines_that_have_other_keys_keep_them()
    {
        await _lost.Apply();
        await _new.Apply();
        var backup = await _lost.CopyKeys(_recoveryKey);

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => _new.Apply(new RecoveredKeys(backup, _recoveryKey)));
        var mistaken = await Assert.ThrowsAsync<BootstrapException>(() => _lost.Apply(new RecoveredKeys(backup with { Cluster = "stage" }, _recoveryKey)));

        Assert.StartsWith("c0, c1, c2 have other keys than those of --keys", refused.Message, StringComparison.Ordinal);
        Assert.Equal("--keys has the keys of the cluster 'stage', but the spec is that of 'prod'", mistaken.Message);
    }

    public void Dispose()
    {
        _lost.Dispose();
        _new.Dispose();
    }
}
