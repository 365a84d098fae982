using System.Text;
using Daytwo.Kubernetes.Yaml;
using FsCheck;
using FsCheck.Fluent;

namespace Daytwo.Unit.Tests.Kubernetes.Yaml;

public sealed class YamlReaderTests
{
    [Theory]
    [InlineData("text", "\"text\"")]
    [InlineData("\"7\"", "\"7\"")]
    [InlineData("'yes'", "\"yes\"")]
    [InlineData("!!str 7", "\"7\"")]
    [InlineData("7", "7")]
    [InlineData("-7", "-7")]
    [InlineData("+7", "7")]
    [InlineData("1_000", "1000")]
    [InlineData("0644", "420")]
    [InlineData("0o17", "15")]
    [InlineData("0x1F", "31")]
    [InlineData("0b101", "5")]
    [InlineData("08", "8")]
    [InlineData("1.5", "1.5")]
    [InlineData("1e3", "1000")]
    [InlineData(".5", "0.5")]
    [InlineData("9223372036854775807", "9223372036854775807")]
    [InlineData("-9223372036854775808", "-9223372036854775808")]
    [InlineData("18446744073709551615", "18446744073709551615")]
    [InlineData("true", "true")]
    [InlineData("Yes", "true")]
    [InlineData("off", "false")]
    [InlineData("~", "null")]
    [InlineData("", "null")]
    [InlineData("1.2.3", "\"1.2.3\"")]
    [InlineData("v1", "\"v1\"")]
    [InlineData("2026-01-02", "\"2026-01-02\"")]
    [InlineData("10:30", "\"10:30\"")]
    [InlineData("--", "\"--\"")]
    [InlineData("-", "[null]")]
    [InlineData("0x", "\"0x\"")]
    [InlineData("1Gi", "\"1Gi\"")]
    [InlineData("y", "true")]
    [InlineData("1.", "1")]
    [InlineData("0X1F", "31")]
    [InlineData("-0x10", "-16")]
    [InlineData("1e400", "\"1e400\"")]
    [InlineData("!!int '7'", "7")]
    [InlineData("!!binary aGVsbG8=", "\"hello\"")]
    public void Scalar_means_what_kubectl_takes_it_for(string scalar, string json) =>
        Assert.Equal($$"""{"v":{{json}}}""", Read(scalar == "-" ? "v:\n-" : $"v: {scalar}"));

    [Fact]
    public void Documents_that_are_empty_are_left_out() =>
        Assert.Equal(2, YamlReader.ReadAll("---\n# nothing\n---\na: 1\n---\n---\nb: 2\n", "f").Count);

    [Fact]
    public void Block_texts_keep_their_lines() => Assert.Equal("""{"a":"x\ny\n","b":"x y"}""", Read("a: |\n  x\n  y\nb: >-\n  x\n  y\n"));

    [Fact]
    public void Anchors_and_merge_keys_are_expanded_and_keys_after_them_win() =>
        Assert.Equal(
            """{"base":{"x":1,"b":2},"one":{"x":1,"b":3},"two":{"x":1,"b":2},"list":[{"x":1,"b":2}]}""",
            Read("base: &b {x: 1, b: 2}\none:\n  <<: *b\n  b: 3\ntwo: *b\nlist: [*b]\n"));

    /// <summary>What kubectl takes, with what it makes of it.</summary>
    [Theory]
    [InlineData("a: [b,\n-c, d]", """{"a":["b","-c","d"]}""")]
    [InlineData("a: {b: c,\nd: e,\n f: g}", """{"a":{"b":"c","d":"e","f":"g"}}""")]
    [InlineData("a:\n  b: [\n  c d\n  e,\n]", """{"a":{"b":["c d e"]}}""")]
    [InlineData("a: [\n\tb,\n\tc]", """{"a":["b","c"]}""")]
    [InlineData("a: {b: &x 1, c: *x}", """{"a":{"b":1,"c":1}}""")]
    [InlineData("a: {b:1, c: http://d:80/e}", """{"a":{"b:1":null,"c":"http://d:80/e"}}""")]
    [InlineData("a: [b: c, d]", """{"a":[{"b":"c"},"d"]}""")]
    [InlineData("a:\tb\t# c", """{"a":"b"}""")]
    [InlineData("a: b\n   \tc", """{"a":"b c"}""")]
    [InlineData("a: b\n  c\n\n  d\ne: f", """{"a":"b c\nd","e":"f"}""")]
    [InlineData("a: b#c\nd: e #f", """{"a":"b#c","d":"e"}""")]
    [InlineData("a: -b\nc: ?d\ne: :f", """{"a":"-b","c":"?d","e":":f"}""")]
    [InlineData("? a\n: b\n? c", """{"a":"b","c":null}""")]
    [InlineData("a:\n- - b\n  - c\n-\n  - d", """{"a":[["b","c"],["d"]]}""")]
    [InlineData(
        "a: >\n  b\n  c\n\n  d\n    e\n  f\ng: >-\n  h\ni: |+\n  j\n\nk: |2\n    l",
        """{"a":"b c\nd\n  e\nf\n","g":"h","i":"j\n\n","k":"  l\n"}""")]
    [InlineData("a: \"b\n  c\n\n  d \\\n  e\"\nf: 'g''h'", """{"a":"b c\nd e","f":"g\u0027h"}""")]
    [InlineData("a: !!str 5\nb: ! 6\nc: !d e", """{"a":"5","b":"6","c":"e"}""")]
    [InlineData("a: b\na: c", """{"a":"c"}""")]
    [InlineData("b: &b {x: 1}\na: {x: 3, <<: *b}", """{"b":{"x":1},"a":{"x":1}}""")]
    [InlineData("a: |\n  b", """{"a":"b\n"}""")]
    [InlineData("%YAML 1.1\n--- # c\na: b\n...\n", """{"a":"b"}""")]
    public void Text_means_what_kubectl_takes_it_for(string yaml, string json)
    {
        Assert.Equal(json, Read(yaml));
        Assert.Equal(json, Read(yaml.Replace("\n", "\r\n", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("{\"a\": 1}{\"a\": 2}")]
    [InlineData("{\"a\": 1}\n{\"a\": 2}\n")]
    [InlineData("{\"a\": 1}\n---\na: 2")]
    [InlineData("a: 1\n---\n{\"a\": 2}")]
    [InlineData("\uFEFFa: 1\n\uFEFF---\n\uFEFFa: 2")]
    [InlineData("---\r\na: 1\r\n---   \r\na: 2\r\n---\r\n")]
    public void Documents_follow_each_other_in_many_ways(string text) =>
        Assert.Equal(["""{"a":1}""", """{"a":2}"""], YamlReader.ReadAll(text, "f").Select(document => document.ToJsonString()));

    [Fact]
    public void Escapes_of_json_are_read() =>
        Assert.Equal("/\u00E9\U0001F600\t", (string?)YamlReader.ReadAll("""{"a": "\/\u00e9\ud83d\ude00\t"}""", "f")[0]["a"]);

    [Fact]
    public void Json_is_yaml_too() => Assert.Equal("""{"a":[1,{"b":null}]}""", Read("{\n\t\"a\": [1, {\"b\": null}]\n}"));

    [Theory]
    [InlineData(
        "a: b: c", "f, line 1, column 5: a second ': ' is not allowed here; put the value in quotes, or indent the line as its neighbours")]
    [InlineData("a: b\nc\nd: e", "f, line 2, column 1: a key is expected here, with ': ' after it")]
    [InlineData("a:\n  b: c\n  d\n    - e\n\n  # f\n  g: h", "f, line 3, column 3: a key is expected here, with ': ' after it")]
    [InlineData("a: - b", "f, line 1, column 4: an entry of a list is not allowed here")]
    [InlineData("a: ? b", "f, line 1, column 4: a key is not allowed here")]
    [InlineData("a: | b", "f, line 1, column 4: a block text begins on the line after | or >")]
    [InlineData("a: b\n\tc", "f, line 1, column 4: a line of the text is indented by a tab; use spaces")]
    [InlineData("a: *.b", "f, line 1, column 4: the name after * has letters, digits, - and _ only")]
    [InlineData("a: 'b\n---\nc", "f, line 1, column 4: the text in quotes has no end before the next document")]
    [InlineData("a: \"\\ud83d\"", "f, line 1, column 4: the text in quotes has an escape that is not a character")]
    [InlineData("\"\\UFFFFFFFF\"", "f, line 1, column 1: what follows has an escape that is not a character")]
    [InlineData(
        " a: b\nc: d", "f, line 2, column 1: the document has ended before this; indent the line as its neighbours, or put --- before it")]
    [InlineData("{}\n{} {\"a\": .nan}", "f, line 2, column 10: the number .nan cannot be said in JSON")]
    [InlineData("a:\n\tb: c", "f, line 2, column 1: the line is indented by a tab; use spaces")]
    [InlineData("a: |\n\tb", "f, line 1, column 4: a block text is indented by a tab; use spaces")]
    [InlineData("```yaml\na: b\n```", "f, line 1: this is a Markdown code fence, not YAML; remove the line")]
    [InlineData("a: b\r\n```\r\n", "f, line 2: this is a Markdown code fence, not YAML; remove the line")]
    [InlineData("  ~~~\n  a: b", "f, line 1: this is a Markdown code fence, not YAML; remove the line")]
    [InlineData("a: |\n  ```\n```", "f, line 3: this is a Markdown code fence, not YAML; remove the line")]
    [InlineData("a: @b", "f, line 1, column 4: no value begins with '@'; put it in quotes")]
    [InlineData("a: \"b", "f, line 1, column 4: the text in quotes has no end")]
    [InlineData("a: \"\\d\"", "f, line 1, column 4: the text in quotes has the unknown escape \\d")]
    [InlineData("a: b\u0000", "f, line 1: this is not YAML: it has the control character U+0000")]
    [InlineData("a: .nan", "f, line 1, column 4: the number .nan cannot be said in JSON")]
    [InlineData("a: *x", "f, line 1, column 4: there is no finished anchor &x before *x")]
    [InlineData("a: &x [*x]", "f, line 1, column 8: there is no finished anchor &x before *x")]
    [InlineData("? {b: 1}\n: 2", "f, line 1, column 3: a key must be a scalar")]
    [InlineData("kind: A\nkind: B", "f, line 2, column 1: a second 'kind': put a line with --- between two objects")]
    [InlineData(
        "a:\u00A0b\nc: d",
        "f, line 2, column 2: a second ': ' is not allowed here; put the value in quotes, or indent the line as its neighbours; line 1 has a no-break space (U+00A0): replace it with a space")]
    [InlineData("<<: 7", "f, line 1, column 1: << needs a map, or a list of maps")]
    public void Text_that_JSON_cannot_say_is_refused_naming_the_place(string yaml, string message) =>
        Assert.Equal(message, Assert.Throws<YamlSyntaxException>(() => YamlReader.ReadAll(yaml, "f")).Message);

    [Fact]
    public void Syntax_error_names_the_place() =>
        Assert.StartsWith(
            "f, line 2, column 2: ",
            Assert.Throws<YamlSyntaxException>(() => YamlReader.ReadAll("a: [1\nb: 2", "f")).Message,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("1: one", "1")]
    [InlineData("1.5: x", "1.5")]
    [InlineData("on: x", "true")]
    [InlineData("'on': x", "on")]
    public void Key_is_the_text_of_what_it_means(string yaml, string key) =>
        Assert.Equal(key, Assert.Single(Assert.Single(YamlReader.ReadAll(yaml, "f")).AsObject()).Key);

    [Fact]
    public void Any_text_is_read_or_refused_in_order() =>
        Prop.ForAll(
                Gen.ArrayOf(
                        Gen.Elements(
                            "a",
                            ": ",
                            "\n",
                            "- ",
                            "  ",
                            "[",
                            "]",
                            "{",
                            "}",
                            ",",
                            "'",
                            "\"",
                            "&x ",
                            "*x",
                            "|",
                            ">",
                            "#",
                            "---\n",
                            "\t",
                            "!!int ",
                            "<<",
                            "?",
                            "%",
                            "\u0007"))
                    .ToArbitrary(),
                parts =>
                {
                    try
                    {
                        YamlReader.ReadAll(string.Concat(parts), "f");
                    }
                    catch (YamlSyntaxException)
                    {
                        // refused, which is an answer
                    }
                }
            )
            .QuickCheckThrowOnFailure();

    [Fact]
    public void Aliases_that_explode_are_refused()
    {
        var bomb = new StringBuilder("a0: &a0 [x,x,x,x,x,x,x,x,x,x]\n");
        for (var i = 1; i < 9; i++)
        {
            bomb.Append("a" + i + ": &a" + i + " [" + string.Join(',', Enumerable.Repeat("*a" + (i - 1), 10)) + "]\n");
        }

        Assert.Contains(
            "expand to more than 1000000 values",
            Assert.Throws<YamlSyntaxException>(() =>
            YamlReader.ReadAll(bomb.ToString(), "f")).Message,
                StringComparison.Ordinal);
    }

    [Fact]
    public void Limit_of_aliases_counts_for_the_whole_text()
    {
        var document = $"a: &a [{string.Join(',', Enumerable.Repeat('x', 999))}]\nb: [{string.Join(',', Enumerable.Repeat("*a", 600))}]\n";

        Assert.Single(YamlReader.ReadAll(document, "f"));
        var refusal = Assert.Throws<YamlSyntaxException>(() => YamlReader.ReadAll($"{document}---\n{document}", "f"));
        Assert.Matches("^f, line 5, .* expand to more than 1000000 values", refusal.Message);
    }

    [Fact]
    public void Nesting_without_end_is_refused() =>
        Assert.Throws<YamlSyntaxException>(() => YamlReader.ReadAll(new string('[', 5000), "f"));

    [Theory]
    [InlineData("", "[", "column 201")]
    [InlineData("{}", "[", "column 203")]
    [InlineData("", "- ", "column 401")]
    public void Nesting_is_refused_at_its_limit_however_much_follows(string before, string level, string column)
    {
        var text = before + string.Concat(Enumerable.Repeat(level, 1_000_000));

        var refusal = Assert.Throws<YamlSyntaxException>(() => YamlReader.ReadAll(text, "f"));

        Assert.Equal($"f, line 1, {column}: nested more than 200 deep", refusal.Message);
    }

    [Fact]
    public void Limit_of_values_counts_for_all_json_values_in_a_row() =>
        Assert.Throws<YamlSyntaxException>(() => YamlReader.ReadAtMost("[1][2][3]", "f", 5));

    private static string Read(string yaml) => Assert.Single(YamlReader.ReadAll(yaml, "f")).ToJsonString();
}
