using Daytwo.Soak.Checker;

namespace Daytwo.Soak.Tests;

public sealed class MachineProbeTests
{
    [Fact]
    public void Machine_that_works_has_no_fault() =>
        Assert.Empty(MachineProbe.Faults("c0", "service etcd active S\ndisk 200000 4096\nnetwork yes\n"));

    [Theory]
    [InlineData("service etcd active T", "etcd on c0: it is frozen")]
    [InlineData("service etcd inactive none", "etcd on c0: it does not run")]
    [InlineData("service etcd activating S", "etcd on c0: it does not run")]
    [InlineData("disk 3 4096", "the disk on c0: it is full")]
    [InlineData("network no", "the network on c0: the balancer cannot be reached")]
    public void Fault_is_seen(string line, string fault) => Assert.Equal(fault, Assert.Single(MachineProbe.Faults("c0", line)).ToString());

    [Fact]
    public void Line_that_is_not_understood_is_not_well() => Assert.Throws<SoakException>(() => MachineProbe.Faults("c0", "disk").ToList());
}
