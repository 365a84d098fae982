using System.Globalization;

namespace Daytwo.Lab.Tests.Trials;

/// <summary>Trials that nobody ends.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class UnattendedTrialTests
{
    [Fact]
    public async Task New_machines_fit_in_failed_requests_undo_it_and_time_commits_it()
    {
        await using var lab = new TestLab("own", "--workers", "1", "--kubernetes", "v1.36.3");
        await lab.RequireUp();
        var scene = new TrialScene(lab.Name, "v1.36.3", "v1.37.1", "c0", "c1", "c2");
        await scene.Begin();

        await lab.StartPool("max: 1");
        await lab.AwaitPoolWorker();
        await lab.LoseAndReplace("c1");
        await lab.Until("host/c1", "{.status.trial.programs}", programs => programs.Contains("kube-scheduler", StringComparison.Ordinal));
        await scene.Await("Trial");

        // The power cut has cost requests, too.
        var failed = await scene.Kubectl("get", "nodeupgrade/next", "-o", "jsonpath=0{.status.probe.failed}");
        await scene.Begin($", maxFailedRequests: {int.Parse(failed, CultureInfo.InvariantCulture) + 5}");
        await lab.Ssh("lb", "systemctl stop haproxy && sleep 4 && systemctl start haproxy");
        await scene.Await("Undone");
        Assert.Contains("spec.maxFailedRequests allows", (await lab.Daytwo("status")).Output, StringComparison.Ordinal);

        await scene.Kubectl("patch", "nodeupgrade/next", "--type=merge", "-p", "spec: {trial: 60s, maxFailedRequests: null}");
        await scene.Await("Complete");
    }
}
