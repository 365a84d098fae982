using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi.Description;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Bootstrap.Rescuing;

/// <summary>Certificates as installers make them, all expired: what the checks say, and what a rescue then does.</summary>
public sealed class SigningChecksTests : IDisposable
{
    private static readonly DateTimeOffset Then = DateTimeOffset.UtcNow.AddDays(-400);

    private readonly TestMachine _controller = new("c0");
    private readonly TestMachine _worker = new("w0");
    private readonly CertificateAuthority _authority = CertificateAuthority.Create("Kubernetes", Then, TimeSpan.FromDays(900));

    public SigningChecksTests()
    {
        _controller.Write("/ssl/certs/ca.pem", _authority.CertificatePem);
        _controller.Write("/ssl/certs/ca.key", _authority.ExportKeyPem());
        RunApi(_authority);
        File.SetUnixFileMode(_worker.Files.Locate(""), MachineFiles.Executable);
    }

    private static CancellationToken Ct => CancellationToken.None;

    private static ClusterSpec Spec => new()
    {
        Name = "prod",
        Adopted = true,
        Balancer = new MachineSpec { Name = "c0", Address = "10.0.0.10" },
        Controllers = [new MachineSpec { Name = "c0", Address = "10.0.0.10" }],
        Workers = [new MachineSpec { Name = "w0", Address = "10.0.0.20" }],
        Network = new NetworkSpec { Services = "10.32.0.0/24", Pods = "10.200.0.0/16" },
    };

    [Theory]
    [InlineData("/ssl/certs/root.key", false)]
    [InlineData("/ssl/private/cakey.pem", true)]
    [InlineData("/etc/kubernetes/secrets/a.pem", false)]
    public async Task Key_is_found_by_its_content_for_the_authority_in_a_bundle_that_signed_the_apiserver(string path, bool isIntermediate)
    {
        using var expired = CertificateAuthority.Create("Kubernetes", Then, TimeSpan.FromDays(1));
        using var company = CertificateAuthority.Create("Company", Then, TimeSpan.FromDays(2000));
        var own = isIntermediate ? company.CrossSign(_authority, Then) : _authority.CertificatePem;
        _controller.Write("/ssl/certs/ca.pem", $"{expired.CertificatePem}\n{company.CertificatePem}\n{own}\n");
        _controller.Write("/ssl/certs/ca.key", expired.ExportKeyPem());
        Assert.Contains(await Obstacles(), one => one.StartsWith("the key of /ssl/certs/ca.pem is not on this", StringComparison.Ordinal));

        _controller.Write(path, _authority.ExportKeyPem());

        Assert.Empty(await Obstacles());
        Assert.Equal(1, await Rescue());
        var found = await DescriptionReader.Files(_controller.Machine, Ct);
        Assert.Equal((path, own), (found.AuthorityKeys[0].Key, found.AuthorityKeys[0].Pem));
        Assert.All(found.Certificates, certificate => Assert.True(certificate.NotAfter > DateTimeOffset.UtcNow));
    }

    [Theory]
    [InlineData("kube-proxy", "CN=system:kube-proxy, OU=k8s, O=example, C=DE", "CN=system:kube-proxy, OU=k8s, C=DE", true, true)]
    [InlineData("kube-proxy", "CN=system:kube-proxy, O=system:masters", "CN=system:kube-proxy", true, false)]
    [InlineData("kubelet", "CN=system:node:w0, O=example, O=system:nodes", "CN=system:node:w0, O=system:nodes", false, true)]
    public async Task Login_of_another_user_is_renewed_without_its_company(
        string program, string subject, string next, bool embedsCertificate, bool embedsKey)
    {
        RunClient(program, subject, embedsCertificate, embedsKey);

        Assert.Empty(await Obstacles());
        Assert.Equal(2, await Rescue());

        var login = ProgramLogin.Read("/pki/login", Read("/pki/login"));
        using var pair = X509Certificate2.CreateFromPem(login.Certificate!.Text(Read), login.Key!.Text(Read));
        Assert.Equal(next, pair.Subject);

        string Read(string path) => _worker.Files.Read(path)!;
    }

    [Fact]
    public async Task Serving_certificate_of_a_kubelet_gets_the_name_of_its_node()
    {
        RunClient("kubelet", "CN=system:node:w0, O=system:nodes", true, true);
        var (certificate, key) = Issue("CN=kubelet, O=example", _authority);
        _worker.Write("/pki/server.pem", certificate + key);
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        _worker.Write(
            "/pki/settings.yaml",
            $"{{port: {((IPEndPoint)closed.LocalEndPoint!).Port}, tlsCertFile: server.pem, tlsPrivateKeyFile: ./server.pem}}");

        Assert.Empty(await Obstacles());
        Assert.Equal(3, await Rescue());

        using var renewed = X509Certificate2.CreateFromPem(_worker.Files.Read("/pki/server.pem"));
        Assert.Equal("CN=w0", renewed.Subject);
    }

    [Fact]
    public async Task What_would_not_be_signed_is_named_and_a_rescue_leaves_it()
    {
        using var company = CertificateAuthority.Create("Company", Then, TimeSpan.FromDays(900));
        RunApi(company);
        RunClient("kube-proxy", "CN=admin, O=system:masters", true, true);

        Assert.Collection(
            await Obstacles(),
            one => Assert.StartsWith("/ssl/certs/api.crt was issued by 'CN=Company'", one, StringComparison.Ordinal),
            one => Assert.Contains("give kube-proxy a client certificate for CN=system:kube-proxy", one, StringComparison.Ordinal));
        Assert.Equal(0, await Rescue());
    }

    [Fact]
    public async Task Key_that_also_signs_tokens_stays()
    {
        RunApi(_authority, "--service-account-signing-key-file=/ssl/certs/api.key");
        var key = _controller.Files.Read("/ssl/certs/api.key");

        Assert.Equal(1, await Rescue());

        using var pair = X509Certificate2.CreateFromPem(_controller.Files.Read("/ssl/certs/api.crt"), key);
        Assert.True(pair.NotAfter > DateTime.Now);
    }

    [Fact]
    public async Task Worker_with_a_member_of_etcd_needs_no_key_for_the_certificates_of_its_kubelet()
    {
        RunClient("kubelet", "CN=system:node:w0, O=example, O=system:nodes", true, true);
        _worker.Write("/pki/ca.pem", _authority.CertificatePem);
        _worker.Run(2, "etcd.service", "/bin/etcd", "--trusted-ca-file=/pki/ca.pem");

        Assert.Empty(await Obstacles());
        Assert.Equal(2, await Rescue());
    }

    [Fact]
    public async Task Public_certificate_for_other_names_is_no_obstacle()
    {
        using var company = CertificateAuthority.Create("Public", Then, TimeSpan.FromDays(900));
        var (certificate, key) = Issue("CN=api.example.com", company);
        _controller.Write("/ssl/public.crt", certificate);
        _controller.Write("/ssl/public.key", key);
        RunApi(_authority, "--tls-sni-cert-key=/ssl/public.crt,/ssl/public.key");

        Assert.Empty(await Obstacles());
        Assert.Equal(1, await Rescue());
    }

    [Fact]
    public async Task Certificate_and_key_that_are_links_to_one_file_stay_in_it()
    {
        var files = _controller.Files;
        _controller.Write("/ssl/certs/both.pem", files.Read("/ssl/certs/api.crt") + files.Read("/ssl/certs/api.key"));
        files.Link("/ssl/certs/api.crt", "both.pem");
        files.Link("/ssl/certs/api.key", "both.pem");

        Assert.Empty(await Obstacles());
        Assert.Equal(1, await Rescue());

        using var pair = X509Certificate2.CreateFromPem(files.Read("/ssl/certs/api.crt"), files.Read("/ssl/certs/api.key"));
        Assert.True(pair.NotAfter > DateTime.Now);
    }

    [Fact]
    public async Task Certificate_behind_a_relative_path_is_not_passed_over()
    {
        RunApi(_authority, "--kubelet-client-certificate=pki/client.crt");

        Assert.Contains("names pki/client.crt by a relative path", Assert.Single(await Obstacles()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Copy_that_each_start_makes_anew_is_named()
    {
        var (certificate, key) = Issue("CN=client", _authority);
        _controller.Write("/run/api/client.pem", certificate + key);
        RunApi(_authority, "--tls-sni-cert-key=/run/api/client.pem,/run/api/client.pem");

        Assert.StartsWith("/run/api/client.pem is put there anew", Assert.Single(await Obstacles()), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _controller.Dispose();
        _worker.Dispose();
        _authority.Dispose();
    }

    private static (string Certificate, string Key) Issue(string subject, CertificateAuthority authority)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256).CreateSigningRequestPem();
        return (authority.Sign(RequestedCertificate.Read(request), TimeSpan.FromDays(365), Then) + "\n", key.ExportECPrivateKeyPem());
    }

    private void RunApi(CertificateAuthority authority, string flag = "--v=1")
    {
        var (certificate, key) = Issue("CN=kube-apiserver", authority);
        _controller.Write("/ssl/certs/api.crt", certificate);
        _controller.Write("/ssl/certs/api.key", key);
        _controller.Run(
            1, "api.service", "/bin/kube-apiserver", "--client-ca-file=/ssl/certs/ca.pem", "--secure-port=0",
            "--tls-cert-file=/ssl/certs/api.crt", "--tls-private-key-file=/ssl/certs/api.key", flag);
    }

    private void RunClient(string program, string subject, bool embedsCertificate, bool embedsKey)
    {
        var (certificate, key) = Issue(subject, _authority);
        _worker.Write(
            "/pki/login",
            $$"""
            current-context: c
            contexts: [{name: c, context: {user: me} }]
            users:
            - {name: other, user: {token: t} }
            - {name: me, user: { {{Field("client-certificate", certificate, embedsCertificate)}}, {{Field("client-key", key, embedsKey)}} } }
            """);
        _worker.Run(1, "/system.slice/a.service", 998, "/bin/" + program, "--kubeconfig=/pki/login", "--config=/pki/settings.yaml");

        string Field(string name, string pem, bool isEmbedded)
        {
            _worker.Write($"/pki/{name}.pem", pem);
            return isEmbedded ? $"{name}-data: {Convert.ToBase64String(Encoding.ASCII.GetBytes(pem))}" : $"{name}: {name}.pem";
        }
    }

    private async Task<string[]> Obstacles()
    {
        var (found, obstacles) = (new Dictionary<string, HostDescription>(), new List<string>());
        foreach (var machine in new[] { _controller, _worker })
        {
            found[machine.Name] = await DescriptionReader.Files(machine.Machine, Ct);
            obstacles.AddRange(await new RenewalChecks(machine.Machine).OfRenewal(Ct));
            obstacles.AddRange(SigningChecks.OfRenewal(Spec, machine.Name, found));
            obstacles.AddRange(SigningChecks.OfRescue(Spec, machine.Name, found, DateTimeOffset.UtcNow));
        }

        return [.. obstacles.Distinct()];
    }

    private Task<int> Rescue() => new CertificateRescue(
        Spec, (machine, _) => (machine.Name == "c0" ? _controller : _worker).Connect(), TimeProvider.System, (_, _) => { }).Run(Ct);
}
