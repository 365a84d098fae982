using System.Text.Json.Nodes;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary>Drills on a real control plane: what gets through and what does not while the webhook is broken, outlet by outlet.</summary>
public sealed class RulesDrillsTests
{
    [Fact, Trait("tier", "long")]
    public async Task Killed_webhook_lets_pass_or_refuses_as_its_failure_policy_says_and_never_touches_the_policy() => Broken(
        "replica-killed", "connection refused", await Drills("replica-killed"));

    [Fact, Trait("tier", "long")]
    public async Task Webhook_that_is_slow_or_silent_or_whose_certificate_has_expired_does_the_same()
    {
        var (drills, output) = await Drills("certificate-expired", "slow-webhook", "silent-webhook");

        Broken("certificate-expired", "certificate has expired", (drills, output));
        Broken("silent-webhook", "", (drills, output));
        Assert.Equal((0, 0, 0), Wrong(Outlet(drills, "slow-webhook", "WebhookFailClosed")));
    }

    [Fact, Trait("tier", "long")]
    public async Task Rule_over_its_budget_refuses_or_lets_pass_as_its_failure_policy_says()
    {
        var (drills, output) = await Drills("over-budget");

        foreach (var closed in new[] { "Policy", "WebhookFailClosed" })
        {
            Assert.True(Wrong(Outlet(drills, "over-budget", closed)) is { Gap: 0, Outage: > 0 }, output);
            Assert.Contains("cost limit exceeded", Errors(Outlet(drills, "over-budget", closed)), StringComparison.Ordinal);
        }

        Assert.True(Wrong(Outlet(drills, "over-budget", "PolicyFailOpen")) is { Gap: > 0, Outage: 0 }, output);
        Assert.True(Wrong(Outlet(drills, "over-budget", "WebhookFailOpen")) is { Gap: > 0, Outage: 0 }, output);
    }

    private static async Task<(JsonArray Drills, string Output)> Drills(params string[] names)
    {
        Programs.Require("etcd");
        Programs.Require("kube-apiserver");
        var result = await DaytwoProgram.Run(
        [
            "rules", "compare", "--local", "-f", Repository.Path("config", "rules", "no_latest_tag.yaml"), "--generate", "20", "-o", "json",
            .. names.SelectMany(name => new[] { "--drill", name }),
        ]);
        return (JsonNode.Parse(result.Good())!["drills"]!.AsArray(), result.Output);
    }

    /// <summary>While nobody answers, requests pass or are refused by the failure policy; the policy inside apiservers goes on.</summary>
    private static void Broken(string drill, string error, (JsonArray Drills, string Output) found)
    {
        Assert.Equal((0, 0, 0), Wrong(Outlet(found.Drills, drill, "Policy")));
        Assert.True(Wrong(Outlet(found.Drills, drill, "WebhookFailOpen")) is { Gap: > 0, Outage: 0, Unjudged: 0 }, found.Output);
        Assert.True(Wrong(Outlet(found.Drills, drill, "WebhookFailClosed")) is { Gap: 0, Outage: > 0, Unjudged: > 0 }, found.Output);
        Assert.Contains(error, Errors(Outlet(found.Drills, drill, "WebhookFailClosed")), StringComparison.Ordinal);
    }

    private static JsonNode Outlet(JsonArray drills, string drill, string outlet) =>
        drills.Single(item => (string?)item!["name"] == drill)!["outlets"]!.AsArray().Single(item => (string?)item!["outlet"] == outlet)!;

    private static (int Gap, int Outage, int Unjudged) Wrong(JsonNode outlet) =>
        ((int)outlet["gap"]!, (int)outlet["outage"]!, (int)outlet["unjudged"]!);

    private static string Errors(JsonNode outlet) =>
        outlet["errors"]!.ToJsonString(
            new System.Text.Json.JsonSerializerOptions { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
}
