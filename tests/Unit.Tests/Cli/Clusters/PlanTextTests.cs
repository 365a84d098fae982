using Daytwo.AgentApi.State;
using Daytwo.Cli.Clusters;

namespace Daytwo.Unit.Tests.Cli.Clusters;

public sealed class PlanTextTests
{
    [Fact]
    public void Plan_that_ends_a_service_says_what_must_work_first()
    {
        using var text = new StringWriter();

        PlanText.Write(text, [new HostPlan("w0", [new HostChange(ChangeKind.StopService, "kube-proxy.service")])]);

        Assert.Equal(
            """
            w0
              stop kube-proxy.service
            apply this only when something else works in place of kube-proxy.service
            1 change on 1 machine, 0 of them restart a running service

            """,
            text.ToString());
    }
}
