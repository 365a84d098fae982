using System.Text;

namespace Daytwo.Cli.Output;

/// <summary>
/// Standard output or error. Machines, stores and files may say anything, so control characters are shown, as <c>\x1b</c>, and not
/// obeyed. Line feeds and tabs pass.
/// </summary>
/// <param name="colours">Whether the colours of <see cref="Ink"/> pass. They can neither hide nor move text.</param>
internal sealed class VisibleWriter(TextWriter inner, bool colours) : TextWriter(inner.FormatProvider)
{
    private TextWriter Inner => inner;

    public override Encoding Encoding => inner.Encoding;

    /// <summary>The writer for data that a program reads: in a file or a pipe, it stays as it is.</summary>
    public static TextWriter ForData(TextWriter writer, bool isTerminal) => isTerminal ? writer : Unfiltered(writer);

    /// <summary>The writer behind the filter.</summary>
    public static TextWriter Unfiltered(TextWriter writer) => writer is VisibleWriter visible ? visible.Inner : writer;

    public override void Write(char value) => Write(value.ToString());

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void Write(ReadOnlySpan<char> buffer) => Write(buffer.ToString());

    public override void Write(string? value) => inner.Write(Filter(value ?? ""));

    /// <summary>One write, so that the lines of several threads do not mix.</summary>
    public override void WriteLine(string? value) => inner.WriteLine(Filter(value ?? ""));

    public override Task WriteAsync(string? value) => inner.WriteAsync(Filter(value ?? ""));

    public override Task WriteLineAsync(string? value) => inner.WriteLineAsync(Filter(value ?? ""));

    public override void Flush() => inner.Flush();

    public override Task FlushAsync() => inner.FlushAsync();

    private static bool IsHidden(char character) => char.IsControl(character) && character is not ('\n' or '\t');

    private string Filter(string text)
    {
        StringBuilder? visible = null;
        var copied = 0;
        for (var i = 0; i < text.Length; i++)
        {
            if (IsHidden(text[i]) && !(colours && Ink.StartsWithColour(text.AsSpan(i))))
            {
                visible ??= new StringBuilder();
                visible.Append(text, copied, i - copied).Append(VisibleText.Of(text[i].ToString()));
                copied = i + 1;
            }
        }

        return visible is null ? text : visible.Append(text, copied, text.Length - copied).ToString();
    }
}
