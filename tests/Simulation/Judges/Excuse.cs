namespace Daytwo.Simulation.Judges;

/// <summary>
/// Why a rule does not bind on one occasion. It is about one machine or object, and rests on the world or on what a person did: never on
/// what Daytwo says about itself.
/// </summary>
internal readonly record struct Excuse(string Why, bool Applies);
