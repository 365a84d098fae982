using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Description;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Machines.Changing;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Renewal;

/// <summary>A kube-apiserver whose certificate is renewed.</summary>
public sealed class CertificateChangeTests : IAsyncLifetime
{
    private const string Path = "/etc/kubernetes/pki/apiserver.pem";
    private const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;

    private static readonly CertificateProfile Profile = new() { CommonName = "kube-apiserver", DnsNames = ["c0"], Server = true };

    private readonly TestMachine _machine = new("c0", new HurriedClock());
    private readonly CertificateAuthority _authority = CertificateAuthority.Create("prod kubernetes CA", DateTimeOffset.UtcNow, TimeSpan.FromDays(900));
    private readonly TlsServer _server;

    public CertificateChangeTests()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _machine.Write(Path, Sign(Profile.Request(key)) + "\n" + key.ExportPkcs8PrivateKeyPem() + "\n");
        File.SetUnixFileMode(_machine.Files.Locate(Path), Mode);
        _server = new TlsServer(_machine.Files.Locate(Path));
        _machine.Run(
            7, "kube-apiserver.service", "/usr/local/bin/kube-apiserver", $"--tls-cert-file={Path}", $"--tls-private-key-file={Path}", $"--secure-port={_server.Port}");
    }

    private string? Present => _machine.Files.Read(Path);

    [Fact]
    public async Task Certificate_is_renewed_when_its_server_shows_it()
    {
        var before = Present;

        await Renew();

        Assert.NotEqual(before, Present);
        Assert.Equal(Mode, File.GetUnixFileMode(_machine.Files.Locate(Path)));
        using var pair = X509Certificate2.CreateFromPem(Present, Present);
        Assert.Equal("CN=kube-apiserver", pair.Subject);
        Assert.Empty(_machine.Services.Started);
        Assert.Empty(_machine.Tree("/var/lib/daytwo/requested").Concat(_machine.Tree("/var/lib/daytwo/previous")));
    }

    [Fact]
    public async Task Server_that_does_not_take_the_new_one_keeps_the_old_one()
    {
        var before = Present;
        _server.Reloads = false;

        var fault = await Assert.ThrowsAsync<HostException>(() => Renew());

        Assert.Equal($"c0: {Path} has its old certificate back: its server does not show the new one within 90 s", fault.Message);
        Assert.Empty(_machine.Services.Started);
        Assert.Equal(before, Present);
    }

    [Theory]
    [InlineData("", 10)]
    [InlineData("v1.35.4", 10)]
    [InlineData("v1.36.0", 90)]
    public async Task Kubelet_that_does_not_take_the_new_one_is_restarted_after_the_time_that_its_release_gets(string release, int seconds)
    {
        var before = Present;
        _machine.Write("/usr/local/bin/kubelet", $"#!/bin/sh\necho Kubernetes {release}\n");
        File.SetUnixFileMode(_machine.Files.Locate("/usr/local/bin/kubelet"), MachineFiles.Executable);
        _machine.Write("/etc/kubelet.yaml", $"{{port: {_server.Port}, tlsCertFile: {Path}, tlsPrivateKeyFile: {Path}}}\n");
        _machine.Run(7, "kubelet.service", "/usr/local/bin/kubelet", "--config=/etc/kubelet.yaml");
        _server.Reloads = false;
        var waited = TimeSpan.Zero;
        _machine.Services.OnRestart = () => (_server.Reloads, waited) = (true, _machine.Machine.Time.GetElapsedTime(0));

        await Renew();

        Assert.NotEqual(before, Present);
        Assert.InRange(waited.TotalSeconds, seconds, seconds + 5);
        Assert.Equal(["kubelet.service"], _machine.Services.Started);
    }

    [Fact]
    public async Task Certificate_that_a_kubelet_renews_itself_is_renewed_only_while_its_CA_is_replaced()
    {
        const string own = "/var/lib/kubelet/pki/kubelet-server-current.pem";
        var before = Present!;
        _machine.Write(own, before);
        _machine.Write("/etc/kubelet.yaml", "{port: 1, serverTLSBootstrap: true}\n");
        _machine.Run(7, "kubelet.service", "/usr/local/bin/kubelet", "--config=/etc/kubelet.yaml");
        _machine.Write(KeyPaths.Of(Authority.Cluster), _authority.CertificatePem);
        Assert.EndsWith("renew itself", (await Assert.ThrowsAsync<HostException>(() => Renew(path: own))).Message, StringComparison.Ordinal);

        using var next = CertificateAuthority.Create("prod kubernetes CA 2", DateTimeOffset.UtcNow, TimeSpan.FromDays(900));
        _machine.Write(KeyPaths.Of(Authority.Cluster), $"{_authority.CertificatePem}\n{next.CertificatePem}\n");
        await Renew(request => Sign(request, next), own);

        using var pair = X509Certificate2.CreateFromPem(_machine.Files.Read(own), _machine.Files.Read(own));
        Assert.Equal("CN=prod kubernetes CA 2", pair.Issuer);
        Assert.Equal(["kubelet.service"], _machine.Services.Started);
    }

    [Fact]
    public async Task Program_that_does_not_work_with_it_keeps_the_old_one()
    {
        var before = Present;
        _machine.Services.Faults = _ => Present == before ? null : "/readyz answers 500";

        var fault = await Assert.ThrowsAsync<HostException>(() => Renew());

        Assert.EndsWith("kube-apiserver.service does not work: /readyz answers 500", fault.Message, StringComparison.Ordinal);
        Assert.Equal(before, Present);
    }

    [Fact]
    public async Task Service_that_does_not_work_before_stops_the_renewal_with_nothing_touched()
    {
        var seen = new HashSet<string?> { Present };
        _machine.Services.Faults = _ => seen.Add(Present) ? "it was touched" : "/readyz answers 401";

        var fault = await Assert.ThrowsAsync<HostException>(() => Renew());

        Assert.Contains("kube-apiserver.service does not work now (/readyz answers 401)", fault.Message, StringComparison.Ordinal);
        Assert.Equal(Present, Assert.Single(seen));
    }

    [Fact]
    public async Task Expired_certificate_of_a_broken_service_is_renewed()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var expired = Sign(Profile.Request(key), validity: TimeSpan.FromMinutes(-1)) + "\n" + key.ExportPkcs8PrivateKeyPem();
        _machine.Write(Path, expired);
        _machine.Services.Faults = _ => Present == expired ? "/readyz answers 500" : null;

        await Renew();

        Assert.NotEqual(expired, Present);
    }

    [Theory]
    [InlineData("kube-apiserver", "--bind-address=127.0.0.2 --secure-port=PORT --tls-cert-file=")]
    [InlineData("kube-scheduler", "--bind-address=127.0.0.2 --secure-port=PORT --tls-cert-file=")]
    [InlineData("kubelet", "--address=127.0.0.2 --port=PORT --tls-cert-file=")]
    [InlineData("etcd", "--listen-peer-urls=http://127.0.0.2:PORT,https://127.0.0.2:PORT --peer-cert-file=")]
    public async Task Server_is_asked_at_the_address_where_it_listens(string program, string flags)
    {
        await using var server = new TlsServer(_machine.Files.Locate(Path), "127.0.0.2");
        _machine.Run(7, "a.service", $"/bin/{program} {flags}{Path}".Replace("PORT", $"{server.Port}", StringComparison.Ordinal).Split(' '));
        var found = await DescriptionReader.Files(_machine.Machine, CancellationToken.None);

        Assert.True(Assert.Single(await new ServedCertificates(_machine.Files).Compare(found, CancellationToken.None)).Served);
    }

    /// <summary>The machine dies when the file has changed and nobody knows yet whether the server takes it.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Interrupted_renewal_is_ended_by_whoever_comes_next(bool works)
    {
        var before = Present;
        _machine.Services.Faults = _ => Present == before ? null : throw new InvalidOperationException("the machine dies");
        await Assert.ThrowsAnyAsync<Exception>(() => Renew());
        var after = Present;
        _machine.Services.Faults = _ => works || Present == before ? null : "it exited";

        await using var session = await _machine.Connect();
        await session.Ask(Verbs.Restart, "kube-scheduler.service", CancellationToken.None);

        Assert.NotEqual(before, after);
        Assert.Equal(works ? after : before, Present);
        Assert.False(_machine.Files.Exists("/var/lib/daytwo/renewal.json"));
    }

    [Fact]
    public async Task Renewal_that_a_released_agent_left_is_rolled_back()
    {
        var renewed = Present;
        _machine.Services.Faults = _ => Present == renewed ? "it exited" : null;
        ReleasedJournals.Leave(_machine, "renewal.json");

        await using var session = await _machine.Connect();
        await session.Ask(Verbs.FinishInterrupted, Nothing.Value, CancellationToken.None);

        Assert.Equal((string?)JsonNode.Parse(ReleasedJournals.Read("renewal.json"))!["before"]![Path], Present);
    }

    [Fact]
    public async Task Certificate_that_was_not_asked_for_is_refused()
    {
        var before = Present;
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var authority = CertificateAuthority.Create("someone else", DateTimeOffset.UtcNow, TimeSpan.FromDays(1));

        Assert.Contains("belongs to another key", await Refusal(_ => Sign(Profile.Request(other))), StringComparison.Ordinal);
        Assert.Contains("is by 'CN=someone else'", await Refusal(request => Sign(request, authority)), StringComparison.Ordinal);
        Assert.Contains("set the clocks", await Refusal(request => Sign(request, validity: TimeSpan.FromMinutes(-1))), StringComparison.Ordinal);
        Assert.Equal(before, Present);
    }

    /// <summary>Guides give every certificate both uses and some name. Nobody would sign these for a machine again.</summary>
    [Fact]
    public async Task Certificate_of_a_client_is_renewed_without_the_names_and_uses_of_a_server()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var byHand = new CertificateProfile { CommonName = "system:kube-proxy", DnsNames = ["proxy"], Client = true, Server = true };
        _machine.Write("/pki/proxy.pem", Sign(byHand.Request(key)) + "\n" + key.ExportPkcs8PrivateKeyPem() + "\n");
        _machine.Write("/etc/proxy.kubeconfig", "users: [{user: {client-certificate: /pki/proxy.pem, client-key: /pki/proxy.pem}}]\n");
        _machine.Run(8, "kube-proxy.service", "/usr/local/bin/kube-proxy", "--kubeconfig=/etc/proxy.kubeconfig");
        await using var session = await _machine.Connect();

        var request = await session.Ask(Verbs.RequestRenewal, "/pki/proxy.pem", CancellationToken.None);

        var wanted = RequestedCertificate.Read(request.Request);
        Assert.Equal(("CN=system:kube-proxy", "1.3.6.1.5.5.7.3.2"), (wanted.Subject, Assert.Single(wanted.Uses)));
        Assert.Empty(wanted.DnsNames);
    }

    [Fact]
    public async Task Only_certificates_of_programs_can_be_renewed()
    {
        _machine.Write("/root/.ssh/id.pem", Present!);
        await using var session = await _machine.Connect();

        var fault = await Assert.ThrowsAsync<HostException>(() => session.Ask(Verbs.RequestRenewal, "/root/.ssh/id.pem", CancellationToken.None));

        Assert.Contains("no service that runs here uses a certificate /root/.ssh/id.pem", fault.Message, StringComparison.Ordinal);
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _authority.Dispose();
        _machine.Dispose();
    }

    private string Sign(string request, CertificateAuthority? authority = null, TimeSpan? validity = null) =>
        (authority ?? _authority).Sign(RequestedCertificate.Read(request), validity ?? TimeSpan.FromDays(90), DateTimeOffset.UtcNow);

    private async Task<string> Refusal(Func<string, string> sign) => (await Assert.ThrowsAsync<HostException>(() => Renew(sign))).Message;

    private async Task Renew(Func<string, string>? sign = null, string path = Path)
    {
        await using var session = await _machine.Connect();
        var request = await session.Ask(Verbs.RequestRenewal, path, CancellationToken.None);
        var certificate = sign?.Invoke(request.Request) ?? Sign(request.Request);
        await session.Ask(Verbs.InstallCertificate, new IssuedCertificate(path, certificate), CancellationToken.None);
    }
}
