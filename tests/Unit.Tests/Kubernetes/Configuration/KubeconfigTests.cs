using System.Buffers.Text;
using System.Text;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Unit.Tests.Kubernetes.Support;

namespace Daytwo.Unit.Tests.Kubernetes.Configuration;

public sealed class KubeconfigTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Kubeconfig_with_embedded_data_gives_server_authority_certificate_and_namespace()
    {
        var (certificate, key) = TestCertificates.Make("CN=me");
        var connection = Load($"""
            apiVersion: v1
            kind: Config
            current-context: c
            contexts:
            - name: c
              context: {"{"}cluster: k, user: u, namespace: ns{"}"}
            clusters:
            - name: k
              cluster:
                server: https://10.0.0.1:6443/prefix
                tls-server-name: kubernetes
                certificate-authority-data: {TestCertificates.Base64(certificate)}
            users:
            - name: u
              user:
                client-certificate-data: {TestCertificates.Base64(certificate)}
                client-key-data: {TestCertificates.Base64(key)}
            """);
        Assert.Equal(
            ("https://10.0.0.1:6443/prefix", "ns", "kubernetes"),
            (connection.Servers.Single().AbsoluteUri, connection.Namespace, connection.TlsServerName)
        );
        Assert.Equal(certificate, Encoding.ASCII.GetString(connection.CertificateAuthority!.Read()));
        Assert.Equal("CN=me", (await connection.Credentials.Get(default)).Certificate!.Subject);
    }

    [Fact]
    public async Task Relative_paths_are_relative_to_the_file_that_says_them()
    {
        _folder.Write("deep/token.txt", "t0ken\n");
        _folder.Write("deep/ca.crt", "pem");
        var path = _folder.Write("deep/config", Simple("{tokenFile: token.txt}", "certificate-authority: ./ca.crt"));
        var connection = LoadFile(path);
        Assert.Equal("t0ken", (await connection.Credentials.Get(default)).BearerToken);
        Assert.Equal(Path.Combine(_folder.Path, "deep", "ca.crt"), connection.CertificateAuthority!.Name);
    }

    [Fact]
    public async Task Files_of_KUBECONFIG_are_merged_first_one_wins_and_missing_ones_are_skipped()
    {
        var first = _folder.Write("a", """
            current-context: c
            users: [{name: u, user: {token: first}}]
            contexts: [{name: c, context: {cluster: k, user: u}}]
            """);
        var second = _folder.Write("b", Simple("{token: second}"));
        var surroundings = Around(("KUBECONFIG", string.Join(Path.PathSeparator, _folder.File("none"), first, second)));
        var connection = ConnectionLoader.Load(new ConnectionRequest(), surroundings, TimeProvider.System);
        Assert.Equal("first", (await connection.Credentials.Get(default)).BearerToken);
        Assert.Equal("https://server/", connection.Servers.Single().AbsoluteUri);
    }

    [Fact]
    public void Empty_file_in_KUBECONFIG_counts_for_nothing()
    {
        var files = string.Join(Path.PathSeparator, _folder.Write("empty", ""), _folder.Write("a", Simple("{token: t}")));
        Assert.Equal(
            "https://server/",
            ConnectionLoader.Load(new ConnectionRequest(), Around(("KUBECONFIG", files)), TimeProvider.System).Servers.Single().AbsoluteUri
        );
    }

    [Fact]
    public async Task Broken_entries_that_are_not_used_do_no_harm()
    {
        var text = Simple("{token: t}")
            .Replace(
                "users: [",
                "users: [{name: a, user: {token: 1}}, {user: {}}, {name: b, user: {client-certificate-data: '%'}}, {name: c}, ",
                StringComparison.Ordinal);
        Assert.Equal("t", (await Load(text).Credentials.Get(default)).BearerToken);
    }

    [Theory]
    [InlineData("exec: {apiVersion: old, command: gone}")]
    [InlineData("auth-provider: {name: gcp}")]
    [InlineData("username: admin, password: x")]
    public async Task Login_left_over_beside_a_token_or_certificate_is_not_used(string left)
    {
        Assert.Equal("t", (await Load(Simple("{token: t, " + left + "}")).Credentials.Get(default)).BearerToken);
        var (certificate, key) = TestCertificates.Make("CN=me");
        (_, _) = (_folder.Write("me.crt", certificate), _folder.Write("me.key", key));
        Assert.Equal(
            "CN=me",
            (await Load(Simple("{client-certificate: me.crt, client-key: me.key, " + left + "}")).Credentials.Get(default))
                .Certificate!
                .Subject);
    }

    [Fact]
    public async Task Token_of_the_oidc_provider_is_used_until_it_expires_and_then_read_again()
    {
        var connection = Load(Oidc(DateTimeOffset.UtcNow.AddHours(1)));
        Assert.NotNull((await connection.Credentials.Get(default)).BearerToken);
        var expired = Load(Oidc(DateTimeOffset.UtcNow.AddHours(-1)));
        var refusal = await Assert.ThrowsAsync<ConfigurationException>(async () => await expired.Credentials.Get(default));
        Assert.Contains("run a kubectl command once, which renews it", refusal.Message, StringComparison.Ordinal);
        Load(Oidc(DateTimeOffset.UtcNow.AddHours(2)));
        Assert.NotNull((await expired.Credentials.Get(default)).BearerToken);

        static string Oidc(DateTimeOffset end) =>
            Simple(
                "{auth-provider: {name: oidc, config: {id-token: e30."
                    + Base64Url.EncodeToString(Encoding.ASCII.GetBytes($"{{\"exp\":{end.ToUnixTimeSeconds()}}}"))
                    + ".x}}}");
    }

    [Fact]
    public void Without_a_kubeconfig_a_pods_own_connection_is_wanted_or_the_message_says_what_was_tried()
    {
        var failure = Assert.Throws<ConfigurationException>(() =>
            ConnectionLoader.Load(new ConnectionRequest(), Around(), TimeProvider.System));
        Assert.Contains("KUBECONFIG is not set", failure.Message, StringComparison.Ordinal);
        Assert.Contains(_folder.File(".kube/config"), failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Addresses_asked_for_replace_the_configured_one()
    {
        Uri[] servers = [new("https://a"), new("https://b")];
        var request = new ConnectionRequest { KubeconfigPath = _folder.Write("f", Simple("{token: t}")), Servers = servers };
        Assert.Equal(servers, ConnectionLoader.Load(request, Around(), TimeProvider.System).Servers);
    }

    [Fact]
    public async Task Exec_plugin_beside_the_kubeconfig_gives_the_token_and_is_given_the_cluster()
    {
        var plugin = _folder.Write("plugin", """
            #!/bin/sh
            case "$KUBERNETES_EXEC_INFO" in *'"cluster":{"server":"https://server"}'*) ;; *) echo "no cluster" >&2; exit 1;; esac
            echo "{\"apiVersion\":\"client.authentication.k8s.io/v1\",\"kind\":\"ExecCredential\",\"status\":{\"token\":\"$1-$WHO\"}}"
            """.ReplaceLineEndings("\n"));
        File.SetUnixFileMode(plugin, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        var connection = Load(
            Simple(
                "{exec: {apiVersion: client.authentication.k8s.io/v1, command: ./plugin, args: [a], env: [{name: WHO, value: me}], provideClusterInfo: true, interactiveMode: IfAvailable}}"));
        Assert.Equal("a-me", (await connection.Credentials.Get(TestContext.Current.CancellationToken)).BearerToken);
    }

    [Fact]
    public void Impersonation_is_taken_over_whole()
    {
        var connection = Load(Simple("{token: t, as: jane, as-uid: '7', as-groups: [a, b], as-user-extra: {scope: [x, z]}}"));
        Assert.Equal(("jane", "7"), (connection.Impersonation!.User, connection.Impersonation.Uid));
        Assert.Equal(["a", "b"], connection.Impersonation.Groups);
        Assert.Equal(["x", "z"], connection.Impersonation.Extra["scope"]);
    }

    [Theory]
    [InlineData("{username: a, password: b}", "has only a username and password")]
    [InlineData("{auth-provider: {name: gcp}}", "install gke-gcloud-auth-plugin")]
    [InlineData("{auth-provider: {name: azure}}", "kubelogin convert-kubeconfig")]
    [InlineData("{auth-provider: {name: own}}", "uses auth-provider own, which is not supported")]
    [InlineData("{client-key: k}", "has a client-key without client-certificate")]
    [InlineData("{client-certificate: c}", "has a client-certificate without client-key")]
    [InlineData("{client-certificate-data: '%', client-key: k}", "users \"u\".client-certificate-data is not base64; encode the PEM file")]
    [InlineData("{client-certificate-data: '-----BEGIN CERTIFICATE-----', client-key: k}", "it holds PEM text as it is")]
    [InlineData("{as-groups: [a]}", "without as")]
    [InlineData("{exec: {apiVersion: client.authentication.k8s.io/v1alpha1, command: x}}", "v1 or v1beta1 is allowed")]
    [InlineData("{exec: {apiVersion: client.authentication.k8s.io/v1}}", "exec.command is missing")]
    [InlineData("{exec: {apiVersion: client.authentication.k8s.io/v1, command: x, interactiveMode: Always}}", "needs a terminal")]
    [InlineData("{token: 123}", "users \"u\".token has the wrong type")]
    public void User_that_cannot_work_is_refused_saying_why(string user, string why) =>
        Assert.Contains(why, Assert.Throws<ConfigurationException>(() => Load(Simple(user))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("server: 'ftp://x'", "is not an http or https address")]
    [InlineData("server: ''", "has a cluster \"k\" without a server")]
    [InlineData("certificate-authority-data: '%'", "clusters \"k\".certificate-authority-data is not base64")]
    [InlineData("insecure-skip-tls-verify: true, certificate-authority: x", "remove insecure-skip-tls-verify")]
    [InlineData("proxy-url: 'gopher://u:secret@x'", "proxy-url is not an http, https or socks5 address")]
    public void Cluster_that_cannot_work_is_refused_saying_why(string cluster, string why) =>
        Assert.Contains(
            why, Assert.Throws<ConfigurationException>(() => Load(Simple("{token: t}", cluster))).Message, StringComparison.Ordinal);

    [Fact]
    public void Missing_entries_are_refused_naming_those_that_exist()
    {
        Assert.Contains("has no context \"x\"; it has c", Refusal(Simple("{}"), "x"), StringComparison.Ordinal);
        Assert.Contains("has no current-context; choose one of c", Refusal("contexts: [{name: c, context: {}}]"), StringComparison.Ordinal);
        Assert.Contains(
            "has no cluster \"k\"; it has none",
            Refusal("{current-context: c, contexts: [{name: c, context: {cluster: k}}]}"),
            StringComparison.Ordinal);
        Assert.Contains("has no contexts", Refusal("a: 1\n---\nb: 2"), StringComparison.Ordinal);
        Assert.Contains("has no contexts", Refusal("a: 1\na: 2"), StringComparison.Ordinal);
        Assert.Contains("is not YAML: " + _folder.File("config"), Refusal("a: [1"), StringComparison.Ordinal);
    }

    [Fact]
    public void Pod_gives_addresses_token_and_namespace()
    {
        _folder.Write("token", "t");
        _folder.Write("namespace", "here\n");
        var around = Around(("KUBERNETES_SERVICE_HOST", "fd00::1"), ("KUBERNETES_SERVICE_PORT", "443"));
        Assert.True(InClusterConfiguration.IsInCluster(around, _folder.Path));
        var connection = InClusterConfiguration.Load(around, TimeProvider.System, _folder.Path);
        Assert.Equal(("https://[fd00::1]/", "here"), (connection.Servers.Single().AbsoluteUri, connection.Namespace));
        Assert.IsType<TokenFile>(connection.Credentials);
    }

    private static string Simple(string user, string cluster = "server: 'https://server'")
    {
        var members = cluster.Contains("server:", StringComparison.Ordinal) ? cluster : "server: 'https://server', " + cluster;
        return string.Join('\n', [
            "current-context: c",
            "contexts: [{name: c, context: {cluster: k, user: u}}]",
            "clusters: [{name: k, cluster: {" + members + "}}]",
            "users: [{name: u, user: " + user + "}]",
        ]);
    }

    private Surroundings Around(params (string Name, string Value)[] variables) =>
        new(name => variables.FirstOrDefault(v => v.Name == name).Value, _folder.Path);

    [Theory]
    [InlineData("https://api.lan:6443", "", "http://environment:3128/")]
    [InlineData("https://api.lan:6443", ", proxy-url: 'http://own:3128'", "http://own:3128/")]
    [InlineData("https://127.0.0.1:6443", "", null)]
    public void Proxy_of_the_environment_serves_clusters_that_name_none(string server, string cluster, string? proxy)
    {
        var path = _folder.Write("config", $$"""
            current-context: c
            contexts: [{name: c, context: {cluster: k} }]
            clusters:
            - name: k
              cluster: { server: '{{server}}'{{cluster}} }
            """);
        var request = new ConnectionRequest { KubeconfigPath = path, ProxyFor = _ => new Uri("http://environment:3128") };
        Assert.Equal(proxy, ConnectionLoader.Load(request, Around(), TimeProvider.System).Proxy?.AbsoluteUri);
    }

    private ClusterConnection Load(string text) => LoadFile(_folder.Write("config", text));

    private ClusterConnection LoadFile(string path, string? context = null) =>
        ConnectionLoader.Load(new ConnectionRequest { KubeconfigPath = path, Context = context }, Around(), TimeProvider.System);

    private string Refusal(string text, string? context = null) =>
        Assert.Throws<ConfigurationException>(() => LoadFile(_folder.Write("config", text), context)).Message;
}
