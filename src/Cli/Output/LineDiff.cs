using DiffPlex;
using DiffPlex.Chunkers;

namespace Daytwo.Cli.Output;

/// <summary>What changed between two texts, line by line.</summary>
internal static class LineDiff
{
    /// <summary>Removed lines begin with <c>-</c>, added ones with <c>+</c>; lines that stayed are left out.</summary>
    public static IEnumerable<string> Of(string before, string after)
    {
        // DiffPlex finds no line in an empty text, and its own splitting hides a carriage return.
        var lines = new CustomFunctionChunker(text => text[..^1].Split('\n'));
        var diff = Differ.Instance.CreateDiffs(before + '\n', after + '\n', ignoreWhiteSpace: false, ignoreCase: false, lines);
        return diff.DiffBlocks.SelectMany(block => Enumerable.Concat(
            diff.PiecesOld.Skip(block.DeleteStartA).Take(block.DeleteCountA).Select(line => "-" + line),
            diff.PiecesNew.Skip(block.InsertStartB).Take(block.InsertCountB).Select(line => "+" + line)));
    }
}
