using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Status;
using Daytwo.Status.Dashboard;
using Daytwo.Status.Dashboard.Redacting;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Unit.Tests.Cli.Dashboard;

public sealed partial class PageTests
{
    private static readonly HashSet<string> Fixed = new(StringComparer.Ordinal)
    {
        "apiVersion", "kind", "type", "status", "reason", "role", "phase", "outlet", "result", "schedule", "version", "kubernetesVersion",
        "operatingSystem", "kernelVersion", "rpo", "promised", "duration", "longestGap", "pricePerHour", "level", "capacity", "joinTimeout",
    };

    /// <summary>With DAYTWO_REWRITE_STORIES naming their folder, the expected texts are written anew: then read the difference.</summary>
    [Theory]
    [InlineData("page", false)]
    [InlineData("redacted", true)]
    public void Page_says(string name, bool isRedacted)
    {
        var input = SampleCluster.Read(SampleCluster.Yaml);
        input = isRedacted ? Redaction.Of(input) : input;
        var text = Text(input) + Text(input, isRedacted ? "machines/machine-1" : "machines/cp0") + Text(input, "events");
        if (Environment.GetEnvironmentVariable("DAYTWO_REWRITE_STORIES") is { Length: > 0 } folder)
        {
            File.WriteAllText(Path.Combine(folder, name + ".txt"), text);
        }
        else
        {
            Assert.Equal(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Cli", $"Dashboard/testdata/{name}.txt")), text);
        }
    }

    [Fact]
    public void Redacted_page_has_no_word_that_somebody_chose()
    {
        var documents = YamlReader.ReadAll(SampleCluster.Yaml, "sample");
        var marked = documents.Sum(document => Mark(document, "SECRET"));

        var page = PageDocument.Saved(new ClusterView(Redaction.Of(SampleCluster.Read(documents))), mayCompress: false);

        Assert.True(marked > 80, $"only {marked} words are marked");
        Assert.DoesNotMatch("SECRET|10.240|m7i|deployments", page);
        Assert.Contains("machine-7", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("phase: Trial, trial: {id: a, from: v1.36.3, to: v1.37.1, stage: Running, endsAt: '2030-01-01T00:00:00Z'}", "Trial ends | 2030-01-01")]
    [InlineData("phase: Undone, trial: {id: a, from: v1.36.3, to: v1.37.1, stage: Undone, fault: crashes}", "called off by itself (crashes)")]
    [InlineData("phase: Rehearsing, rehearsal: {result: {findings: [{name: Helm/shop, message: gone}]}}", "Findings | Helm/shop")]
    [InlineData("phase: Rehearsing, rehearsal: {result: {warnings: [no digest]}}", "Warnings | no digest")]
    public void Page_of_an_upgrade_shows_its_rehearsal_and_its_trial(string status, string expected)
    {
        var upgrade = $"kind: NodeUpgrade\nmetadata: {{name: tried}}\nspec: {{version: v1.37.1, trial: 1h}}\nstatus: {{{status}}}";

        var text = Text(SampleCluster.Read($"{SampleCluster.Yaml}\n---\n{upgrade}"), "upgrades/tried");

        Assert.Contains(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    public void Reader_with_few_rights_sees_what_is_missing()
    {
        var refusal = new ApiError(ApiErrorKind.Forbidden, 403, "Forbidden", "User \"eve\" cannot list resource \"hosts\"", [], null);
        var input = SampleCluster.Read(SampleCluster.Yaml);

        var text = Text(input with { Objects = input.Objects with { Hosts = new Listed<Host>([], refusal) } });

        Assert.Contains("You may not read machines: User \"eve\" cannot list resource \"hosts\"", text, StringComparison.Ordinal);
        Assert.Contains("memory-limits", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Markup_in_any_field_stays_text_on_every_page()
    {
        var documents = YamlReader.ReadAll(SampleCluster.Yaml, "sample");
        Assert.True(documents.Sum(document => Mark(document, "\"><blink>")) > 80);

        var page = PageDocument.Saved(new ClusterView(SampleCluster.Read(documents)), mayCompress: false);

        Assert.DoesNotContain("<blink>", page, StringComparison.Ordinal);
        Assert.Contains("&quot;&gt;&lt;blink&gt;", page, StringComparison.Ordinal);
    }

    [Fact]
    public void Default_status_is_like_none()
    {
        Assert.Equal(With("{}"), With("""{"observedGeneration": -1}"""));
        Assert.DoesNotContain("badge good", With("{}"), StringComparison.Ordinal);

        static string With(string status)
        {
            var documents = YamlReader.ReadAll(SampleCluster.Yaml, "sample").ToList();
            documents.ForEach(document => document["status"] = JsonNode.Parse(status));
            return PageDocument.Saved(new ClusterView(SampleCluster.Read(documents)), mayCompress: false);
        }
    }

    [Fact]
    public void Stopped_upgrade_is_not_in_progress_and_a_page_says_each_fault_once()
    {
        var input = SampleCluster.Read(SampleCluster.Yaml.Replace("  upgraded: 4", "  failure: {host: w1}", StringComparison.Ordinal));

        foreach (var page in new[] { Page(input), Page(input, "upgrades/to-1-36") })
        {
            Assert.Contains("<li class=\"stopped\">Workers", page, StringComparison.Ordinal);
            Assert.DoesNotMatch("class=\"now\"|badge busy", page);
            Assert.Equal(1, page.AsSpan().Count("no further worker starts"));
        }
    }

    [Fact]
    public void Rule_with_an_unknown_field_is_in_force_and_a_concern()
    {
        var input = SampleCluster.Read("""
            kind: AdmissionRule
            metadata: {name: tags}
            status: {conditions: [{type: Ready, status: "True"}, {type: Degraded, status: "True", reason: UnknownField, message: no templte}]}
            """);
        input = input with { Objects = input.Objects with { EtcdBackups = SampleCluster.Read(SampleCluster.Yaml).Objects.EtcdBackups } };

        var report = StatusReport.Of(input.Objects, input.Now);

        Assert.Equal((false, true), (report.Good, report.AdmissionRules.Single().InForce));
        Assert.Equal(("UnknownField", "daytwo rules explain tags"), (report.Concerns.Single().Reason, report.Concerns.Single().Command));
        Assert.Contains("no templte", Text(input), StringComparison.Ordinal);
    }

    [Fact]
    public void Cluster_without_agents_has_a_drawing_and_ends_with_a_line_for_each_empty_section()
    {
        var input = SampleCluster.Read(SampleCluster.Yaml);

        var page = Page(input with { Objects = new ClusterObjects { EtcdBackups = input.Objects.EtcdBackups } });

        Assert.Matches("2379.*Backup store", page);
        Assert.Matches("(<section.*</h2><p class=\"empty\">.*<code>.*</p></section>\n){6}</main>", page);
    }

    /// <summary>300 machines with 5,000 certificates, and 2,000 snapshots.</summary>
    [Fact]
    public void Report_with_all_pages_of_a_large_cluster_has_at_most_300_KB()
    {
        var input = LargeCluster.Create(SampleCluster.Now);

        var view = new ClusterView(input);
        var page = PageDocument.Saved(view, mayCompress: true);

        Assert.All(view.Addresses, address => Assert.InRange(PageRendering.Of(view, address).ToString().Length, 100, 200_000));
        Assert.InRange(Encoding.UTF8.GetByteCount(page), 50_000, 300_000);
        Assert.Contains("<small>300</small>", page, StringComparison.Ordinal);
        Assert.Contains("5,000", page, StringComparison.Ordinal);
    }

    [Fact]
    public void Redacted_report_of_a_large_cluster_has_at_most_300_KB_and_says_what_it_leaves_out()
    {
        var view = new ClusterView(Redaction.Of(LargeCluster.Create(SampleCluster.Now)));

        var page = PageDocument.Saved(view, mayCompress: false);

        Assert.InRange(Encoding.UTF8.GetByteCount(page), 50_000, 300_000);
        var kept = view.Machines.Where(machine => page.Contains($"data-page=\"machines/{machine.Name}\"", StringComparison.Ordinal)).ToArray();
        Assert.Equal((12, 3), (kept.Length, kept.Count(machine => machine.Role == Daytwo.Crds.Hosts.HostRole.Controller)));
        Assert.All(view.Machines, machine => Assert.Contains($"id=\"h-{machine.Name}\"", page, StringComparison.Ordinal));
        Assert.Contains("data-page=\"unknown\"><h1>Not in this report</h1>", page, StringComparison.Ordinal);
    }

    /// <summary>A page that changes with every second would be sent to every browser every second.</summary>
    [Fact]
    public void Time_alone_does_not_change_the_page()
    {
        var input = SampleCluster.Read(SampleCluster.Yaml);

        Assert.Equal(Page(input), Page(input with { Now = input.Now.AddSeconds(20) }));
    }

    /// <summary>Marks names, addresses, files and messages: all texts but those of a fixed set, and times.</summary>
    private static int Mark(JsonNode node, string mark)
    {
        var count = 0;
        foreach (var (key, value) in node is JsonObject parts ? parts.ToArray() : [])
        {
            if (value is JsonValue text && text.GetValueKind() == JsonValueKind.String)
            {
                var isFree = !Fixed.Contains(key) && !Enum.TryParse<UpgradePhase>((string)text!, out _)
                    && !DateTimeOffset.TryParse((string)text!, CultureInfo.InvariantCulture, out _);
                if (isFree || (key == "reason" && ((string)text!).Contains(' ', StringComparison.Ordinal)))
                {
                    node[key] = (string)text! + mark;
                    count++;
                }
            }
            else if (value is not null)
            {
                count += Mark(value, mark);
            }
        }

        return count + (node as JsonArray ?? []).OfType<JsonNode>().Where(item => item is not JsonValue).Sum(item => Mark(item, mark));
    }

    private static string Page(PageInput input, string address = "") => PageRendering.Of(new ClusterView(input), address).ToString();

    /// <summary>What a person reads, a line for each block.</summary>
    private static string Text(PageInput input, string address = "")
    {
        var html = Cell().Replace(Page(input, address), " | ");
        var lines = WebUtility.HtmlDecode(Tag().Replace(Block().Replace(html, "\n"), "")).Split('\n');
        return string.Join('\n', lines.Select(line => line.Trim()).Where(line => line.Length > 0)) + "\n";
    }

    [GeneratedRegex("<(/?(section|article|li|p|h1|h2|h3|div|ul|ol|tr|text|title)\\b)[^>]*>")]
    private static partial Regex Block();

    [GeneratedRegex("<(td|th|dd)>|(?<=</a>)(?=<a )")]
    private static partial Regex Cell();

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tag();
}
