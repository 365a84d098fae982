using System.Globalization;
using System.Text;

namespace Daytwo.Status.Notifications;

/// <summary>Keeps text from the cluster, which any machine can write, from mentioning people or making links in a chat.</summary>
internal static class ChatText
{
    /// <summary>One line that cannot leave a code block, and has nothing that Slack or Mattermost interpret inside one.</summary>
    public static string Plain(string text, int maxLength)
    {
        var plain = new StringBuilder();
        foreach (var rune in text.Replace("://", "[:]//", StringComparison.Ordinal).EnumerateRunes())
        {
            if (plain.Length >= maxLength)
            {
                return plain.Append('…').ToString();
            }

            var followsWord = plain.Length > 0 && char.IsAsciiLetterOrDigit(plain[^1]);
            plain.Append(rune.Value switch
            {
                // Both replace <!channel> and <url|label> even in code, and entities would be shown as they are by Mattermost.
                '<' => "‹",
                '>' => "›",
                '`' => "'",
                // root@c1 is no mention, and must stay a command that works.
                '@' when !followsWord => "(at)",
                _ when IsInvisible(rune) => " ",
                _ => rune.ToString(),
            });
        }

        return plain.ToString();
    }

    private static bool IsInvisible(Rune rune) => Rune.GetUnicodeCategory(rune)
        is UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;
}
