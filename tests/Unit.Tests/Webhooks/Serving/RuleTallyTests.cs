using Daytwo.Admission.Requests;
using Daytwo.Crds.Admission.Status;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Serving;

namespace Daytwo.Unit.Tests.Webhooks.Serving;

public sealed class RuleTallyTests
{
    private readonly RuleTally _tally = new(2, DateTimeOffset.UnixEpoch);

    [Fact]
    public void Rule_that_nothing_was_asked_about_says_nothing() => Assert.Null(_tally.Read());

    [Fact]
    public void Verdicts_and_comparisons_are_counted()
    {
        _tally.Count(RuleSeries.Passed);
        _tally.Count(RuleSeries.Passed);
        _tally.Count(RuleSeries.Shadowed);
        _tally.Agree();
        var difference = new OutletDifference { Request = "CREATE pods default/web" };
        _tally.Differ(difference);
        Assert.Equal(new RuleTraffic
        {
            Generation = 2,
            Since = DateTimeOffset.UnixEpoch,
            Counters = new RuleCounters { Allowed = 2, ShadowDenied = 1 },
            Comparison = new OutletComparison { Requests = 2, Differences = 1, LastDifference = difference },
        }, _tally.Read());
    }

    [Fact]
    public void Warnings_and_audits_have_a_counter_each()
    {
        Array.ForEach([RuleSeries.Warned, RuleSeries.Audited, RuleSeries.Audited], _tally.Count);
        Assert.Equal(new RuleCounters { Warned = 1, Audited = 2 }, _tally.Read()!.Counters);
    }

    [Theory]
    [InlineData("", "", 256, "UPDATE pods web", "")]
    [InlineData("default", "status", 257, "UPDATE pods/status default/web", "…")]
    public void Sample_names_the_parts_a_request_has_and_keeps_256_characters(string ns, string below, int said, string named, string mark)
    {
        var request = SampleReviews.Request(SampleReviews.CreatePod());
        request = request with { Namespace = ns, Subresource = below, Operation = AdmissionOperation.Update };
        var sample = DifferenceSample.Of(request, new string('x', said), DateTimeOffset.UnixEpoch);
        Assert.Equal((named, new string('x', 256) + mark), (sample.Request, sample.Webhook));
    }

    [Theory]
    [InlineData("", "pods", "images need a fixed tag", "images need a fixed tag")]
    [InlineData("", "secrets", "hush", "a message about a Secret is not shown")]
    public void Sample_names_the_object_and_quotes_no_Secret(string group, string resource, string said, string shown)
    {
        var request = new AdmissionRequest
        {
            Kind = new(group, "v1", "K"),
            Resource = new(group, "v1", resource),
            Namespace = "default",
            Name = "web",
            Operation = AdmissionOperation.Create,
        };
        var sample = DifferenceSample.Of(request, said, DateTimeOffset.UnixEpoch);
        Assert.Equal(($"CREATE {resource} default/web", shown), (sample.Request, sample.Webhook));
    }
}
