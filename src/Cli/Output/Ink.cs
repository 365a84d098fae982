namespace Daytwo.Cli.Output;

/// <summary>
/// Colours words by what they mean, on terminals; elsewhere they stay as they are. What is coloured also says it in words.
/// </summary>
internal sealed class Ink(bool colour)
{
    private const char Escape = '\e';

    public bool HasColour => colour;

    public string Good(string text) => Paint(text, 32);

    /// <summary>Asks for attention, nothing is broken.</summary>
    public string Heed(string text) => Paint(text, 33);

    public string Bad(string text) => Paint(text, 31);

    /// <summary>Whether a text starts with one of the codes that are written here.</summary>
    public static bool StartsWithColour(ReadOnlySpan<char> text) =>
        text is [Escape, '[', '0', 'm', ..] or [Escape, '[', '3', '1' or '2' or '3', 'm', ..];

    /// <summary>How many columns a text takes.</summary>
    public static int Width(string text)
    {
        var width = 0;
        for (var i = 0; i < text.Length; i++)
        {
            if (StartsWithColour(text.AsSpan(i)))
            {
                i = text.IndexOf('m', i);
            }
            else
            {
                width++;
            }
        }

        return width;
    }

    private string Paint(string text, int code) => colour ? $"{Escape}[{code}m{text}{Escape}[0m" : text;
}
