using System.Globalization;
using System.Text;

namespace Daytwo.Cli.Output;

/// <summary>Text from elsewhere, for tables: what would move or colour a terminal is shown instead of done.</summary>
internal static class VisibleText
{
    public static string Of(string text) => Escaped(text, keepsColours: false);

    /// <summary>The same for a line of which <see cref="Ink"/> has coloured parts.</summary>
    public static string Line(string text) => Escaped(text, keepsColours: true);

    /// <summary>Also Unicode's line breaks, and what makes a terminal write the rest of a line from right to left.</summary>
    private static bool IsControl(char character) =>
        char.IsControl(character) || character is (>= '\u2028' and <= '\u202e') or (>= '\u2066' and <= '\u2069');

    private static string Escaped(string text, bool keepsColours)
    {
        if (!text.Any(IsControl))
        {
            return text;
        }

        var visible = new StringBuilder();
        foreach (var (index, character) in text.Index())
        {
            _ = character switch
            {
                _ when keepsColours && Ink.StartsWithColour(text.AsSpan(index)) => visible.Append(character),
                '\n' => visible.Append("\\n"),
                '\t' => visible.Append("\\t"),
                _ when char.IsControl(character) => visible.Append(CultureInfo.InvariantCulture, $"\\x{(int)character:x2}"),
                _ when IsControl(character) => visible.Append(CultureInfo.InvariantCulture, $"\\u{(int)character:x4}"),
                _ => visible.Append(character),
            };
        }

        return visible.ToString();
    }
}
