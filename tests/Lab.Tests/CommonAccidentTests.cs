namespace Daytwo.Lab.Tests;

/// <summary>One of the <see cref="AccidentTests"/>, for every run of the tests. The simulation draws the others.</summary>
[Collection(TestLab.Quiet)]
public sealed class CommonAccidentTests(TestLab lab)
{
    [Fact]
    public Task Status_names_a_stopped_etcd_and_is_well_after_the_repair() =>
        new AccidentTrial(lab).Run(AccidentTests.Table["etcd stopped"]);
}
