using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>What the Markdown pages refer to exists, so that a renamed file shows where it is still named.</summary>
public sealed partial class DocumentationTests
{
    private static readonly string[] Built = ["/bin/", "/obj/", "/artifacts/", "/.git/"];

    private static IEnumerable<string> Pages => Directory.EnumerateFiles(Repository.Root, "*.md", SearchOption.AllDirectories)
        .Where(page => !IsBuilt(page));

    [Fact]
    public void Relative_links_lead_to_a_file_and_a_heading() =>
        AssertNone(from page in Pages
                   from Match link in Link().Matches(CodeBlock().Replace(File.ReadAllText(page), ""))
                   where !Leads(page, link.Groups["file"].Value, link.Groups["heading"].Value)
                   select $"{Path.GetRelativePath(Repository.Root, page)}: {link.Value}");

    [Fact]
    public void Named_paths_exist() =>
        AssertNone(from page in Pages
                   from Match named in NamedPath().Matches(File.ReadAllText(page))
                   where !Exists(named.Value)
                   select $"{Path.GetRelativePath(Repository.Root, page)}: {named.Value}");

    [Fact]
    public void Pages_that_messages_and_comments_name_exist() =>
        AssertNone(from folder in (string[])["src", "config", "charts", "eng", "tools"]
                   from file in Directory.EnumerateFiles(Path.Combine(Repository.Root, folder), "*", SearchOption.AllDirectories)
                   where Path.GetExtension(file) is ".cs" or ".yaml" or ".txt" or ".sh" && !IsBuilt(file)
                   from Match named in NamedPage().Matches(File.ReadAllText(file))
                   where !Leads(Path.Combine(Repository.Root, "README.md"), named.Groups["file"].Value, named.Groups["heading"].Value)
                   select $"{Path.GetRelativePath(Repository.Root, file)}: {named.Value}");

    [Fact]
    public void Readme_tutorial_and_guides_can_be_read_in_an_hour()
    {
        string[] pages = ["README.md", "docs/tutorial.md", .. Directory.GetFiles(Path.Combine(Source.Folder("docs"), "guides"))];
        var texts = pages.Select(page => File.ReadAllText(Path.Combine(Repository.Root, page)));
        var words = texts.Sum(text => text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Length);

        Assert.InRange(words, 1, 15_000);
    }

    [Fact]
    public void Every_package_is_on_the_page_about_dependencies()
    {
        var page = File.ReadAllText(Path.Combine(Source.Folder("docs"), "internals/dependencies.md"));
        AssertNone(XDocument.Load(Path.Combine(Repository.Root, "Directory.Packages.props")).Descendants("PackageVersion")
            .Select(package => package.Attribute("Include")!.Value)
            .Where(name => !page.Contains(name, StringComparison.Ordinal)));
    }

    [Fact]
    public void Configuration_for_an_adopted_balancer_is_the_one_that_Daytwo_writes()
    {
        var rendered = File.ReadAllText(Path.Combine(Source.Folder("tests"), "Unit.Tests/Bootstrap/Rendering/testdata/lb.txt"));
        var configuration = rendered.Split("haproxy.cfg\n# Written by daytwo.\n")[1].Split("\n==== ")[0];

        var page = File.ReadAllText(Path.Combine(Source.Folder("docs"), "reference/adopting.md"));
        Assert.Contains(configuration, page, StringComparison.Ordinal);
    }

    private static bool IsBuilt(string file) =>
        Built.Any(folder => file[Repository.Root.Length..].Contains(folder, StringComparison.Ordinal));

    private static void AssertNone(IEnumerable<string> missing) => Findings.AssertNone("These are missing", missing);

    private static bool Leads(string page, string file, string heading)
    {
        var target = file.Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, file);
        return heading.Length == 0 ? Path.Exists(target) : File.Exists(target) && Headings(target).Contains(heading);
    }

    /// <summary>Headings as links name them.</summary>
    private static IEnumerable<string> Headings(string page) => CodeBlock().Replace(File.ReadAllText(page), "").Split('\n')
        .Where(line => line.StartsWith('#'))
        .Select(line => NotInHeadings().Replace(line.TrimStart('#').Trim().ToLowerInvariant(), "").Replace(' ', '-'));

    /// <param name="path">From the root of the checkout; a star stands for any name.</param>
    private static bool Exists(string path) => path.Split('/').Aggregate(
        (IEnumerable<string>)[Repository.Root],
        (found, name) => found.Where(Directory.Exists).SelectMany(folder => Directory.EnumerateFileSystemEntries(folder, name))).Any();

    [GeneratedRegex(@"\]\((?!\w+:)(?<file>[^)#\s]*)(#(?<heading>[^)\s]+))?\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"(?<![\w./:-])(benchmarks|config|docs|eng|src|tests|tools)/[\w.*/-]*[\w*]")]
    private static partial Regex NamedPath();

    [GeneratedRegex("^ *```.*?^ *```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlock();

    [GeneratedRegex(@"(?<![\w.])(?<file>docs/[\w/-]+\.md)(#(?<heading>[\w-]+))?")]
    private static partial Regex NamedPage();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotInHeadings();
}
