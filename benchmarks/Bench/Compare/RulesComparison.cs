using Daytwo.Bench.Measuring;
using Daytwo.Bench.Webhooks;

namespace Daytwo.Bench.Compare;

/// <summary>
/// From the start of an operator until 1,000 AdmissionRules are Ready, beside <c>kubectl apply</c> of their policies and bindings in
/// another new cluster. kubectl writes no status and no event, and does not wait until the policies are in force.
/// </summary>
internal sealed class RulesComparison : IComparison
{
    private const int Rules = 1_000;
    private const string Made =
        "validatingadmissionpolicies,validatingadmissionpolicybindings,mutatingadmissionpolicies,mutatingadmissionpolicybindings";

    public static string Name => "rules";

    public static string Description => "1,000 AdmissionRules until all are Ready, beside kubectl apply of their policies";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        double ours;
        string policies;
        await using (var cluster = await BareCluster.Start(setting, ct))
        {
            ours = (await PolicyRules.UntilReady(cluster, Rules, ct)).Seconds;
            policies = await cluster.Kubectl.Export([Made, "--field-selector=metadata.name!=canary.daytwo.dev"], ct);
        }

        await using var empty = await BareCluster.Start(setting, ct);
        var file = Path.Combine(empty.Folder, "policies.json");
        await File.WriteAllTextAsync(file, policies, ct);
        var kubectl = await Seconds.Of(() => empty.Kubectl.Run(["apply", "-f", file], ct));
        setting.Say($"{Name}: ours {ours:0.0} s, kubectl {kubectl:0.0} s");
        return [new($"{Name}.ready", "s", [ours], [kubectl], 3.5) { Sides = ("ours", "kubectl"), Aim = 1.5 }];
    }
}
