using Daytwo.Cli.Output;
using Daytwo.Cli.Status;
using Daytwo.Status;
using Daytwo.Unit.Tests.Cli.Dashboard;

namespace Daytwo.Unit.Tests.Cli.Status;

public sealed class StatusTextTests
{
    [Theory]
    [InlineData("\n"), InlineData("\r\n"), InlineData("\u0085"), InlineData("\u2028")]
    public void No_text_of_a_report_adds_a_line(string lineBreak)
    {
        var lines = Lines($"first{lineBreak}    second");

        Assert.Equal(Lines("first").Length, lines.Length);
        Assert.Equal(With("first"), With("second"));

        IEnumerable<string> With(string word) => lines.Where(line => line.Contains(word, StringComparison.Ordinal));
    }

    private static string[] Lines(string text)
    {
        var concern = new Concern("Host", text, text, text);
        var report = new StatusReport(Good: false, [], [], [])
        {
            Concerns = [concern, concern.Following(concern)],
            Notices = [concern],
            Versions = new Dictionary<string, int> { [text] = 1 },
            UnknownNodes = [text],
            UncheckedRoles = text,
            Missing = new Dictionary<string, string> { [text] = text },
        };
        using var output = new StringWriter();
        new StatusText(output, new Ink(colour: true), report, SampleCluster.Now).Write();
        return output.ToString().ReplaceLineEndings("\n").Split('\n');
    }
}
