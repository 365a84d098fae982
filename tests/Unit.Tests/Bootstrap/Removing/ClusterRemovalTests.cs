using Daytwo.Agent.Machines.Keys;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Removing;

public sealed class ClusterRemovalTests : IDisposable
{
    private readonly TestCluster _cluster = new();

    [Fact]
    public async Task Machines_are_left_as_they_were_and_can_be_set_up_again()
    {
        _cluster["w0"].Write("/etc/kubernetes/kubelet.conf.d/mine.conf", "mine");
        var before = _cluster.Spec.Machines.ToDictionary(machine => machine.Name, machine => _cluster[machine.Name].Tree("/"));
        await _cluster.Apply();
        _cluster["c0"].Write("/var/lib/etcd/member/wal/0.wal", "data");

        var removed = await _cluster.Destroy();

        Assert.Equal(["lb", "c0", "c1", "c2", "w0", "w1"], removed);
        Assert.All(before, machine => Assert.Equal(machine.Value, _cluster[machine.Key].Tree("/")));
        Assert.Equal((0, 1), (_cluster["c0"].Containers.Removals, _cluster["w0"].Containers.Removals));
        Assert.Empty(await _cluster.Destroy());
        await _cluster.Apply();
        Assert.All(await _cluster.Plan(), plan => Assert.Empty(plan.Changes));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Keys_of_a_machine_that_was_never_set_up_go_unless_another_installer_has_replaced_them(bool isReplaced)
    {
        var machine = _cluster["c0"];
        await using (var session = await machine.Connect())
        {
            await session.Ask(Verbs.CreateKeys, _cluster.Spec.Name, CancellationToken.None);
        }

        const string Key = "/etc/kubernetes/pki/ca.key";
        _cluster["c1"].Write(Key, "of kubeadm");
        if (isReplaced)
        {
            machine.Write(Key, "of kubeadm");
        }

        Assert.Equal(["c0"], await _cluster.Destroy());

        Assert.Equal(isReplaced ? [Key] : [], ClusterKeys.AllPaths.Append(KeyPaths.SigningCertificate).Where(machine.Files.Exists));
        Assert.True(_cluster["c1"].Files.Exists(Key));
    }

    [Fact]
    public async Task Data_of_etcd_goes_where_its_flags_have_put_it_and_other_files_there_stay()
    {
        await _cluster.Apply();
        var machine = _cluster["c0"];
        machine.Services.Starts["etcd.service"] = "/usr/local/bin/etcd --data-dir=/mnt/data --wal-dir=/mnt/log";
        string[] ofEtcd = ["data/member/snap/db", "data/restore-20260101t120000z/before/snap/db", "log/0-0.wal", "log/1.tmp"];
        string[] ofOthers = ["data/restore-notes/mine", "log/mine.tmp"];
        foreach (var file in ofEtcd.Concat(ofOthers))
        {
            machine.Write("/mnt/" + file, "data");
        }

        await _cluster.Destroy();

        Assert.Equal(ofOthers, ofEtcd.Concat(ofOthers).Where(file => machine.Files.Exists("/mnt/" + file)));
    }

    [Fact]
    public async Task Own_folder_that_is_a_mount_point_is_emptied()
    {
        await _cluster.Apply();
        _cluster["c0"].Write("/proc/mounts", "/dev/vdb /var/lib/daytwo ext4 rw 0 0\n");

        await _cluster.Destroy();

        Assert.Empty(Directory.GetFileSystemEntries(_cluster["c0"].Files.Locate("/var/lib/daytwo")));
    }

    /// <summary>Whoever built the cluster keeps it, with all its data.</summary>
    [Fact]
    public async Task Only_the_agent_leaves_the_machines_of_an_adopted_cluster()
    {
        _cluster["w0"].Write("/var/lib/kubelet/pods/data", "data");
        _cluster["w0"].Write("/etc/kubernetes/pki/ca.key", "mine");
        var before = _cluster["w0"].Tree("/");
        await _cluster["w0"].Adopt("prod");

        var removed = await _cluster.Destroy(_cluster.Spec with { Adopted = true });

        Assert.Equal(["w0"], removed);
        Assert.Equal(before, _cluster["w0"].Tree("/"));
        Assert.Equal(0, _cluster["w0"].Containers.Removals);
    }

    /// <summary>Whoever deletes a line of the spec must not lose a cluster by it.</summary>
    [Fact]
    public async Task Adopted_machine_is_left_alone_when_the_spec_does_not_say_so()
    {
        _cluster["w0"].Write("/etc/kubernetes/kubelet.yaml", "mine");
        _cluster["w0"].Write("/var/lib/kubelet/pods/data", "data");
        await _cluster["w0"].Adopt("prod");
        var before = _cluster["w0"].Tree("/");

        var refused = await Assert.ThrowsAsync<Daytwo.AgentApi.HostException>(() => _cluster.Destroy());

        Assert.StartsWith("w0: someone else set up this machine", refused.Message, StringComparison.Ordinal);
        Assert.Equal(0, _cluster["w0"].Containers.Removals);
        Assert.Equal(before, _cluster["w0"].Tree("/"));
    }

    [Fact]
    public async Task Machine_of_another_cluster_is_refused()
    {
        await _cluster.Apply();
        var profile = _cluster["w1"].Files.Read("/var/lib/daytwo/host.json")!;
        _cluster["w1"].Write("/var/lib/daytwo/host.json", profile.Replace("prod", "stage", StringComparison.Ordinal));

        var refused = await Assert.ThrowsAsync<Daytwo.AgentApi.HostException>(() => _cluster.Destroy());

        Assert.Equal("w1: this machine is w1 of the cluster 'stage', not w1 of 'prod'", refused.Message);
        Assert.All(_cluster.Spec.Machines, machine => Assert.True(_cluster[machine.Name].Files.Exists("/var/lib/daytwo/host.json")));
        Assert.True(_cluster["w1"].Files.Exists("/etc/kubernetes/kubelet.yaml"));
    }

    public void Dispose() => _cluster.Dispose();
}
