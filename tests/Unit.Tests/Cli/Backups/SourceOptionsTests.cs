using System.CommandLine;
using Daytwo.Cli;
using Daytwo.Cli.Backups;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Pki;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Backups;

public sealed class SourceOptionsTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    [Fact]
    public void Endpoints_without_scheme_are_https_and_blanks_do_not_matter() =>
        Assert.Equal([new Uri("https://10.0.0.10:2379/"), new Uri("http://b:1/")], SourceOptions.Endpoints("10.0.0.10:2379, http://b:1,"));

    [Theory]
    [InlineData(",", "--endpoints: name at least one etcd member, such as https://10.0.0.10:2379, or set ETCDCTL_ENDPOINTS")]
    [InlineData("https://a/path", "--endpoints: 'https://a/path' is not the address of an etcd member; write it as https://HOST:2379")]
    [InlineData("unix:///run/etcd", "--endpoints: 'unix:///run/etcd' is not the address of an etcd member; write it as https://HOST:2379")]
    public async Task Endpoints_that_are_no_addresses_are_named(string endpoints, string message) =>
        Assert.Equal($"daytwo: {message}\n", await Refused("--endpoints", endpoints));

    [Fact]
    public async Task Certificate_without_its_key_is_refused() =>
        Assert.Contains(
            "--cacert, --cert, --key: a client certificate needs both",
            await Refused("--endpoints", "a", "--cert", Pair("a").Certificate),
            StringComparison.Ordinal);

    [Fact]
    public async Task Key_of_another_certificate_is_refused() =>
        Assert.Contains(
            "a.crt (CN=a)",
            await Refused("--endpoints", "a", "--cert", Pair("a").Certificate, "--key", Pair("b").Key),
            StringComparison.Ordinal);

    [Fact]
    public async Task Missing_file_is_named() =>
        Assert.Contains("/none/ca.crt", await Refused("--endpoints", "a", "--cacert", "/none/ca.crt"), StringComparison.Ordinal);

    [Fact]
    public void Variables_of_etcdctl_are_defaults_that_options_override()
    {
        var variables = new Dictionary<string, string>
        {
            ["ETCDCTL_ENDPOINTS"] = "a,b",
            ["ETCDCTL_CACERT"] = "/none/ca.crt",
            ["ETCDCTL_CERT"] = "",
        };
        var options = new SourceOptions(variables.GetValueOrDefault, "");
        var command = new Command("x");
        options.AddTo(command);
        Assert.Equal(["a", "b"], Endpoints());
        Assert.Equal(["c"], Endpoints("--endpoints", "c"));
        Assert.Contains(
            "/none/ca.crt", Assert.Throws<CliException>(() =>
            options.Tls(command.Parse([]))).Message, StringComparison.Ordinal);
        Assert.Null(options.Tls(command.Parse(["--endpoints", "c"])));

        IEnumerable<string> Endpoints(params string[] words) =>
            options.Client(command.Parse(words), null, TimeProvider.System).Endpoints.Select(e => e.Host);
    }

    public void Dispose() => _folder.Dispose();

    private async Task<string> Refused(params string[] options)
    {
        var ran = await DaytwoProgram.Run(["backup", "now", "--to", "file:" + _folder.Path, .. options]);
        Assert.Equal(ExitCode.Usage, ran.Code);
        return ran.Error;
    }

    private KeyPairFiles Pair(string name)
    {
        using var authority = new LocalAuthority(_folder.Path, "ca-" + name, TimeProvider.System);
        return authority.Issue(name, "CN=" + name);
    }
}
