using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.Tests.Hosts;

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

    private static Host Host(string name, long epoch) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus { Role = HostRole.Controller, RestoreEpoch = epoch },
    };
}
