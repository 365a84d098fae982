using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Daytwo.LocalCluster.Processes;
using Daytwo.Tests.Support.Checkout;
using Daytwo.Tests.Support.Timing;

namespace Daytwo.Tests.Support.RealPrograms;

/// <summary>A real Prometheus on loopback with the committed rules.</summary>
internal sealed partial class PrometheusServer : IAsyncDisposable
{
    private readonly ChildProcess _process;
    private readonly HttpClient _http;

    private PrometheusServer(ChildProcess process, int port) =>
        (_process, _http) = (process, new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}/api/v1/") });

    /// <summary>A job that scrapes a process on loopback.</summary>
    public static string Local(int port) => $$"""{job_name: '{{port}}', static_configs: [{targets: ['127.0.0.1:{{port}}']}]}""";

    /// <summary>A job that scrapes an apiserver, or through it.</summary>
    public static string Api(Uri server, string path, string authorityFile, string token) =>
        $$"""{job_name: '{{path}}', scheme: https, metrics_path: '{{path}}', scrape_interval: 5s, authorization: {credentials: {{token.Trim()}} }, """
        + $$"""tls_config: {ca_file: {{authorityFile}} }, static_configs: [{targets: ['{{server.Authority}}']}]}""";

    /// <param name="hurried">Whether alerts fire at once and end at once.</param>
    public static async Task<PrometheusServer> Start(string folder, IEnumerable<string> jobs, bool hurried = true)
    {
        var program = Programs.Require("prometheus");
        var (port, home) = (FreePort.Take(), Directory.CreateDirectory(Path.Combine(folder, $"prometheus-{Guid.NewGuid():n}")).FullName);
        var rules = await File.ReadAllTextAsync(Repository.Path("config", "monitoring", "rules.yaml"));
        await File.WriteAllTextAsync(Path.Combine(home, "rules.yaml"), hurried ? Durations().Replace(rules, "") : rules);
        await File.WriteAllTextAsync(Path.Combine(home, "prometheus.yml"), $"""
            global: {"{"}scrape_interval: 1s, evaluation_interval: 1s{"}"}
            rule_files: [rules.yaml]
            scrape_configs: [{string.Join(", ", jobs)}]
            """);
        string[] arguments =
        [
            $"--config.file={home}/prometheus.yml", $"--storage.tsdb.path={home}/data", $"--web.listen-address=127.0.0.1:{port}",
        ];
        var server = new PrometheusServer(ChildProcess.Start(program.Path, arguments, Path.Combine(home, "log")), port);
        await Eventually.True(server.Answers, "Prometheus answers");
        return server;
    }

    /// <summary>Waits until exactly these alerts fire.</summary>
    public async Task Fires(params string[] alerts)
    {
        var expected = string.Join('\n', alerts.Order(StringComparer.Ordinal));
        await Eventually.Get(Firing, fired => fired == expected, fired => $"\n{fired}\nexpected:\n{expected}");
    }

    /// <summary>Waits until a query has an answer.</summary>
    public Task HasData(string query) => Eventually.Get(() => Query(query), answer => answer != "[]", _ => "no data for " + query);

    /// <summary>The answer to a query, as JSON.</summary>
    public async Task<string> Query(string query) => (await Ask("query?query=" + Uri.EscapeDataString(query)))["result"]!.ToJsonString();

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _process.DisposeAsync();
    }

    private async Task<string> Firing() => string.Join(
        '\n',
        (await Ask("alerts"))["alerts"]!.AsArray()
            .Select(alert => alert!["labels"]!)
            .Select(labels => $"{labels["alertname"]} {labels["name"]}".Trim())
            .Order(StringComparer.Ordinal));

    private async Task<JsonNode> Ask(string what) =>
        (await _http.GetFromJsonAsync<JsonNode>(what, TestContext.Current.CancellationToken))!["data"]!;

    private async Task<bool> Answers()
    {
        try
        {
            return (await _http.GetAsync(new Uri("status/runtimeinfo", UriKind.Relative), TestContext.Current.CancellationToken)).IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    [GeneratedRegex(" +(keep_firing_)?for: .*\n")]
    private static partial Regex Durations();
}
