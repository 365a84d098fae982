using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Tests;

public sealed class EndVerdictTests
{
    private static readonly Answer Well = new(default, default, 0, true);

    [Fact]
    public void Healthy_end_passes() => Assert.Empty(EndVerdict.Of([], [], Well));

    [Fact]
    public void Step_that_did_not_end_fails() => Assert.Equal(["step 3"], EndVerdict.Of(["step 3"], [], Well));

    [Fact]
    public void Fault_that_only_the_checker_sees_fails() =>
        Assert.Equal(["at the end, the Node on w0: it is not Ready"], EndVerdict.Of([], [new("w0", "the Node", "it is not Ready")], Well));

    [Fact]
    public void Concern_that_only_status_has_fails() =>
        Assert.Equal(["at the end, status exits with 1: Host c0"], EndVerdict.Of([], [], new(default, default, 1, false, "Host c0")));

    [Fact]
    public void One_problem_fails_the_run()
    {
        using var output = new StringWriter();
        Outcome[] outcomes = [new("writes stay", "9 writes", []), new("all ends", "2 steps", ["step 2"])];

        Assert.Equal(0, Outcome.Report(outcomes[..1], TextWriter.Null));
        Assert.Equal(1, Outcome.Report(outcomes, output));
        Assert.Equal(
            """
            ok      writes stay (9 writes)
            FAILED  all ends (2 steps)
                    - step 2
            1 passed, 1 failed, 0 skipped

            """,
            output.ToString());
    }
}
