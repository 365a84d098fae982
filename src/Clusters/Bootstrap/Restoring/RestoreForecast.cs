namespace Daytwo.Bootstrap.Restoring;

/// <summary>How long a restore takes where the network is fast. The rates are those of <c>./bench restore</c>.</summary>
/// <param name="Preparing">Until the control plane stops.</param>
/// <param name="Away">From then until the API answers again.</param>
public sealed record RestoreForecast(TimeSpan Preparing, TimeSpan Away)
{
    /// <summary>Connecting to the machines and checking them, whatever the size.</summary>
    private const double SecondsToPrepare = 3;

    private const double SecondsToPrepareGiB = 9;

    /// <summary>etcd and the apiservers start. Stopping takes no time, however slow the services are: a restore kills them.</summary>
    private const double SecondsAway = 7;

    /// <summary>Each member builds its index and hashes its data.</summary>
    private const double SecondsAwayForGiB = 5;

    public TimeSpan Total => Preparing + Away;

    public static RestoreForecast Of(RestorePlan plan)
    {
        var size = plan.Snapshot.Plain.Size / (double)(1 << 30);
        return new(
            TimeSpan.FromSeconds(plan.Receivers.Count == 0 ? 0 : Math.Round(SecondsToPrepare + (size * SecondsToPrepareGiB))),
            TimeSpan.FromSeconds(Math.Round(SecondsAway + (size * SecondsAwayForGiB))));
    }
}
