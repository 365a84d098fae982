using Daytwo.Cel.Types;

namespace Daytwo.Cel.Partial;

/// <summary>An object that an expression may make, such as <c>JSONPatch{…}</c> or <c>Object.spec{…}</c>.</summary>
/// <param name="Type">The name of its type.</param>
/// <param name="Fields">Those that are set.</param>
internal sealed record CelMadeObject(string Type, IReadOnlyDictionary<string, CelMadeField> Fields)
{
    /// <summary>Stands in texts for a part that is not known.</summary>
    public const char Unknown = '\0';
}

/// <summary>What a field of a <see cref="CelMadeObject"/> may be.</summary>
/// <param name="Type">The type of its value; dyn where that is not known.</param>
/// <param name="Texts">All texts that it may be; only <see cref="CelMadeObject.Unknown"/> when it is no text.</param>
internal sealed record CelMadeField(CelType Type, IReadOnlyList<string> Texts);
