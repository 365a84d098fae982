namespace Daytwo.AgentApi.Renewal;

/// <summary>A renewal that has begun.</summary>
/// <param name="Path">The file of the certificate.</param>
/// <param name="Before">The files as they were.</param>
/// <param name="IsServed">Whether a server shows the certificate.</param>
/// <param name="NeedsRestart">Whether programs read it only when they start.</param>
public sealed record RenewalIntent(string Path, Dictionary<string, string> Before, bool IsServed, bool NeedsRestart);
