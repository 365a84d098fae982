using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class RestoreHoldTests
{
    [Theory]
    [InlineData("c0", true)]
    [InlineData("e0", true)]
    [InlineData("a0", false)]
    [InlineData("lb", false)]
    [InlineData("of-a-pool", false)]
    public void Only_the_control_plane_holds_work_by_reporting_a_restore(string restored, bool holds)
    {
        var hosts = new[] { "c0", "e0", "a0", "lb", "of-a-pool" }.Select(name => Host(name, name == restored ? 7 : 0)).ToArray();

        var filtered = HostFilter.Apply(hosts, Described.Cluster("c0") with { Etcd = [Described.Machine("e0")] }).All;

        Assert.Equal(holds, RestoreHold.Of(filtered) is not null);
        // A task with another epoch than the machine's own would be refused.
        Assert.Equal(7, filtered.Single(host => host.Metadata.Name == restored).Status.RestoreEpoch);
    }

    [Fact]
    public void Every_machine_holds_work_while_it_is_unknown_which_belong_to_the_control_plane() =>
        Assert.NotNull(RestoreHold.Of(HostFilter.Apply([Host("c0", 0), Host("a0", 7)], null).All));

    /// <summary>It may have been stored before the field had a range, and 'daytwo resume' could not accept it.</summary>
    [Fact]
    public void Epoch_that_is_no_date_is_no_restore() => Assert.Null(RestoreHold.Of([Host("c0", long.MaxValue)]));

    [Fact]
    public void Worker_neither_keeps_new_machines_from_their_Hosts_nor_chooses_their_epoch()
    {
        var worker = Host("a0", 99) with { Spec = new HostSpec { RestoreEpoch = 50 } };
        var controller = Host("c0", 7) with { Spec = new HostSpec { RestoreEpoch = 7 } };

        var missing = MissingHosts.Of(Described.Cluster("c0", "c1"), [], [], [worker, controller]);

        Assert.Equal([("lb", 7), ("c1", 7)], missing.Select(host => (host.Metadata!.Name!, host.Spec!.RestoreEpoch)));
    }

    [Theory]
    [InlineData(7, 6, true), InlineData(7, 7, false), InlineData(7, 8, false)]
    [InlineData(253_402_300_799, 0, true), InlineData(253_402_300_800, 0, false)]
    public void Restore_holds_work_until_a_person_has_resumed_it(long reported, long resumed, bool holds)
    {
        var restored = Host("c1", reported) with { Spec = new HostSpec { RestoreEpoch = resumed } };

        Assert.Equal(holds, RestoreHold.Of([Host("c0", 0), restored]) is not null);
    }

    [Theory, InlineData(HostRole.Controller, true), InlineData(HostRole.Etcd, true), InlineData(HostRole.Worker, false)]
    public void Unfinished_restore_of_the_control_plane_holds_work_and_names_the_first_machine(HostRole role, bool holds)
    {
        var hold = RestoreHold.Of([Host("m0", 0), Restoring("m2", role), Restoring("m1", role)]);

        Assert.Equal(holds ? true : null, hold?.Contains("m1", StringComparison.Ordinal));
    }

    [Theory, InlineData(7, true, "daytwo resume"), InlineData(0, true, "daytwo restore apply"), InlineData(0, false, "Host c2")]
    public async Task What_is_known_of_a_restore_comes_before_a_Host_that_cannot_be_read(long epoch, bool isUnfinished, string named)
    {
        var unreadable = await Task.WhenAll(new[] { "c3", "c2" }.Select(name =>
            Unreadable.Of(Kinds.Hosts, $$"""{"metadata": {"name": "{{name}}"}, "status": {"role": "Toaster"} }""")));

        var hold = RestoreHold.Of([Host("c0", epoch), isUnfinished ? Restoring("c1", HostRole.Controller) : Host("c1", 0), .. unreadable]);

        Assert.Contains(named, hold, StringComparison.Ordinal);
    }

    private static Host Restoring(string name, HostRole role) =>
        Host(name, 0).With($"status: {{role: {role}, health: {{restoreStepAt: T}}}}");

    private static Host Host(string name, long epoch) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus { Role = HostRole.Controller, RestoreEpoch = epoch },
    };
}
