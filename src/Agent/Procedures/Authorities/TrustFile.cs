using System.Text;
using System.Text.RegularExpressions;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.Authorities;

/// <summary>Changes which CAs a file lists: a bundle in PEM, or a kubeconfig that embeds one.</summary>
/// <remarks>Guarantee: other CAs and all other text stay, and a file that lists none of the given CAs does not change.</remarks>
internal static partial class TrustFile
{
    /// <param name="present">The CAs that may have to go, PEM.</param>
    /// <param name="wanted">The CAs that come first afterwards, PEM.</param>
    /// <exception cref="HostException">The file is damaged.</exception>
    public static string With(string path, string text, IEnumerable<string> present, IReadOnlyList<string> wanted)
    {
        var ours = present.Concat(wanted).Select(AuthorityId.Of).ToHashSet(StringComparer.Ordinal);
        try
        {
            return Embedded().IsMatch(text)
                ? Embedded().Replace(text, data => Convert.ToBase64String(
                    Encoding.UTF8.GetBytes(Bundle(Encoding.UTF8.GetString(Convert.FromBase64String(data.Value))))))
                : Bundle(text);
        }
        catch (FormatException e)
        {
            throw new HostException($"{path} has a CA certificate that cannot be read: repair it, and write base64 on one line", e);
        }

        string Bundle(string pem)
        {
            var others = pem;
            foreach (var block in PemDocument.Read(path, pem).Blocks.Where(PemDocument.IsTrusted).Reverse())
            {
                if (ours.Contains(AuthorityId.Of(block.ToPem())))
                {
                    others = others[..block.Location.Start] + others[block.Location.End..];
                }
            }

            return others == pem ? pem : string.Concat(wanted.Select(certificate => certificate.TrimEnd() + "\n")) + others;
        }
    }

    /// <summary>Whether an embedded value is written so that it is found in the kubeconfig's text.</summary>
    public static bool CanChange(string kubeconfig, string data) => Embedded().Matches(kubeconfig).Any(found => found.Value == data);

    [GeneratedRegex("""(?<=certificate-authority-data"?:[ \t]*["']?)[A-Za-z0-9+/=]+""")]
    private static partial Regex Embedded();
}
