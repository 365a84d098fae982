using System.Security.Cryptography;
using System.Text;
using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Serving;

/// <summary>
/// Admits anyone who can read the terminal or the private file of the person who started the dashboard. Neither the address nor an argument
/// of a program holds a secret, since other users of a machine see those.
/// </summary>
public sealed class Entrance
{
    /// <summary>Without letters and digits that look alike.</summary>
    private const string Letters = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";

    private readonly string _code = RandomNumberGenerator.GetString(Letters, 12);
    private readonly string _key = RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>What a person types once in each browser.</summary>
    public string Code => $"{_code[..4]}-{_code[4..8]}-{_code[8..]}";

    /// <summary>The cookie of those who gave the code; null for everybody else.</summary>
    public string? KeyFor(string? code) => Same(code?.Replace("-", "", StringComparison.Ordinal).Trim().ToUpperInvariant(), _code) ? _key : null;

    public bool Admits(string? key) => Same(key, _key);

    /// <summary>A page that enters by itself. Only its reader may see it.</summary>
    public string File(Uri address) => Html.Of($"""
        <!doctype html><meta charset="utf-8"><meta name="referrer" content="no-referrer"><title>Daytwo</title>
        <form method="post" action="{address.ToString()}enter"><input type="hidden" name="code" value="{_code}"><button>Open the dashboard</button></form>
        <script>document.forms[0].submit()</script>

        """);

    private static bool Same(string? given, string expected) =>
        given is not null && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(given), Encoding.UTF8.GetBytes(expected));
}
