using Daytwo.AgentApi.Trials;
using Daytwo.Bootstrap.Upgrading;

namespace Daytwo.Unit.Tests.Bootstrap.Upgrading;

public sealed class TrialUndoTests
{
    [Theory]
    [InlineData("Running Running off", null)]
    [InlineData("Prepared Running off", null)]
    [InlineData("Prepared Undone off", null)]
    [InlineData("Prepared Prepared Prepared", null)]
    [InlineData("Prepared Prepared off", "the commit of v1.37.1 may have begun")]
    [InlineData("Prepared Prepared Committed", "the trial of v1.37.1 is committed")]
    [InlineData("off", "no control plane machine that answers")]
    public void Trial_is_undone_only_if_no_machine_can_have_committed(string machines, string? expected)
    {
        var isOff = machines.Split(' ').ToLookup(state => state == "off");
        var known = isOff[false].Select(state =>
            new TrialRecord("1", "v1.36.3", "v1.37.1", Enum.Parse<TrialState>(state), [new(TrialRecord.ApiServer, "", "", "", "")]));

        var refusal = Record.Exception(() => TrialUndo.Choose([.. known], [.. isOff[true]]));

        Assert.Equal(expected, refusal?.Message[..(expected?.Length ?? 0)]);
    }
}
