using System.Text;

namespace Daytwo.Cli.Output;

/// <summary>Writes to a terminal. Once its window is closed every write fails, and that must not stop a command's cleanup.</summary>
internal sealed class TerminalWriter(TextWriter terminal) : TextWriter(terminal.FormatProvider)
{
    public override Encoding Encoding => terminal.Encoding;

    /// <summary>A failure to write to a file or a pipe stays an error.</summary>
    public static TextWriter Around(TextWriter writer, bool isRedirected) => isRedirected ? writer : new TerminalWriter(writer);

    public override void Write(char value) => Write(value.ToString());

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void WriteLine(string? value) => Write(value + NewLine);

    public override void Write(string? value)
    {
        try
        {
            terminal.Write(value);
        }
        catch (IOException)
        {
            // Nobody is left to read it.
        }
    }
}
