using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Rules;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

public sealed class PolicyReaderTests
{
    [Theory]
    [InlineData("1", 1)]
    [InlineData("2", 0)]
    [InlineData(null, 0)]
    public async Task Kept_policy_serves_one_read_and_only_while_the_watch_shows_its_version(string? watched, int reused)
    {
        var ct = TestContext.Current.CancellationToken;
        var world = new RuleWorld();
        world.Settle();
        using var empty = new SweptCluster(TimeProvider.System);
        var reader = new PolicyReader(empty.Client, (type, _) => type == PolicyTypes.ValidatingPolicy ? watched : null);

        reader.KeepForNextStep("rule", world.Made);

        Assert.Equal(reused, (await reader.Read("rule", ct)).Count);
        Assert.Empty(await reader.Read("rule", ct));
    }

    [Theory]
    [InlineData("1", 1)]
    [InlineData(null, 0)]
    public async Task New_rule_gets_only_what_a_watch_shows_and_the_next_read_finds_the_rest(string? watched, int found)
    {
        var ct = TestContext.Current.CancellationToken;
        var world = new RuleWorld();
        world.Settle();
        var policy = world.Made.First(made => made.Type == PolicyTypes.ValidatingPolicy).Live.Json;
        policy["metadata"] = new JsonObject { ["name"] = PolicyName.Of("rule") };
        using var cluster = new SweptCluster(TimeProvider.System);
        var policies = DynamicObject.Resource(PolicyTypes.ValidatingPolicy);
        (await cluster.Client.Create(policies, null, policy, KubernetesJson.Default.JsonObject, ct)).Required();
        var reader = new PolicyReader(cluster.Client, (_, _) => watched);

        Assert.Equal(found, (await reader.ReadWatched("rule", ct)).Count);
        Assert.Single(await reader.Read("rule", ct));
    }
}
