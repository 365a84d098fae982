namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>Whether everything that a backup needs can be used, such as the Secrets that its spec names.</summary>
/// <param name="Reason">What is wrong, as a reason of conditions; null when nothing is.</param>
/// <param name="Message">What is wrong and what to do. Never quotes a Secret's content.</param>
internal sealed record Prerequisites(string? Reason, string Message)
{
    public static Prerequisites Met { get; } = new(null, "");

    /// <summary>The id of the key that the Secret has now; null for none.</summary>
    public string? KeyId { get; init; }

    public bool AreMet => Reason is null;
}
