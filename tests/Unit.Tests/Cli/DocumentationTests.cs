using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Proof.Files;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli;

/// <summary>What readers copy from a page is accepted.</summary>
public sealed partial class DocumentationTests
{
    private static IEnumerable<(string Name, string Text)> Pages =>
        from page in Directory.EnumerateFiles(Path.Combine(AppContext.BaseDirectory, "documentation"), "*.md", SearchOption.AllDirectories)
        select (Path.GetFileName(page), IndentedBlock().Replace(File.ReadAllText(page), Unindented));

    [Fact]
    public void Commands_on_all_pages_parse()
    {
        var root = DaytwoCommand.Create(DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null));
        var commands =
            (from page in Pages
             from Match block in CodeBlock().Matches(page.Text)
             from Match command in Command().Matches(block.Value.Replace("\\\n", " ", StringComparison.Ordinal))
             select (Page: page.Name, Words: command.Groups["words"].Value)).ToArray();

        var faults = from command in commands
                     from error in root.Parse(command.Words).Errors
                     select $"{command.Page}: daytwo {command.Words}: {error.Message}";
        Assert.True(commands.Length > 60, $"only {commands.Length} commands were found");
        Assert.Equal("", string.Join('\n', faults));
    }

    [Fact]
    public void Objects_on_all_pages_are_valid()
    {
        var objects =
            (from page in Pages
             from Match block in Objects().Matches(page.Text)
             from json in YamlReader.ReadAll(block.Value, page.Name)
             select (Page: page.Name, Read: KnownKinds.Api.Read((JsonObject)json))).ToArray();

        var faults = from item in objects
                     from fault in item.Read.Refusals.Concat(item.Read.Unknown).Concat(KnownKinds.Api.Check(item.Read))
                     select $"{item.Page}: {fault}";
        Assert.True(objects.Length >= 9, $"only {objects.Length} objects were found");
        Assert.Equal("", string.Join('\n', faults));
    }

    private static string Unindented(Match block) =>
        $"\n{block.Value}".Replace($"\n{block.Groups["indent"]}", "\n", StringComparison.Ordinal);

    /// <summary>A block of code in a numbered step.</summary>
    [GeneratedRegex(@"^(?<indent> +)```.*?^ +```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex IndentedBlock();

    [GeneratedRegex("^```.*?^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlock();

    /// <summary>Up to a comment, or to what the shell does with the result.</summary>
    [GeneratedRegex(@"^\s*(\$ )?(sudo )?(\./)?daytwo (?<words>[a-z][^#|&<>\n]*)", RegexOptions.Multiline)]
    private static partial Regex Command();

    /// <summary>Up to the end of the block, or of a document for the shell.</summary>
    [GeneratedRegex("^apiVersion: daytwo.dev/.*?(?=^(```|END))", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Objects();
}
