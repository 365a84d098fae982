using Daytwo.Crds;
using Daytwo.Operator;
using Daytwo.Operator.AdmissionRules;
using Daytwo.Operator.RuleExceptions;
using Daytwo.Rules;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>A rule with an exception comes into force, and is changed.</summary>
internal static class RuleScenario
{
    public static Task<SweepOutcome> Run(SweptOperator swept)
    {
        var (run, cluster) = (swept.Run, swept.Cluster);
        swept.Install("AdmissionRule");
        cluster.Apply("AdmissionRule", "small", """
            spec: {mode: Warn, validations: [{expression: "!has(object.data)", message: no data}],
              match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}}
            """);
        cluster.Apply("RuleException", "reports", $$"""
            spec: {rules: [small], match: {namespaces: [reports]}, owner: us, reason: they are large, expiresAt: {{run.Now(30)}} }
            """);
        run.Always("the policy never lacks its exception", () => Policy()?.Contains("reports", StringComparison.Ordinal) != false);
        run.Always("a rule is Ready only with its policy", () => !IsReady() || Policy() is not null);
        return swept.While(AddTo, async () =>
        {
            await run.Until("the rule is Ready", IsReady);
            cluster.Apply("AdmissionRule", "small", "spec: {mode: Enforce}");
            await run.Until("the changed rule is Ready", IsReady);
            await run.Until("its fields are checked", () => Is("FieldsChecked"));
            await run.Wait(SweptOperator.AWhile);
            var binding = cluster.Read(PolicyTypes.ValidatingBinding.Path(null, PolicyName.Of("small")))?["spec"];
            return new SweepOutcome(string.Join('\n', [Policy(), binding?.ToJsonString(), cluster.Describe(Kinds.RuleExceptions.Type)]));
        });

        string? Policy() => cluster.Read(PolicyTypes.ValidatingPolicy.Path(null, PolicyName.Of("small")))?["spec"]!.ToJsonString();

        bool IsReady() => Is(ConditionTypes.Ready);

        bool Is(string type) => cluster.Find(Kinds.AdmissionRules, "small") is { Status.Conditions: { } conditions } rule
            && conditions.Any(one => one.Type == type && one.Status == "True"
                && one.ObservedGeneration == rule.Metadata.Generation);
    }

    private static void AddTo(Wiring wiring)
    {
        AdmissionRuleController.AddTo(wiring, "test");
        RuleExceptionController.AddTo(wiring);
    }
}
