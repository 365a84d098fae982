using System.IO.Compression;
using System.Text;
using Daytwo.Cli;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Rules;

public sealed class RulesCompareLogTests
{
    private const string Event =
        """{"kind":"Event","apiVersion":"audit.k8s.io/v1","stage":"ResponseComplete","verb":"create","annotations":{"validate-ignore.webhooks.daytwo.dev/verdicts":"{\"fixed-tags\":[\"no tag\"]}"}}""";

    [Fact]
    public async Task Packed_log_is_read()
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true))
        {
            gzip.Write(Encoding.UTF8.GetBytes(Event));
        }

        packed.Position = 0;
        var ran = await DaytwoProgram.Run(packed, "rules", "compare-log", "-");
        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains("NOT equal: 1 of 1 live requests", ran.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Last_line_may_be_cut_off() =>
        Assert.Contains("1 of 1 live requests", (await Compare($"{Event}\n{Event[..60]}")).Output, StringComparison.Ordinal);

    [Fact]
    public async Task Log_just_rotated_is_no_error()
    {
        var ran = await Compare("");
        Assert.Equal((ExitCode.Success, ""), (ran.Code, ran.Error));
        Assert.EndsWith("nothing to compare: there are no audit events\n", ran.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2026-12-18 audit", "standard input, line 1, is not an audit event in JSON format")]
    [InlineData("{\"apiVersion\":\"v1\",\"kind\":\"List\"}", "standard input, line 1, is not an audit event in JSON format")]
    [InlineData("{\n}", "standard input, line 1, is not an audit event in JSON format")]
    public async Task Other_text_is_refused(string input, string message) =>
        Assert.Equal(new Ran(ExitCode.Usage, "", $"daytwo: {message}\n"), await Compare(input));

    private static Task<Ran> Compare(string input) =>
        DaytwoProgram.Run(new MemoryStream(Encoding.UTF8.GetBytes(input)), "rules", "compare-log", "-");
}
