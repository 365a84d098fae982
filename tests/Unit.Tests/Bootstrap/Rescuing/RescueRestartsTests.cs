using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Protocol;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Rescuing;

/// <summary>What a rescue restarts, and in which order.</summary>
public sealed class RescueRestartsTests : RescueStory
{
    [Fact]
    public async Task All_certificates_come_first_then_etcd_then_the_API_then_the_rest()
    {
        Expire("c0", "kube-scheduler", "kube-apiserver");
        Expire("c1", "etcd");
        Expire("w0", "kubelet");

        Assert.Equal(4, await Rescue().Run(default));

        Assert.Equal(
            "c0 /kube-scheduler.crt, c0 /kube-apiserver.crt, c1 /etcd.crt, w0 /kubelet.crt, "
                + "c1 etcd, c0 kube-apiserver, c0 kube-scheduler, w0 kubelet",
            Changes);
        Assert.Equal(Changes, string.Join(", ", Progress.Select(line => line.Split(' ')).Select(words => $"{words[0]} {words[^1]}")));
        Assert.Equal(("c0 c1 w0", "c1"), (Machines.Asked(ScriptedMachines.Lock), Machines.Asked(Verbs.ListStartedMembers)));
    }

    [Fact]
    public async Task Nothing_changes_until_each_machine_that_restarts_is_locked()
    {
        Expire("c0", "kube-apiserver");
        Expire("c2", "etcd");
        Machines.Fail("c2", ScriptedMachines.Lock.Name);

        await Assert.ThrowsAsync<HostException>(() => Rescue().Run(default));

        Assert.Empty(Changes);
    }

    [Theory]
    [InlineData("", "", "c0 etcd, c1 etcd, c2 etcd")]
    [InlineData("c1 c2", "", "c1 etcd, c2 etcd, c0 etcd")]
    [InlineData("c0 c1 c2", "c0", "c0 etcd, c1 etcd, c2 etcd, c0 etcd")]
    public async Task Members_without_a_quorum_restart_first_and_one_that_refuses_takes_its_turn(string alone, string refuses, string order)
    {
        foreach (var name in Spec.Controllers.Select(machine => machine.Name))
        {
            Found[name] = Of(name) with { Programs = [Program("etcd")], PendingRestarts = ["etcd"] };
            Machines.Fail(name, Verbs.ListStartedMembers.Name, times: alone.Contains(name, StringComparison.Ordinal) ? 1 : 0);
        }

        Machines.Fail(refuses, Verbs.RestartRescued.Name, times: 1);

        await Rescue().Run(default);

        Assert.Equal(order, Changes);
    }

    [Fact]
    public async Task Member_with_a_quorum_that_fails_to_restart_ends_the_rescue_before_the_next_stops()
    {
        Expire("c0", "etcd");
        Expire("c1", "etcd");
        Machines.Fail("c0", Verbs.RestartRescued.Name, times: 1);

        await Assert.ThrowsAsync<HostException>(() => Rescue().Run(default));

        Assert.Equal("c0", Machines.Asked(Verbs.RestartRescued));
    }

    [Fact]
    public async Task Worker_that_has_failed_is_left_as_it_is()
    {
        Expire("w0", "kubelet", "kube-proxy");
        Expire("w1", "kubelet");
        Machines.Fail("w0", Verbs.InstallCertificate.Name, times: 1);

        Assert.Equal(1, await Rescue().Run(default));

        Assert.Equal("w0 /kubelet.crt, w1 /kubelet.crt, w1 kubelet", Changes);
    }

    [Theory]
    [InlineData("found.service", "noted.service", "found.service")]
    [InlineData(null, "noted.service", "noted.service")]
    [InlineData("", null, null)]
    [InlineData(null, null, null)]
    public async Task Unit_is_the_one_that_was_found_or_else_the_one_in_the_profile(string? found, string? noted, string? restarted)
    {
        FoundProgram[] running = found is null ? [] : [Program("kubelet") with { Unit = found }];
        Found["w0"] = new() { Certificates = [Expired("kubelet")], Programs = running };
        Machines.Profiles["w0"] = noted is null
            ? null
            : ScriptedMachines.Profile("w0") with { Components = [new("kube-proxy", "proxy.service", []), new("kubelet", noted, [])] };

        await Rescue().Run(default);

        Assert.Equal(restarted, Machines.Orders(Verbs.RestartRescued).SingleOrDefault().Order);
    }

    [Fact]
    public async Task Program_with_a_valid_certificate_keeps_running_next_to_one_that_has_ended()
    {
        Found["w0"] = new()
        {
            Programs = [Program("kubelet")],
            Stopped = [Program("kube-proxy")],
            Certificates = [Expired("kubelet") with { NotAfter = Now.AddDays(2) }],
        };

        await Rescue().Run(default);

        Assert.Equal("w0 kube-proxy", Changes);
    }

    [Fact]
    public async Task During_a_rebuild_only_its_machines_get_certificates_and_nothing_starts()
    {
        Expire("c0", "etcd");
        Expire("c1", "etcd");
        Found["c1"] = Of("c1") with { Stopped = [Program("kube-apiserver")] };

        await Rescue(rebuilt: ["c1"]).Run(default);

        Assert.Equal("c1 /etcd.crt", Changes);
    }
}
