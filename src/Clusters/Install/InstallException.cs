namespace Daytwo.Install;

/// <summary>Daytwo could not be installed or removed; the message says why and what to do.</summary>
public sealed class InstallException(string message) : Exception(message);
