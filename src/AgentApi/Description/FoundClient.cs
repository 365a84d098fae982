namespace Daytwo.AgentApi.Description;

/// <summary>A program that logs in to the API with a certificate.</summary>
/// <param name="User">Such as <c>system:kube-scheduler</c>.</param>
/// <param name="Certificate">As <see cref="FoundCertificate.Fingerprint"/> names it.</param>
public sealed record FoundClient(string User, string Certificate);
