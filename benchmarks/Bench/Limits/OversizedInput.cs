namespace Daytwo.Bench.Limits;

/// <summary>A command whose input is above a limit.</summary>
/// <param name="Name">Part of the figures' names.</param>
/// <param name="Refusal">Words of the message that names the limit.</param>
/// <param name="Words">The arguments of the program.</param>
internal sealed record OversizedInput(string Name, string Refusal, params string[] Words);
