namespace Daytwo.Objects.Comparison;

/// <summary>Names of fields, such as <c>spec.ports[http].nodePort</c> and <c>metadata.labels[app.kubernetes.io/name]</c>.</summary>
internal static class FieldPath
{
    private const string AnyEntry = "[*]";

    public static string Of(string parent, string name)
    {
        if (parent.Length == 0)
        {
            return name;
        }

        return name.AsSpan().ContainsAny('.', '/') ? $"{parent}[{name}]" : $"{parent}.{name}";
    }

    /// <summary>Whether a path is a field or lies below it.</summary>
    /// <param name="field"><c>[*]</c> in it stands for any entry of a list.</param>
    public static bool IsBelow(ReadOnlySpan<char> path, ReadOnlySpan<char> field)
    {
        var any = field.IndexOf(AnyEntry);
        if (any < 0)
        {
            return path.StartsWith(field) && (path.Length == field.Length || path[field.Length] is '.' or '[');
        }

        if (!path.StartsWith(field[..(any + 1)]))
        {
            return false;
        }

        var end = path[any..].IndexOf(']');
        return end >= 0 && IsBelow(path[(any + end + 1)..], field[(any + AnyEntry.Length)..]);
    }
}
