using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

/// <summary>What a restore learns of a member and of its data.</summary>
public sealed class MemberStateTests : IAsyncDisposable
{
    private readonly RestoringMachine _machine = new("etcd");

    [Theory]
    [InlineData(true, 0, 2, null), InlineData(false, 0, null, null), InlineData(true, StandInEtcd.Unavailable, null, 2L)]
    public async Task Member_is_asked_while_it_answers_and_for_its_voters_if_adopted(bool adopted, int status, int? voters, long? stored)
    {
        (await _machine.ServeEtcd()).Status = status;
        _machine.SetAdopted(adopted);
        _machine.Write(Database, DatabaseOf(("a", [1])));
        await _machine.Test.Services.Disable("etcd.service", default);

        var found = await _machine.Restore.Read(default);

        Assert.Equal((voters, stored, stored ?? StandInEtcd.Revision), (found.Voters, found.StoredRevision, found.Revision));
        Assert.Equal((status == 0, false), (found.Starts, found.HasDataFromBefore));
    }

    [Theory]
    [InlineData(true, "3.6.16"), InlineData(false, "3.5.21")]
    public async Task Member_in_an_image_has_the_release_of_its_tag_only_while_it_cannot_be_asked(bool hasNetwork, string release)
    {
        await _machine.ServeEtcd();
        _machine.Machine = _machine.Machine with { HasNetwork = hasNetwork };
        _machine.SetImage("etcd", "3.5.21");

        var found = await _machine.Restore.Read(default);

        Assert.Equal(release, found.Version);
        Assert.Equal((Data, _machine.Test.Disk.FreeBytes, 0), (found.Folder, found.FreeBytes, found.DataBytes));
    }

    [Theory]
    [InlineData(false, false, false), InlineData(true, false, true), InlineData(false, true, true), InlineData(true, true, true)]
    public async Task Member_starts_if_its_unit_is_enabled_or_active(bool enabled, bool active, bool starts)
    {
        var services = _machine.Test.Services;
        await (enabled ? Task.CompletedTask : services.Disable("etcd.service", default));
        await (active ? services.Launch("etcd.service", default) : Task.CompletedTask);

        Assert.Equal((starts, starts), ((await _machine.Restore.Read(default)).Starts, await _machine.Restore.Starts(default)));
    }

    [Theory]
    [InlineData("restore-one/restored member", false, true), InlineData("restore-one/restored", true, false)]
    [InlineData("member", true, true), InlineData("member", false, false)]
    [InlineData("restore-one/before/snap", false, true), InlineData("restore-one/before member", true, false)]
    public async Task Restore_can_be_undone_while_the_data_from_before_is_somewhere(string folders, bool undo, bool expected)
    {
        _machine.Note(RestorePhase.Exchanging, undo: undo);
        Array.ForEach(folders.Split(' '), folder => _machine.Files.CreatePrivateFolder($"{Data}/{folder}"));

        Assert.Equal(expected, (await _machine.Restore.Read(default)).HasDataFromBefore);
    }

    [Fact]
    public void Version_of_the_cluster_is_read_from_the_data()
    {
        var image = new BoltImage().Inline("cluster", ("clusterVersion"u8.ToArray(), "3.6.0"u8.ToArray()));
        _machine.Write(Database, image.Build(digest: false));

        Assert.Equal("3.6.0", OwnData.ClusterVersionOf(_machine.Files, Data, default));
    }

    [Theory]
    [InlineData(null, null, "usual"), InlineData(null, "/told", "told"), InlineData("/own", "/told", "own")]
    public async Task Nodes_are_found_below_the_prefix_of_the_apiserver_or_else_of_the_restore(string? own, string? told, string node)
    {
        var etcd = await _machine.ServeEtcd();
        Array.ForEach(["/registry/minions/usual", "/told/minions/told", "/own/minions/own"], key => etcd.Values[key] = "");
        _machine.Note(RestorePhase.Ready, Order with { EtcdPrefix = told });
        if (own is not null)
        {
            _machine.SetUp("kube-apiserver", "--etcd-prefix=" + own);
        }

        Assert.Equal([node], await Use(member => member.StoredNodes(default)));
    }

    [Fact]
    public async Task Hosts_in_plain_text_get_the_time_of_the_restore_and_keep_the_rest()
    {
        const string hosts = "/registry/daytwo.dev/hosts/";
        var values = (await _machine.ServeEtcd()).Values;
        (values[hosts + "a"], values[hosts + "b"]) = ("k8s:enc:", "{}");
        values[hosts + "c"] = """{"status":{"restoreEpoch":1,"ready":true}}""";

        await Use(member => member.MarkHosts(7, default));

        Assert.Equal("k8s:enc:", values[hosts + "a"]);
        Assert.Equal(7, (int?)JsonNode.Parse(values[hosts + "b"])!["status"]!["restoreEpoch"]);
        Assert.Equal("""{"status":{"restoreEpoch":7,"ready":true}}""", values[hosts + "c"]);
    }

    [Theory]
    [InlineData("k8s:enc:aesgcm:v1:key1:0123456789 a:secret", "k8s:enc:aesgcm:v1:key1"), InlineData("plain", "")]
    public async Task Of_a_stored_Secret_only_its_encryption_is_shown(string value, string shown)
    {
        (await _machine.ServeEtcd()).Values["/registry/secrets/default/one"] = value;

        Assert.Equal(shown, await Use(member => member.StoredSecret("default/one", default)));
        await Assert.ThrowsAsync<HostException>(() => Use(member => member.StoredSecret("one", default)));
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private Task<T> Use<T>(Func<LocalMember, Task<T>> work) => LocalMember.Use(_machine.Files, _machine.Machine.Time, work);
}
