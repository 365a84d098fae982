namespace Daytwo.Status;

/// <summary>The cluster answers, and has none of the CRDs whose objects could be shown.</summary>
public sealed class NotInstalledException(string message) : Exception(message);
