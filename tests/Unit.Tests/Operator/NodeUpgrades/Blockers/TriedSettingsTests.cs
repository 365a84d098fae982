using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers.Given;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

public sealed class TriedSettingsTests
{
    private const string Refuses = "state: Succeeded, settings: {findings: [{name: A}, {name: B}, {name: C}]}";

    [Theory]
    [InlineData("", "c0 --v=2", "ask c0"), InlineData("", "c0", "upgrade c0"), InlineData("", "c0 --v=2", "upgrade c0", "startedAt: T")]
    [InlineData("version: v1.35.9", "c0 --v=2", "upgrade c0"), InlineData("version: v1.35.9", "c0 --v=2 kubeadm=1.35.4", "ask c0")]
    [InlineData("acknowledge: [Untried/c0]", "c0 --v=2; w0 --v=2", "ask w0"), InlineData("", "c0=1.36.3; w0 --v=2", "cordon w0")]
    [InlineData("", "c0=1.36.3 kube-scheduler=1.35.4 --v=2", "upgrade c0"), InlineData("", "c0 --v=2 kube-scheduler=1.35.4", "ask c0")]
    [InlineData("etcd: v3.6.16", "c0 etcd=3.6.15 --name=a", "upgrade c0")]
    public void Settings_are_tried_for_a_minor_release_and_for_kubeadm(string spec, string machines, string next, string status = "") =>
        Assert.Equal(next, Seen(spec, machines, status).Next());

    [Fact]
    public void Servers_and_the_first_worker_are_asked_alone_and_the_others_ten_at_once()
    {
        var seen = Seen("", string.Join("; ", ["c0 --v=2", "c1 --v=2", .. Enumerable.Range(0, 12).Select(number => $"w{number} --v=2")]));
        var asked = new List<int>();
        for (; asked.Count < 9 && seen.Next() != "upgrade c0"; seen = Answered(seen, "state: Succeeded"))
        {
            asked.Add(seen.Effects().Count);
        }

        Assert.Equal([1, 1, 1, 10, 1], asked);
    }

    [Theory, InlineData(299, "", "", "blocked by A B C"), InlineData(300, "", "", "ask c0"), InlineData(0, "bootID: second", "", "ask c0")]
    [InlineData(0, "", "A, B", "blocked by C"), InlineData(0, "", "A, B, C", "ask c0")]
    public void Refusal_stands_five_minutes_or_until_a_reboot_or_its_acknowledgement(int age, string report, string known, string next)
    {
        var status = Answered(Seen("", "c0 --v=2"), Refuses).Upgrade.Status;
        status = status with { Settings = [status.Settings![0] with { TriedAt = Now.AddSeconds(-age) }] };

        Assert.Equal(next, Seen($"acknowledge: [{known}]", "c0 --v=2").With(status).WithHost("c0", $"status: {{{report}}}").Next());
    }

    [Theory, InlineData(0, "A B C"), InlineData(198, "A B"), InlineData(200, "A")]
    public void Status_keeps_200_findings_and_at_least_one_of_each_machine(int others, string kept)
    {
        var findings = string.Join(", ", Enumerable.Repeat("{name: X}", others));
        var seen = Answered(Seen("", "c0 --v=2", $"settings: [{{host: w0, findings: [{findings}]}}]"), Refuses);

        Assert.Equal(kept, seen.Upgrade.Status.Settings![0].Findings.Names());
    }

    [Theory, InlineData("", "ask c0", null), InlineData("state: Succeeded, message: fine", "upgrade c0", null)]
    [InlineData("state: Failed, message: no-space", "blocked by Untried/c0", "no-space")]
    public void Only_an_answer_ends_the_question(string task, string next, string? error)
    {
        var seen = Answered(Seen("", "c0 --v=2"), task);

        Assert.Equal((next, error), (seen.Next(), seen.Upgrade.Status.Settings?[0].Error));
    }

    [Theory]
    [InlineData("upgrade: {}", true), InlineData("plugins: {}", true), InlineData("trySettings: {}", true), InlineData("reboot: {}", false)]
    [InlineData("trial: {step: Begin}", true), InlineData("trial: {step: Undo}", false)]
    public void Task_that_fetches_programs_demands_what_the_first_machine_got(string task, bool demands)
    {
        var first = Answered(Seen("", "c0 --v=2; w0 --v=2"), "state: Succeeded, digests: {kubelet: aa}");
        var known = Answered(first, "state: Succeeded, digests: {kubelet: bb, runc: cc}").Upgrade.Status.Digests;

        var order = (MachineEffect.Order)SameReleases.Demand(new MachineEffect.Order(first.Hosts[0], new HostTaskSpec().With(task)), known);

        Assert.Equal(demands ? ["aa", "cc"] : null, order.Spec.Digests?.Values);
    }

    private static UpgradeSeen Answered(UpgradeSeen seen, string status) => seen.Effects().Cast<MachineEffect.Order>()
        .Aggregate(seen, (last, order) => last.With(last.WithTask(order.Host.Metadata.Name, order.Spec, status).Decided()));
}
