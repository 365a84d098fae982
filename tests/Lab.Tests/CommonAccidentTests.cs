namespace Daytwo.Lab.Tests;

/// <summary>Five of the <see cref="AccidentTests"/>, for every run of the tests.</summary>
[Collection(TestLab.Quiet)]
public sealed class CommonAccidentTests(TestLab lab)
{
    [Theory]
    [InlineData("etcd stopped")]
    [InlineData("containerd frozen")]
    [InlineData("controller cut off from its peers")]
    [InlineData("agent frozen")]
    [InlineData("haproxy stopped")]
    public Task Status_names_the_cause_and_is_well_after_the_repair(string accident) =>
        new AccidentTrial(lab).Run(AccidentTests.Table[accident]);
}
