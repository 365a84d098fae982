using System.Globalization;

namespace Daytwo.Cli.Proof.Drills;

/// <summary>What serves the rule during a drill, alone.</summary>
internal enum DrillOutlet
{
    /// <summary>The apiserver; what cannot be judged is refused.</summary>
    Policy,

    /// <summary>
    /// The apiserver, with failurePolicy Ignore on the rule; only where expressions fail is that another outlet than the first.
    /// </summary>
    PolicyFailOpen,

    /// <summary>A webhook; what it does not answer passes.</summary>
    WebhookFailOpen,

    /// <summary>A webhook; what it does not answer is refused.</summary>
    WebhookFailClosed,
}

/// <summary>Says results of drills to people.</summary>
internal static class DrillWords
{
    public static string Words(this DrillOutlet outlet) => outlet switch
    {
        DrillOutlet.Policy => "policy",
        DrillOutlet.PolicyFailOpen => "policy, fail open",
        DrillOutlet.WebhookFailOpen => "webhook, fail open",
        _ => "webhook, fail closed",
    };

    /// <param name="never">What to say when there is none.</param>
    public static string Words(this double? seconds, string never) => seconds switch
    {
        null => never,
        0 => "never wrong",
        { } some => some.ToString("0.0", CultureInfo.InvariantCulture) + " s",
    };
}
