namespace Daytwo.Cli.Proof;

/// <summary>The request cannot be carried out; the message names file, object or field, and the remedy.</summary>
internal sealed class ProofException(string message, Exception? inner = null) : Exception(message, inner);
