using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Lab.Tests;

/// <summary>A small lab with a StatefulSet of one pod. Its processes are counted from the host, which no partition deceives.</summary>
internal sealed class RepairLab : TestLab
{
    /// <summary>For how many seconds the pod sleeps. It tells its process from those of other labs.</summary>
    private readonly string _mark;

    public RepairLab(string purpose, int workers)
        : base(purpose, "--controllers", "1", "--workers", $"{workers}") =>
        _mark = string.Create(CultureInfo.InvariantCulture, $"99{Environment.ProcessId}{purpose.Sum(letter => letter)}");

    public int[] Writers => [.. ProcessTable.Read().Where(process => process.Words.Contains(_mark)).Select(process => process.Id)];

    /// <summary>The pod starts on this Node, and may move to any.</summary>
    public async Task StartWriter(string node)
    {
        (await Kubectl("delete", "statefulset", "db", "--ignore-not-found", "--cascade=foreground")).Good();
        await Apply($$"""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              selector: {matchLabels: {app: db} }
              template:
                metadata: {labels: {app: db} }
                spec:
                  terminationGracePeriodSeconds: 1
                  affinity:
                    nodeAffinity:
                      preferredDuringSchedulingIgnoredDuringExecution:
                      - {weight: 100, preference: {matchFields: [{key: metadata.name, operator: In, values: [{{node}}]}]} }
                  containers: [{name: db, image: "daytwo.dev/lab/pause:1", args: ["{{_mark}}"]}]
            """);
        await AwaitWriter(found => found == node);
        Assert.Single(Writers);
    }

    /// <summary>Waits until the pod runs on another Node. Meanwhile it must never run twice.</summary>
    public async Task AwaitMove(string from)
    {
        var moving = AwaitWriter(node => node != from);
        while (!moving.IsCompleted)
        {
            Assert.InRange(Writers.Length, 0, 1);
            await Task.Delay(Breath);
        }

        await moving;
        Assert.Single(Writers);
    }

    /// <summary>Stops every process of a pool's machine, its init included.</summary>
    public async Task Freeze(string worker)
    {
        var group = $"/daytwo-{Name}-{await MachineOf(worker)}/payload";
        var inside = ProcessTable.Read().Where(one => ProcessTable.Text($"/proc/{one.Id}/cgroup").Contains(group, StringComparison.Ordinal));
        int[] processes = [.. inside.Select(process => process.Id)];
        Assert.Contains(Writers.Single(), processes);
        Array.ForEach(processes, Signals.Pause);
    }

    /// <summary>A pool's machine no longer reaches the load balancer, until it boots again.</summary>
    public async Task CutOff(string worker, bool obeysReboot)
    {
        var root = $"machines/{await MachineOf(worker)}/root";
        // The network of a lab's machine outlasts a reboot, so a unit takes the route away.
        await System.IO.File.WriteAllTextAsync(
            File($"{root}/etc/systemd/system/partition.service"),
            "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=ip route add blackhole 10.240.0.5\nExecStop=ip route del blackhole 10.240.0.5\n");
        var deafen = obeysReboot ? "" : "systemctl mask ctrl-alt-del.target && ";
        await Ssh(await AddressOf(worker), deafen + "systemctl start partition");
    }

    /// <summary>The steps that were tried on a Node, as its events have them.</summary>
    public async Task<string> Attempts(string node) => (await Kubectl(
        "get", "events", $"--field-selector=reason=RepairAttempted,involvedObject.name={node}", "--sort-by=.eventTime", "-o",
        "jsonpath={.items[*].action}")).Good();

    private Task<string> AwaitWriter(Func<string, bool> isRightNode) => Until(
        "pod/db-0", "{.status.phase} {.spec.nodeName}", found => found.Split(' ') is ["Running", var node] && isRightNode(node), minutes: 6);

    private async Task<string> AddressOf(string worker) => (await Kubectl("get", "nodeclaim", worker, "-o", "jsonpath={.status.address}")).Good();

    private async Task<string> MachineOf(string worker) => "i-" + (await AddressOf(worker)).Split('.')[^1];
}
