using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Embedded.Http;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Yaml;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Dashboard;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Output;

/// <summary>What machines, stores and files wrote cannot move the cursor, or hide a line.</summary>
public sealed class ControlCharactersTests : IDisposable
{
    private static readonly string Everything = new([.. Enumerable.Range(0, 0x100).Select(code => (char)code)]);

    private readonly StringWriter _output = new();
    private readonly StringWriter _error = new();

    private Surroundings Terminal =>
        CommandRun.Filtered(new(_output, _error, new FakeTimeProvider(), TerminalOutput: true, TerminalError: true, _ => null));

    public void Dispose()
    {
        _output.Dispose();
        _error.Dispose();
    }

    [Fact]
    public async Task No_way_of_writing_lets_a_control_character_through()
    {
        foreach (var writer in new[] { Terminal.Output, Terminal.Error })
        {
            writer.Write(Everything);
            writer.WriteLine(Everything);
            writer.Write(Everything.AsSpan());
            writer.WriteLine(Everything.ToCharArray());
            writer.Write(new StringBuilder(Everything));
            writer.Write("{0}", Everything);
            Everything.ToList().ForEach(writer.Write);
            await writer.WriteAsync(Everything);
            await writer.WriteLineAsync(Everything);
            await writer.WriteLineAsync(Everything.AsMemory());
        }

        Assert.Equal(['\t', '\n'], $"{_output}{_error}".Where(char.IsControl).Distinct());
        Assert.Equal(20, $"{_output}{_error}".AsSpan().Count(@"\x1a\x1b\x1c"));
    }

    [Fact]
    public void Cell_of_a_table_cannot_reverse_the_cells_after_it() =>
        Assert.Equal(@"a\u202eb\u2067é", VisibleText.Of("a\u202eb\u2067é"));

    [Fact]
    public void Only_the_colours_of_ink_pass()
    {
        var (around, ink) = (Terminal, Terminal.Ink);

        around.Output.Write($"{ink.Bad("a\e[8m")}{ink.Heed("b\e[30m")}{ink.Good("c\e[31;8m")}");

        Assert.Equal("\e[31ma\\x1b[8m\e[0m\e[33mb\\x1b[30m\e[0m\e[32mc\\x1b[31;8m\e[0m", _output.ToString());
    }

    [Fact]
    public void No_colour_passes_where_ink_has_none()
    {
        CommandRun.Filtered(DaytwoProgram.Surroundings(_output, _error)).Output.Write("\e[31ma");

        Assert.Equal("\\x1b[31ma", _output.ToString());
    }

    [Fact]
    public void Progress_line_clears_itself_and_shows_what_its_step_says()
    {
        using (var line = Terminal.Progress())
        {
            line.Report("w0: \e[2J", 0, null);
        }

        Assert.Equal("\r\e[Kw0: \\x1b[2J …\r\e[K", _error.ToString());
    }

    [Fact]
    public async Task Message_of_a_failure_is_filtered() => Assert.Equal(
        "daytwo: \\x1b[2J: no such file\n", (await DaytwoProgram.Run("backup", "objects", "--file", "\e[2J")).Error);

    [Fact]
    public async Task What_a_host_reports_is_shown_and_not_done()
    {
        var host = $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: Host
            metadata: {name: w0}
            spec: {}
            status:
              reportedAt: "{{DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null).Time.GetUtcNow():s}}Z"
              conditions:
              - {type: Ready, status: "False", reason: Broken, message: "all is\e[2K well", lastTransitionTime: "2026-01-01T00:00:00Z"}
            """;
        using var folder = new ScratchFolder();
        using var api = (await SampleCluster.Serve(host, default)).Api;
        var kubeconfig = Path.Combine(folder.Path, "kubeconfig");
        var options = new EmbeddedServerOptions { Listen = new(IPAddress.Loopback, 0), KubeconfigFile = kubeconfig };
        await using var server = await EmbeddedServer.Start(api, options, default);

        var ran = await DaytwoProgram.Run("status", "--kubeconfig", kubeconfig);

        Assert.Contains(@"all is\x1b[2K well", ran.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Documents_keep_every_character(bool isJson)
    {
        var format = isJson ? OutputFormat.Json : OutputFormat.Yaml;
        var document = new JsonObject(Everything.Select(character => KeyValuePair.Create($"a{character}", (JsonNode?)$"b\n{character}")));
        using var unfiltered = new StringWriter();
        new Printer(unfiltered, format).Print(document, KubernetesJson.Default.JsonObject, _ => { });

        Terminal.Printer(format).Print(document, KubernetesJson.Default.JsonObject, _ => { });

        Assert.Equal(unfiltered.ToString(), _output.ToString());
        var read = isJson ? JsonNode.Parse(_output.ToString()) : YamlReader.ReadAll(_output.ToString(), "output").Single();
        Assert.True(JsonNode.DeepEquals(document, read));
    }

    [Fact]
    public async Task Answers_of_cel_keep_every_character()
    {
        var question = new JsonObject { ["id"] = Everything, ["expr"] = "1" }.ToJsonString();

        var ran = await DaytwoProgram.Run(new MemoryStream(Encoding.UTF8.GetBytes(question)), "cel");

        using var answer = JsonDocument.Parse(ran.Output);
        Assert.Equal(Everything, answer.RootElement.GetProperty("id").GetString());
    }
}
