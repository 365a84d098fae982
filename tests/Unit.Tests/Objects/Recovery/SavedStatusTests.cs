using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class SavedStatusTests
{
    private const string Job = "Job a | spec: {completions: 5}, status: {succeeded: 2}";
    private const string CronJob = "CronJob a | status: {lastScheduleTime: then, other: x}";
    private const string Balancer = "{loadBalancer: {ingress: [{ip: 192.0.2.1}, {ip: 192.0.2.2}]}}";
    private const string Service = "Service a | status: " + Balancer;

    [Theory]
    [InlineData(Job, "spec: {suspend: true}, " + Unfinished, "{succeeded: 2, failed: 0}")]
    [InlineData(Job, "spec: {suspend: true}", "null")]
    [InlineData(Job, Unfinished, "null")]
    [InlineData(CronJob, Unfinished, "{lastScheduleTime: then}")]
    [InlineData(CronJob, "status: {lastScheduleTime: now}, " + Unfinished, "null")]
    [InlineData("CronJob a | status: {other: x}", Unfinished, "null")]
    [InlineData(Service, Unfinished, Balancer)]
    [InlineData(Service, "status: {loadBalancer: {ingress: [{ip: 192.0.2.9}]}}, " + Unfinished, "null")]
    public void Object_that_exists_gets_a_status_only_if_unfinished_and_not_gone_on_since(string saved, string exists, string expected) =>
        AssertJson(expected, SavedStatus.OfBuiltIn(Draft(saved), isCopy: false, Live(saved.Split('|')[0] + "|" + exists), Cluster()));

    [Theory]
    [InlineData(Job)]
    [InlineData(CronJob)]
    [InlineData(Service)]
    [InlineData("Coupon a | status: {id: 1}")]
    public void Copy_gets_no_status(string saved)
    {
        var step = Step(Copy(saved));

        Assert.Equal((null, null), (step.Status, step.Body!["status"]));
        AssertAnnounced(step);
    }

    [Theory]
    [InlineData("{completions: 5}", "{succeeded: 1, failed: 1}", "{succeeded: 1, failed: 1}", 1)]
    [InlineData("{completions: 5}", "{failed: 2, failedIndexes: '1'}", "{succeeded: 0, failed: 2, failedIndexes: '1'}", 1)]
    [InlineData("{completions: 5}", "{failed: 2, uncountedTerminatedPods: {failed: [a, b]}}", "{succeeded: 0, failed: 4}", 1)]
    [InlineData("{}", "{failed: 2}", "{succeeded: 0, failed: 2}", 1)]
    [InlineData("{}", "{succeeded: 1, failed: 2}", "{succeeded: 0, failed: 2}", 2)]
    public void Job_goes_on_after_the_pods_that_had_ended(string spec, string status, string expected, int notes)
    {
        var step = Step(Request($"Job a | spec: {spec}, status: {status}"));

        AssertJson(expected, step.Status);
        Assert.Equal(notes, step.Notes.Count);
    }

    [Theory]
    [InlineData(Job, true)]
    [InlineData("Job a | spec: {completions: 5, suspend: true}, status: {succeeded: 2}", false)]
    [InlineData("Job a", false)]
    [InlineData(CronJob, false)]
    public void Only_a_running_job_is_held_until_it_has_its_status(string saved, bool isHeld) =>
        Assert.Equal(isHeld, Step(Request(saved)).IsHeld);

    [Theory]
    [InlineData("192.0.2.9", Balancer, "192.0.2.1")]
    [InlineData("192.0.2.2", "null", "192.0.2.2")]
    public void Balancer_gets_its_addresses_unless_another_service_has_one(string taken, string expected, string named)
    {
        var step = Step(Request(Service), Cluster() with { BalancerIps = new HashSet<string> { taken } });

        AssertJson(expected, step.Status);
        AssertNote(named, step.Notes);
    }

    [Theory]
    [InlineData("status: {id: 1, observedGeneration: 4}", null, "{id: 1}")]
    [InlineData("status: {id: 1}", "Coupon a", "{id: 1}")]
    [InlineData("status: {id: 1}", "Coupon a | metadata: {uid: a}", "null")]
    [InlineData("", null, "null")]
    public void Custom_resource_gets_its_status_back_only_in_a_new_life(string saved, string? exists, string expected)
    {
        var draft = Draft("Coupon a | " + saved);

        AssertJson(expected, SavedStatus.OfCustom(draft, isCopy: false, exists is null ? null : Live(exists), hasSubresource: true));
        Assert.Equal((null, "status"), (draft.Body["status"], Fields(draft.Announced)));
    }
}
