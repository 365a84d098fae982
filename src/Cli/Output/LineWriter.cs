namespace Daytwo.Cli.Output;

/// <summary>Writes reports that quote machines and objects. Only a call ends a line, so their texts cannot pass for Daytwo's own.</summary>
internal sealed class LineWriter(TextWriter text)
{
    public void WriteLine(string line = "") => text.WriteLine(VisibleText.Line(line));

    /// <summary>A finding, and below it the command for a person to paste.</summary>
    public void WriteRemedy(string finding, string command)
    {
        WriteLine(finding);
        WriteLine("    " + command);
    }

    public void Write(TextTable table) => table.Write(text);
}
