using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Admission;

/// <summary>How the apiserver calls the webhook for a rule.</summary>
public sealed record RuleWebhook
{
    /// <summary>
    /// What happens to a request when no webhook answers: Ignore allows it, Fail refuses it. Unset, it follows spec.failurePolicy, but
    /// lets the pod network start. The condition FailsClosed says what holds.
    /// </summary>
    public WebhookFailurePolicy? FailurePolicy { get; init; }

    /// <summary>How long the apiserver waits for the webhook.</summary>
    [Range(1, 30), Default]
    public int TimeoutSeconds { get => field == 0 ? 5 : field; init; }
}

/// <summary>What happens to a request when the webhook does not answer.</summary>
public enum WebhookFailurePolicy
{
    Ignore,
    Fail,
}
