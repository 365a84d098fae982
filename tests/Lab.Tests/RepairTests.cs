namespace Daytwo.Lab.Tests;

/// <summary>Workers die, and real kubelets, agents and Kubernetes' controllers take part in their repair.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class RepairTests
{
    private const string Ready = "{.status.conditions[?(@.type=='Ready')].status}";

    [Fact]
    public async Task Pool_of_one_reboots_a_worker_that_is_cut_off_and_replaces_a_frozen_one()
    {
        await using var lab = new RepairLab("hung", workers: 1);
        await lab.RequireUp();
        await lab.StartPool("max: 1", "repair: {after: 1m, rebootTimeout: 1m}");
        var first = await lab.AwaitPoolWorker();
        await lab.StartWriter(first);

        var begun = TimeProvider.System.GetTimestamp();
        await lab.Freeze(first);
        await lab.AwaitMove(first);
        TestContext.Current.TestOutputHelper!.WriteLine($"the pod ran elsewhere after {TimeProvider.System.GetElapsedTime(begun).TotalSeconds:0} s");
        Assert.Equal("RebootInstance Replace", await lab.Attempts(first));

        var second = await lab.AwaitPoolWorker(other: first);
        await lab.CutOff(second, obeysReboot: true);
        await AwaitRepaired(lab, second, "RebootInstance");
    }

    [Fact]
    public async Task Pod_never_runs_twice_in_five_partitions()
    {
        await using var lab = new RepairLab("split", workers: 1);
        await lab.RequireUp();
        await lab.StartPool("max: 1", "repair: {after: 1s, rebootTimeout: 1s}");
        var worker = "";
        for (var partition = 0; partition < 5; partition++)
        {
            worker = await lab.AwaitPoolWorker(other: worker);
            await lab.StartWriter(worker);
            await lab.CutOff(worker, obeysReboot: false);
            await lab.AwaitMove(worker);
        }
    }

    [Fact]
    public async Task Worker_outside_pools_is_fenced_by_a_person_rebooted_by_its_agent_and_left_alone_without_the_load_balancer()
    {
        await using var lab = new RepairLab("dead", workers: 2);
        await lab.RequireUp();
        await lab.Until("host/w1", Ready, ready => ready == "True");
        await lab.StartWriter("w1");
        Assert.Equal(2, (await lab.Daytwo("fence", "w1")).Code);
        Assert.Contains("its Node is Ready", (await lab.Daytwo("fence", "w1", "--is-off")).Error, StringComparison.Ordinal);

        (await lab.Lab("cut-power", "w1")).Good();
        await lab.Until("node/w1", Ready, ready => ready != "True");
        Assert.Contains("daytwo fence w1 --is-off", (await lab.Daytwo("status")).Output, StringComparison.Ordinal);
        (await lab.Kubectl("patch", "pod", "db-0", "--type=merge", "-p", "metadata: {finalizers: [example.com/backup]}")).Good();
        Assert.Contains("example.com/backup", (await lab.Daytwo("fence", "w1", "--is-off", "--timeout=45s")).Error, StringComparison.Ordinal);
        (await lab.Kubectl("patch", "pod", "db-0", "--type=merge", "-p", "metadata: {finalizers: null}")).Good();
        (await lab.Daytwo("fence", "w1", "--is-off")).Good();
        await lab.AwaitMove("w1");
        (await lab.Lab("up", "--bare")).Good();
        await lab.Until("node/w1", Ready + "{.spec.taints}", found => found == "True");

        (await lab.Kubectl("patch", "host", "w0", "w1", "--type=merge", "-p", """{"spec": {"repair": {"after": "1s", "maxUnhealthy": 2}}}""")).Good();
        // What is in /run lasts until the next boot.
        await lab.Ssh(
            "w1",
            "mkdir /run/systemd/system/kubelet.service.d && printf '[Service]\\nExecStartPre=/bin/false\\n' > /run/systemd/system/kubelet.service.d/a.conf"
                + " && systemctl daemon-reload && systemctl stop kubelet");
        await AwaitRepaired(lab, "w1", "Restart Reboot");

        await lab.Ssh("lb", "systemctl stop haproxy && sleep 100 && systemctl start haproxy");
        await lab.Until("nodes", $"{{range .items[*]}}{Ready}{{end}}", ready => ready == "TrueTrue");
        await AwaitRepaired(lab, "w1", "Restart Reboot");
        await AwaitRepaired(lab, "w0", "");
    }

    private static Task<string> AwaitRepaired(RepairLab lab, string host, string steps) => lab.Until(
        $"host/{host}", "{.status.repair.attempts[*].step}{.status.repair.message}", found => found == steps, minutes: 6);
}
