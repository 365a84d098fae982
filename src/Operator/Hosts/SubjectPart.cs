using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Operator.Hosts;

/// <summary>A part of a name in a certificate.</summary>
internal static class SubjectPart
{
    /// <param name="name">The whole name, such as <c>O=system:nodes, CN=system:node:w0</c>.</param>
    /// <param name="type">Such as <c>CN</c>.</param>
    /// <returns>The first value of this type; empty when there is none, or a machine has reported a text that is no name.</returns>
    public static string Of(string? name, string type)
    {
        try
        {
            return Find(name, type);
        }
        catch (CryptographicException)
        {
            return "";
        }
    }

    private static string Find(string? name, string type) => new X500DistinguishedName(name ?? "")
        .EnumerateRelativeDistinguishedNames(reversed: false)
        .Where(part => !part.HasMultipleElements && part.GetSingleElementType().FriendlyName == type)
        .Select(part => part.GetSingleElementValue())
        .FirstOrDefault() ?? "";
}
