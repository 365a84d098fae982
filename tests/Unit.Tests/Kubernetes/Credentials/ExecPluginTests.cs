using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials.Exec;
using Daytwo.Unit.Tests.Kubernetes.Support;

namespace Daytwo.Unit.Tests.Kubernetes.Credentials;

public sealed class ExecPluginTests
{
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly ScriptedRunner _runner = new();

    private static ExecCommand Command => new() { ApiVersion = "client.authentication.k8s.io/v1", Program = "plugin" };

    [Fact]
    public async Task Credential_is_kept_until_it_expires()
    {
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output = Answer("one", _time.GetUtcNow().AddMinutes(5));
        Assert.Equal("one", (await plugin.Get(default)).BearerToken);
        _runner.Output = Answer("two");
        _time.Advance(TimeSpan.FromMinutes(4));
        Assert.Equal("one", (await plugin.Get(default)).BearerToken);
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("two", (await plugin.Get(default)).BearerToken);
        _time.Advance(TimeSpan.FromDays(100));
        Assert.Equal("two", (await plugin.Get(default)).BearerToken);
        Assert.Equal(2, _runner.Runs);
    }

    [Fact]
    public async Task Credential_that_has_expired_on_arrival_does_not_start_the_plugin_for_each_request()
    {
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output = Answer("old", _time.GetUtcNow().AddMinutes(-5));
        var credential = await plugin.Get(default);
        Assert.Same(credential, await plugin.Get(default));
        Assert.StartsWith("the bearer token expired on", credential.Refusal(_time.GetUtcNow()), StringComparison.Ordinal);
        _time.Advance(TimeSpan.FromSeconds(10));
        await plugin.Get(default);
        Assert.Equal(2, _runner.Runs);
    }

    [Fact]
    public async Task Plugin_may_answer_in_YAML()
    {
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output =
            "apiVersion: client.authentication.k8s.io/v1\nkind: ExecCredential\nstatus:\n  token: lab\n  expirationTimestamp: 2100-01-01T00:00:00Z\n";
        Assert.Equal("lab", (await plugin.Get(default)).BearerToken);
    }

    [Fact]
    public async Task Credential_refused_is_asked_for_anew_once()
    {
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output = Answer("one");
        var first = await plugin.Get(default);
        _runner.Output = Answer("two");
        plugin.Reject(first);
        var second = await plugin.Get(default);
        plugin.Reject(first); // a late refusal of the old one
        Assert.Same(second, await plugin.Get(default));
    }

    [Fact]
    public async Task Failing_plugin_is_started_again_only_after_a_pause_and_then_recovers()
    {
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output = "{}";
        await Assert.ThrowsAsync<ConfigurationException>(async () => await plugin.Get(default));
        _runner.Output = Answer("one");
        await Assert.ThrowsAsync<ConfigurationException>(async () => await plugin.Get(default));
        Assert.Equal(1, _runner.Runs);
        _time.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal("one", (await plugin.Get(default)).BearerToken);
    }

    [Fact]
    public async Task Many_who_ask_at_once_run_the_plugin_once()
    {
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output = Answer("one");
        _runner.Gate = new TaskCompletionSource();
        var all = Enumerable.Range(0, 8).Select(_ => plugin.Get(default).AsTask()).ToArray();
        _runner.Gate.SetResult();
        await Task.WhenAll(all);
        Assert.Equal(1, _runner.Runs);
    }

    [Fact]
    public async Task Client_certificate_is_taken_over()
    {
        var (certificate, key) = TestCertificates.Make("CN=plug");
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output = new System.Text.Json.Nodes.JsonObject
        {
            ["apiVersion"] = Command.ApiVersion,
            ["kind"] = "ExecCredential",
            ["status"] = new System.Text.Json.Nodes.JsonObject { ["clientCertificateData"] = certificate, ["clientKeyData"] = key },
        }.ToJsonString();
        Assert.Equal("CN=plug", (await plugin.Get(default)).Certificate!.Subject);
    }

    [Fact]
    public async Task Plugin_is_given_version_and_interactivity()
    {
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output = Answer("one");
        await plugin.Get(default);
        Assert.Equal(
            """{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","spec":{"interactive":false}}""", _runner.Info);
    }

    [Theory]
    [InlineData("{secret-garbage", "printed neither JSON nor YAML")]
    [InlineData("secret-garbage", "printed neither JSON nor YAML")]
    [InlineData("", "did not print an ExecCredential")]
    [InlineData("""{"kind":"Pod"}""", "did not print an ExecCredential")]
    [InlineData(
        """{"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1beta1"}""",
        "answered with client.authentication.k8s.io/v1beta1")]
    [InlineData("""{"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1"}""", "gave no status")]
    [InlineData("""{"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1","status":{}}""", "gave neither")]
    [InlineData(
        """{"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1","status":{"clientKeyData":"x"}}""", "gave only one")]
    public async Task Answer_that_cannot_be_used_is_refused_saying_why_but_not_what(string output, string why)
    {
        using var plugin = new ExecPlugin(Command, _runner, _time);
        _runner.Output = output;
        var failure = await Assert.ThrowsAsync<ConfigurationException>(async () => await plugin.Get(default));
        Assert.Contains(why, failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("garbage", failure.ToString(), StringComparison.Ordinal);
    }

    private static string Answer(string token, DateTimeOffset? until = null)
    {
        var expiry = until is null ? "" : $",\"expirationTimestamp\":\"{until:yyyy-MM-ddTHH:mm:ssZ}\"";
        return """{"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1","status":{"token":"""
            + $"\"{token}\"{expiry}}}}}";
    }

    private sealed class ScriptedRunner : IExecRunner
    {
        public string Output { get; set; } = "";

        public string? Info { get; private set; }

        public int Runs { get; private set; }

        public TaskCompletionSource? Gate { get; set; }

        public async Task<string> Run(ExecCommand command, string info, CancellationToken ct)
        {
            Runs++;
            Info = info;
            await (Gate?.Task ?? Task.CompletedTask);
            return Output;
        }
    }
}
