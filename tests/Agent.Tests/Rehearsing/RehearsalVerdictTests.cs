using Daytwo.Agent.Rehearsing;

namespace Daytwo.Agent.Tests.Rehearsing;

public sealed class RehearsalVerdictTests
{
    [Fact]
    public void Objects_of_a_damaged_definition_are_not_rehearsed_and_nobody_is_told_to_delete_them()
    {
        const string Definitions = "apiextensions.k8s.io/customresourcedefinitions";
        StoredKey[] stored = [new("a", Definitions, "things.example.com", 1), new("b", "example.com/things", "default/one", 1)];
        var running = new ReleaseView("v1.36.3") { Unreadable = { stored[0] } };

        var result = new RehearsalVerdict(new ClusterContent(stored), running, new ReleaseView("v1.37.1")).Decide();

        Assert.DoesNotContain(result.Findings!, finding => finding.Name == "Unserved/things.example.com");
        Assert.StartsWith("things.example.com: reading them needs their", Assert.Single(result.NotRehearsed!), StringComparison.Ordinal);
    }
}
