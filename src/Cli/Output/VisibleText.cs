using System.Globalization;
using System.Text;

namespace Daytwo.Cli.Output;

/// <summary>Text from elsewhere, for tables: what would move or colour a terminal is shown instead of done.</summary>
internal static class VisibleText
{
    public static string Of(string text) => text.Any(IsControl) ? Escaped(text) : text;

    /// <summary>Also the characters that make a terminal write the rest of a line from right to left.</summary>
    private static bool IsControl(char character) =>
        char.IsControl(character) || character is (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069');

    private static string Escaped(string text)
    {
        var visible = new StringBuilder();
        foreach (var character in text)
        {
            _ = character switch
            {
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
