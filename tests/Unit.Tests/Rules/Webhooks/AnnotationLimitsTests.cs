using Daytwo.Crds.Admission.Status;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

public sealed class AnnotationLimitsTests
{
    [Fact]
    public void Audit_event_gets_the_first_twenty_messages_of_each_rule()
    {
        string[] messages = [.. Enumerable.Range(0, 21).Select(i => $"m{i}")];
        var written = LoggedVerdicts.Write([new("a", messages), new("b", messages)]);
        var read = LoggedVerdicts.Read($"{WebhookEntry.Domain}/{LoggedVerdicts.Key}", written);
        Assert.Equal([.. messages[..20], .. messages[..20]], read["a"].Concat(read["b"]));
    }

    [Fact]
    public void Counts_in_a_Lease_may_fill_64_KiB_and_no_more()
    {
        static string Written(int name) =>
            new ReplicaReport("replica", "PEM", new Dictionary<string, string>(), default, default)
            {
                Traffic = new Dictionary<string, RuleTraffic> { [new string('r', name)] = new() },
            }.ToAnnotations()[ReplicaReport.TrafficAnnotation];

        var room = (64 * 1024) - Written(0).Length;
        Assert.Equal((64 * 1024, "{}"), (Written(room).Length, Written(room + 1)));
    }
}
