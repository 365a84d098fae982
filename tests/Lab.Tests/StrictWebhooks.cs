using Daytwo.Waiting;

namespace Daytwo.Lab.Tests;

/// <summary>Webhooks in a lab, with a rule that by default refuses every pod and ConfigMap that they could not be asked about.</summary>
internal sealed class StrictWebhooks(TestLab lab)
{
    public async Task Install()
    {
        (await lab.Kubectl("apply", "--server-side", "-k", Path.Combine(AppContext.BaseDirectory, "webhooks"))).Good();
        await lab.Apply(
            """
            apiVersion: daytwo.dev/v1alpha1
            kind: AdmissionRule
            metadata: {name: no-secrets-here}
            spec:
              outlet: Webhook
              match:
                resourceRules:
                - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods, configmaps]}
              validations:
              - {expression: "object.metadata.name != 'refused'", message: this name is refused}
            """);
        await Refuse();
        await FailClosed();
    }

    /// <summary>All machines lose their power. Afterwards the webhooks answer again, and pods can be made.</summary>
    public async Task SurvivePowerCut(params string[] machines)
    {
        (await lab.Lab("cut-power", machines)).Good();
        (await lab.Lab("up", "--bare")).Good();

        await Refuse();
        await FailClosed();
        (await lab.Kubectl("-n", "daytwo-system", "rollout", "status", "deployment/daytwo-webhooks", "--timeout=4m")).Good();
        await TestLab.Until(
            () => lab.Kubectl("run", "allowed", "--image=example.com/a:1", "--dry-run=server", "-o", "name"),
            made => made.Contains("pod/allowed", StringComparison.Ordinal),
            TimeSpan.FromMinutes(3));
    }

    /// <summary>Waits until they answer.</summary>
    public async Task Refuse()
    {
        var poll = new Poll(TimeProvider.System, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(3));
        var answer = await poll.Until(() => Create("refused"), IsRefusal, CancellationToken.None);
        Assert.True(IsRefusal(answer), answer.Output + answer.Error);

        static bool IsRefusal(ProcessResult result) => result.Error.Contains("this name is refused", StringComparison.Ordinal);
    }

    /// <summary>Uninstalls Daytwo while a client writes.</summary>
    /// <returns>What went wrong for the client.</returns>
    public async Task<string> Uninstall()
    {
        var (removal, faults) = (lab.Daytwo("uninstall", "--yes", "--keep-namespace"), "");
        while (!removal.IsCompleted)
        {
            faults += (await Create("allowed")).Error;
        }

        (await removal).Good();
        return faults;
    }

    private Task<string> FailClosed() => lab.Until(
        "admissionrule/no-secrets-here",
        "{.status.conditions[?(@.type=='Ready')].status} {.status.conditions[?(@.type=='FailsClosed')].status}",
        said => said == "True True");

    private Task<ProcessResult> Create(string name) => lab.Kubectl("create", "configmap", name, "--dry-run=server");
}
