using System.Globalization;
using System.Text.RegularExpressions;

namespace Daytwo.Agent.Machines.Packages;

/// <summary>The entry in apt's sources that supplies kubeadm. The Kubernetes project has one archive for each minor release.</summary>
/// <remarks>Guarantee: only the <c>v1.NN</c> in its path changes, never a host, a key, an option or another entry.</remarks>
/// <param name="Text">All of the file.</param>
/// <param name="Address">That of the archive, without its scheme and its login.</param>
internal sealed partial record ReleaseSourceEntry(string File, string Text, string Address)
{
    /// <summary>Such as 35; null when the archive has all releases.</summary>
    public int? Minor =>
        MinorInPath().Match(Address) is { Success: true } found ? int.Parse(found.Value, CultureInfo.InvariantCulture) : null;

    /// <param name="sources">The text of each of apt's files.</param>
    /// <param name="archive">As apt prints it.</param>
    /// <returns>Null when no file names it.</returns>
    public static ReleaseSourceEntry? Find(IReadOnlyDictionary<string, string> sources, string archive) =>
        sources.Select(file => new ReleaseSourceEntry(file.Key, file.Value, AddressOf(archive)))
            .FirstOrDefault(entry => entry.Entries().Any(entry.IsOwn));

    /// <summary>The file with the archive of another minor release.</summary>
    public string FileFor(int minor) => string.Concat(Entries().Select(entry => IsOwn(entry) ? Changed(entry, minor) : entry));

    /// <summary>The same without the other entries of the file.</summary>
    public string OnlyFor(int minor) => string.Concat(Entries().Where(IsOwn).Select(entry => Changed(entry, minor)));

    private static string AddressOf(string uri) => SchemeAndLogin().Replace(uri, "").TrimEnd('/');

    /// <summary>Lines; or paragraphs, in the format deb822. Together they are the whole text.</summary>
    private string[] Entries() => (File.EndsWith(".sources", StringComparison.Ordinal) ? AfterParagraph() : AfterLine()).Split(Text);

    private bool IsOwn(string entry) => !Disabled().IsMatch(entry) && Uri().Matches(entry).Any(uri => AddressOf(uri.Value) == Address);

    private string Changed(string entry, int minor) => Uri().Replace(entry, uri =>
    {
        var start = SchemeAndLogin().Match(uri.Value).Length;
        return AddressOf(uri.Value) == Address ? uri.Value[..start] + MinorInPath().Replace(uri.Value[start..], $"{minor}", 1) : uri.Value;
    });

    [GeneratedRegex(@"(?<=/v1\.)[0-9]{1,3}(?=/|\z)")]
    private static partial Regex MinorInPath();

    [GeneratedRegex("^[a-z+]+:/*([^/@]*@)?")]
    private static partial Regex SchemeAndLogin();

    /// <summary>A word with a scheme, before any comment of its line.</summary>
    [GeneratedRegex(@"(?<=^[^#\n]*[\s\]])[a-z+]+:/[^\s#]+", RegexOptions.Multiline)]
    private static partial Regex Uri();

    [GeneratedRegex(@"^Enabled:\s*(no|false)", RegexOptions.Multiline | RegexOptions.IgnoreCase)]
    private static partial Regex Disabled();

    [GeneratedRegex(@"(?<=\n)")]
    private static partial Regex AfterLine();

    [GeneratedRegex(@"(?<=\n\r?\n)")]
    private static partial Regex AfterParagraph();
}
