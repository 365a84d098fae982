namespace Daytwo.Simulation.Judges;

/// <summary>
/// Why a rule does not bind on one occasion. A new one must be about one machine or object, and rest on the world or on what a person did:
/// not on what Daytwo says about itself. docs/internals/simulation.md lists those that fall short.
/// </summary>
internal readonly record struct Excuse(string Why, bool Applies);
