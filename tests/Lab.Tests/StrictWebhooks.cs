using Daytwo.Waiting;

namespace Daytwo.Lab.Tests;

/// <summary>Webhooks in a lab, with a rule that refuses every pod and ConfigMap that they could not be asked about.</summary>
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
              mode: Enforce
              webhook: {failurePolicy: Fail}
              match:
                resourceRules:
                - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods, configmaps]}
              validations:
              - {expression: "object.metadata.name != 'refused'", message: this name is refused}
            """);
        await Refuse();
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

    private Task<ProcessResult> Create(string name) => lab.Kubectl("create", "configmap", name, "--dry-run=server");
}
