using Daytwo.Cel.Values;

namespace Daytwo.Cel.Evaluation;

/// <summary>Finds what a key or index selects from a value.</summary>
internal static class Selection
{
    /// <summary>The value; unset when there is none. That comes with an error only if the key cannot select anything.</summary>
    public static CelValue Of(CelValue value, CelValue key, out CelError? error)
    {
        error = null;
        switch (value.Handle)
        {
            case MapHandle map:
                return map.Find(value.Bits, key);
            case ListHandle list:
                var index = IndexOf(key, out error);
                return index >= 0 && index < list.Count(value.Bits) ? list.Get(value.Bits, (int)index) : default;
            case CelError own:
                error = own;
                return default;
            default:
                return default;
        }
    }

    /// <summary>The error for a key that had to select something, and did not.</summary>
    public static CelError Absent(CelValue value, CelValue key) =>
        new(value.Handle is ListHandle ? $"index out of bounds: {key}" : $"no such key: {key}");

    /// <returns>Negative with an error.</returns>
    private static long IndexOf(CelValue key, out CelError? error)
    {
        error = null;
        switch (key.Kind)
        {
            case CelKind.Int:
                return key.AsInt;
            case CelKind.Double when Numbers.ToIntLossless(key.AsDouble) is { } whole:
                return whole;
            case CelKind.Uint when key.AsUint <= long.MaxValue:
                return (long)key.AsUint;
            case CelKind.Double:
            case CelKind.Uint:
                error = new CelError($"unsupported index value {key} in list");
                return -1;
            default:
                error = new CelError($"unsupported index type '{ValueTypes.TypeOf(key).Name}' in list");
                return -1;
        }
    }
}
