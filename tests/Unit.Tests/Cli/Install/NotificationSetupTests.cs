using Daytwo.Cli;
using Daytwo.Cli.Install;
using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator;
using Daytwo.Status.Notifications;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Install;

/// <summary>What <c>daytwo install --notify-secret</c> writes into an API in memory.</summary>
public sealed class NotificationSetupTests : IDisposable
{
    private static readonly ResourceType Roles = new("rbac.authorization.k8s.io", "v1", "roles", "Role", Namespaced: true);

    private readonly EmbeddedApi _api = new(new EmbeddedApiOptions());
    private readonly KubernetesClient _client;
    private readonly NotificationSetup _setup;

    public NotificationSetupTests()
    {
        _client = new KubernetesClient(new EmbeddedApiTransport(_api));
        _setup = new NotificationSetup(_client);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _api.Dispose();

    [Fact]
    public async Task Secret_stays_named_until_another_is_or_notifications_are_turned_off()
    {
        await Install(null);
        Assert.Equal((null, ""), (await _setup.Installed(Ct), await ReadableSecrets()));

        await Install("chat");
        await Install(null);
        Assert.Equal(("chat", """["chat"]"""), (await _setup.Installed(Ct), await ReadableSecrets()));

        await Install("123");
        Assert.Equal(("123", """["123"]"""), (await _setup.Installed(Ct), await ReadableSecrets()));

        await new LedgerStore(_client, Kinds.SecretsNamespace).Write(Ledger.Empty, Ct);
        await Install("off");
        Assert.Equal((null, ""), (await _setup.Installed(Ct), await ReadableSecrets()));
        Assert.Null(await StoredLedger());
    }

    [Fact]
    public async Task Uninstall_deletes_the_ledger_also_where_the_namespace_stays()
    {
        await Install("chat");
        await new LedgerStore(_client, Kinds.SecretsNamespace).Write(Ledger.Empty, Ct);

        await UninstallCommand.Run(
            _client, new UninstallRequest { KeepNamespace = true }, DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null), Ct);

        Assert.Null(await StoredLedger());
    }

    [Theory]
    [InlineData(null, "The Secret daytwo-system/chat does not exist; create it")]
    [InlineData("hooks.example/canary", "it must be one URL that begins with https:// or http://")]
    [InlineData("https://hooks.example/canary", "it sends concerns to the URL in the Secret chat")]
    public async Task Install_says_whether_the_secret_can_be_used_and_not_what_it_holds(string? url, string says)
    {
        await Install("chat");
        if (url is not null)
        {
            await new Installer(_client, TimeProvider.System).CreateSecret("chat", new Dictionary<string, string> { ["url"] = url }, Ct);
        }

        using var output = new StringWriter();
        await InstallCommand.ReportNotifications(_setup, DaytwoProgram.Surroundings(output, output), Ct);

        Assert.Contains(says, output.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("canary", output.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("install")]
    [InlineData("operator")]
    public async Task Url_in_place_of_the_name_is_refused_and_not_repeated(string command)
    {
        var ran = await DaytwoProgram.Run(command, "--notify-secret", "https://hooks.example/canary", "--kubeconfig", "/nonexistent");

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.Contains("--notify-secret takes the name of a Secret", ran.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("canary", ran.Error, StringComparison.Ordinal);
    }

    private Task Install(string? secret) =>
        new Installer(_client, TimeProvider.System) { NotifySecret = secret }.Apply(KindSelection.Parse("AdmissionRule"), null, Ct);

    private async Task<ConfigMap?> StoredLedger() =>
        (await _client.Get(ConfigMap.Resource, Kinds.SecretsNamespace, LedgerStore.Name, Ct)).OrNull();

    /// <returns>The names in each rule about Secrets.</returns>
    private async Task<string> ReadableSecrets()
    {
        var request = new ListRequest { Namespace = Kinds.SecretsNamespace };
        var roles = (await _client.List(DynamicObject.Resource(Roles), request, Ct)).Required();
        return string.Join(
            ' ',
            from role in roles.Readable
            from rule in role.Json["rules"]!.AsArray()
            where rule["resources"]!.AsArray().GetValues<string>().Contains("secrets")
            select rule["resourceNames"]?.ToJsonString() ?? "all");
    }
}
