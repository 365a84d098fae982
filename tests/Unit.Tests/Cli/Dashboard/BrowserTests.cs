using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Status.Dashboard;
using Daytwo.Status.Dashboard.Rendering;
using Daytwo.Status.Dashboard.Serving;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Cli.Dashboard;

/// <summary>The pages as a person sees them. Each test is skipped where there is no chromium.</summary>
public sealed class BrowserTests(BrowserTests.SharedBrowser shared) : IClassFixture<BrowserTests.SharedBrowser>, IAsyncLifetime
{
    private const string FirstCell = "document.querySelector('tbody tr:not([hidden]) td').textContent";

    private static readonly (string Address, string Text)[] Pages =
    [
        ("machines", "Load balancer"), ("machines/cp0", "/var/lib/etcd"), ("machines/w2", "second power supply"), ("etcd", "8% of 2.00 GiB"),
        ("backups", "missed 2 times"), ("backups/prod", "prod-20261210-0000"), ("certificates", "CN=system:node:w1"),
        ("rotations", "0 of 23"), ("rotations/certificates", "66% of the lifetime"), ("upgrades", "3 of 14,250 requests failed"),
        ("upgrades/to-1-36", "Runs the release"), ("pools", "$0.1638 per hour"), ("pools/burst", "m7i.large (spot)"), ("rules", "37 refused"),
        ("rules/fixed-tags", "object.sepc.x"), ("events", "BackupSucceeded"), ("operator", "No Lease"), ("nowhere", "No such page"),
        ("", "3 things need attention"),
    ];

    private readonly string _file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName() + ".html");
    private EmbeddedApi? _api;
    private KubernetesClient _client = null!;
    private DashboardServer? _server;
    private Browser _browser = null!;
    private Tab _tab = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _browser = shared.Browser ??= await Browser.Start(Ct);

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }

        _api?.Dispose();
        File.Delete(_file);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_page_shows_its_part_and_fits_the_screen(bool isLive)
    {
        await (isLive ? OpenLive("") : OpenSaved(SampleCluster.Read(SampleCluster.Yaml), ""));
        var width = isLive ? 1280 : 400;
        await _tab.Resize(width, 900, Ct);
        foreach (var (address, text) in Pages)
        {
            await _tab.Value($"location.hash = '/{address}'", Ct);
            await Says(text);
            Assert.Equal((address, width), (address, (int)(await _tab.Value("document.documentElement.scrollWidth", Ct))!));
            await _tab.Show($"{width}-light-{address.Replace('/', '-')}", width, isDark: false, Ct);
            await _tab.Show($"{width}-dark-{address.Replace('/', '-')}", width, isDark: true, Ct);
        }
    }

    [Fact]
    public async Task Address_outlasts_login_reload_back_and_its_object_whose_text_stays_text()
    {
        await OpenLive("machines/w9.example.com");
        await Says("There is no Host w9.example.com");

        await WriteHost("w9.example.com", "operatingSystem: \"<img src=x onerror='window.hurt = true'><script>window.hurt = true</script>\"");
        await Says("<script>");
        Assert.False((bool)(await _tab.Value("'hurt' in window || !!document.querySelector('main img, main script')", Ct))!);
        Assert.Equal("blocked", (string?)await _tab.Value(
            "new Promise(done => { document.addEventListener('securitypolicyviolation', () => done('blocked')); document.body.insertAdjacentHTML('beforeend', '<img src=/x>') })", Ct));

        await _tab.Value("window.old = true; setTimeout(() => location.reload())", Ct);
        await _tab.Until("!window.old && document.title.startsWith('w9.example.com')", Ct);
        await _tab.Value("document.querySelector('.back').click()", Ct);
        await Says("Load balancer");
        await _tab.Value("history.back()", Ct);
        await Says("<script>");

        Assert.Null((await _client.Delete(Kinds.Hosts.Type, null, "w9.example.com", null, Ct)).Error);
        await Says("There is no Host w9.example.com");
    }

    [Fact]
    public async Task Order_and_search_outlast_changes_and_a_visit_to_another_page()
    {
        await OpenLive("machines");
        await _tab.Value("for (const _ of 'ab') document.querySelector('th button').click()", Ct);
        await Search("control");
        await _tab.Until($"{FirstCell} === 'cp2'", Ct);

        await WriteHost("cp10", "role: Controller");
        await _tab.Until($"{FirstCell} === 'cp10'", Ct);

        await _tab.Value("document.querySelector('tbody tr:not([hidden]) a').click()", Ct);
        await Says("daytwo certs cp10");
        await _tab.Value("history.back()", Ct);
        await _tab.Until($"search.value === 'control' && {FirstCell} === 'cp10'", Ct);
    }

    [Fact]
    public async Task Search_and_filter_show_only_what_is_meant()
    {
        await OpenSaved(SampleCluster.Read(SampleCluster.Yaml), "");
        await _tab.Value("attention.click()", Ct);
        await _tab.Until("pools.hidden && [...document.querySelectorAll('[id^=h-]:not([hidden])')].map(e => e.id).join() === 'h-w1,h-w2'", Ct);

        await _tab.Value("attention.click()", Ct);
        await Search("m7i.large");
        await _tab.Until("cluster.hidden && !pools.hidden", Ct);

        await Search("nowhere");
        await _tab.Until("!none.hidden", Ct);
    }

    [Fact]
    public async Task Large_report_counts_from_its_own_time_and_its_commands_can_be_copied()
    {
        await OpenSaved(LargeCluster.Create(SampleCluster.Now), "machines/worker-299.eu-central-1.example.internal");
        await Says("in 319 days");

        await _tab.Value("document.querySelector('#commands button').click()", Ct);
        await _tab.Until("document.querySelector('[data-said=Copied]')", Ct);
        await _tab.Value("search.focus()", Ct);
        await _tab.Paste(Ct);
        await _tab.Until("search.value === 'kubectl describe host worker-299.eu-central-1.example.internal'", Ct);
    }

    [Fact, Trait("tier", "long")]
    public async Task Ten_tabs_follow_the_cluster_at_once()
    {
        await OpenLive("");
        for (var i = 0; i < 10; i++)
        {
            await (await _browser.Open(_server!.Address.ToString(), Ct)).Until("live.textContent === 'Live'", Ct);
        }
    }

    [Fact, Trait("tier", "long")]
    public async Task Page_is_as_large_after_ten_thousand_changes_as_after_a_hundred()
    {
        await OpenLive("");
        var before = await SizeAfter(100);
        Assert.Equal(before, await SizeAfter(10_000));
    }

    private async Task<int> SizeAfter(int changes)
    {
        var (meta, request) = (new ObjectMeta { Name = "w0" }, new ApplyRequest("sample", Force: true, Subresource: "status"));
        for (var i = 1; i <= changes; i++)
        {
            var write = HostWrite.StatusOf(meta, new HostStatus { Role = HostRole.Worker, KubernetesVersion = $"v1.{10000 + i}.0" });
            (await _client.Apply(Kinds.Hosts, null, "w0", write, CrdsJson.Default.HostWrite, request, Ct)).Required();
        }

        await Says($"v1.{10000 + changes}.0");
        return (int)(await _tab.Value("document.querySelectorAll('*').length", Ct))!;
    }

    private async Task OpenLive(string address)
    {
        (_api, _client) = await SampleCluster.Serve(SampleCluster.Yaml, Ct);
        var services = new RuntimeServices(new SampleTime(), new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        _server = await DashboardServer.Start("prod", _client, services, 0, Ct);
        _tab = await _browser.Open($"{_server.Address}#/{address}", Ct);
        await _tab.Until("document.forms[0].code", Ct);
        await _tab.Value($"document.forms[0].code.value = '{_server.Entrance.Code}'; document.forms[0].requestSubmit()", Ct);
        await _tab.Until("live.textContent === 'Live'", Ct);
    }

    private async Task OpenSaved(PageInput input, string address)
    {
        await File.WriteAllTextAsync(_file, PageDocument.Saved(new ClusterView(input), mayCompress: true), Ct);
        _tab = await _browser.Open($"file://{_file}#/{address}", Ct);
        await _tab.Until("menu.querySelector('[aria-current=page]')", Ct);
    }

    private Task Says(string text) => _tab.Until($"document.querySelector('main').innerText.includes('{text}')", Ct);

    private async Task Search(string text) =>
        await _tab.Value($"search.value = '{text}'; search.dispatchEvent(new Event('input', {{bubbles: true}}))", Ct);

    private Task WriteHost(string name, string status) => SampleCluster.Write(
        _client, $$"""{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: {{name}} }, spec: {}, status: { {{status}} } }""", Ct);

    /// <summary>Starting a browser takes longer than a test.</summary>
    public sealed class SharedBrowser : IAsyncDisposable
    {
        internal Browser? Browser { get; set; }

        public ValueTask DisposeAsync() => Browser?.DisposeAsync() ?? ValueTask.CompletedTask;
    }

    /// <summary>The date stands still, so that no machine falls silent on a slow computer. The server's timers are real.</summary>
    private sealed class SampleTime : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => SampleCluster.Now;
    }
}
