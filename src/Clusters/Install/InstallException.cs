namespace Daytwo.Install;

/// <summary>Daytwo could not be installed or removed; the message says why and what to do.</summary>
internal sealed class InstallException(string message) : Exception(message);
