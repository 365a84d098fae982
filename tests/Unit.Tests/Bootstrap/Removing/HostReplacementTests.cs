using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Removing;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Removing;

public sealed class HostReplacementTests : IDisposable
{
    private readonly TestCluster _cluster = new();

    [Fact]
    public async Task New_machine_takes_the_place_of_a_lost_one()
    {
        Assert.True(await IsGone("c1"));
        Assert.True(await IsGone("c1", startAnew: true));
    }

    [Fact]
    public async Task Machine_that_still_has_its_data_is_replaced_by_itself_only_when_asked_for()
    {
        await _cluster.Apply();

        Assert.StartsWith("c1 (10.240.0.11) is not new: it still has what c1 of 'prod' had", await Refused("c1"), StringComparison.Ordinal);
        Assert.False(await IsGone("c1", startAnew: true));
    }

    [Fact]
    public async Task Successor_must_answer()
    {
        _cluster.Unreachable.Add("w0");

        Assert.Contains("No route to host\nw0 is replaced by a new machine that answers ssh", await Refused("w0"), StringComparison.Ordinal);
        Assert.Equal("the spec has no machine 'w7'; it has lb, c0, c1, c2, w0, w1", await Refused("w7"));
    }

    public void Dispose() => _cluster.Dispose();

    private Task<bool> IsGone(string name, bool startAnew = false) =>
        HostReplacement.IsGone(_cluster.Spec, _cluster.Open, name, startAnew, CancellationToken.None);

    private async Task<string> Refused(string name) => (await Assert.ThrowsAsync<BootstrapException>(() => IsGone(name))).Message;
}
