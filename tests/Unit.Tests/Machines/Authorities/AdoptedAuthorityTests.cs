using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Authorities;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.Authorities;

/// <summary>A control plane machine as the guides leave it: one CA and one certificate for etcd, the API and the front proxy.</summary>
public sealed class AdoptedAuthorityTests : IDisposable
{
    private const string Pki = "/var/lib/kubernetes/";
    private const string Etcd = "etcd.service";
    private const string Api = "kube-apiserver.service";
    private const string Manager = "kube-controller-manager.service";

    private readonly TestMachine _machine = new("c0", new HurriedClock());
    private readonly string _old;

    public AdoptedAuthorityTests()
    {
        var now = TimeProvider.System.GetUtcNow();
        using var authority = CertificateAuthority.Create("Kubernetes", now, TimeSpan.FromDays(100));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateProfile { CommonName = "kubernetes", Server = true, Client = true }.Request(key);
        _old = authority.CertificatePem + "\n";
        _machine.Write(Pki + "ca.pem", _old);
        _machine.Write(Pki + "ca-key.pem", authority.ExportKeyPem());
        _machine.Write(Pki + "kubernetes.pem", authority.Sign(RequestedCertificate.Read(request), TimeSpan.FromDays(10), now));
        _machine.Write(Pki + "kubernetes-key.pem", key.ExportPkcs8PrivateKeyPem());
        File.SetUnixFileMode(_machine.Files.Locate(Pki + "kubernetes-key.pem"), MachineFiles.Private | UnixFileMode.GroupRead);
        _machine.Write(Pki + "manager.kubeconfig", Kubeconfig(_old));
        _machine.Write(MachineFiles.Own + "ca.crt", _old);
        _machine.Write("/etc/default/etcd", $"ETCD_TRUSTED_CA_FILE=\"/etc/etcd/ca.pem\"\nETCD_CERT_FILE={Pki}kubernetes.pem\n");
        Directory.CreateDirectory(_machine.Files.Locate("/etc/etcd"));
        File.CreateSymbolicLink(_machine.Files.Locate("/etc/etcd/ca.pem"), "../../var/lib/kubernetes/ca.pem");
        Unit(Etcd, $"EnvironmentFile=/etc/default/etcd\nExecStart=/usr/bin/etcd --key-file {Pki}kubernetes-key.pem");
        Unit(
            Api,
            $"ExecStart=/usr/bin/kube-apiserver --client-ca-file={Pki}ca.pem --etcd-cafile={Pki}ca.pem \\\n"
                + $" --etcd-certfile={Pki}kubernetes.pem --etcd-keyfile={Pki}kubernetes-key.pem --requestheader-client-ca-file={Pki}ca.pem \\\n"
                + $" --proxy-client-cert-file={Pki}kubernetes.pem --proxy-client-key-file={Pki}kubernetes-key.pem \\\n"
                + $" --tls-cert-file={Pki}kubernetes.pem --tls-private-key-file={Pki}kubernetes-key.pem");
        Unit(
            Manager,
            $"ExecStart=/usr/bin/kube-controller-manager --cluster-signing-cert-file={Pki}ca.pem --cluster-signing-key-file={Pki}ca-key.pem "
                + $"--root-ca-file={Pki}ca.pem --kubeconfig={Pki}manager.kubeconfig");
        var components = new[] { Etcd, Api, Manager }.Select(unit => new HostComponent(Path.GetFileNameWithoutExtension(unit), unit, []));
        var access = new EtcdAccess("https://127.0.0.1:2379", Pki + "ca.pem", Pki + "kubernetes.pem", Pki + "kubernetes-key.pem");
        _machine.Write(HostProfile.Path, new HostProfile("prod", "c0", "id", [.. components]) { Adopted = true, Etcd = access }.ToJson());
    }

    private static CancellationToken Ct => CancellationToken.None;

    [Fact]
    public async Task One_authority_for_everything_becomes_three()
    {
        var next = new Dictionary<Authority, string>();
        foreach (var authority in new[] { Authority.Etcd, Authority.FrontProxy, Authority.Cluster })
        {
            next[authority] = await Replace(authority);
        }

        Assert.Equal(["CN=Kubernetes etcd", "CN=Kubernetes front-proxy", "CN=Kubernetes 2"], next.Values.Select(Subject));
        Assert.All(["/etc/etcd/daytwo-etcd-ca.pem", Pki + "daytwo-etcd-ca.pem"], path => Assert.Equal(next[Authority.Etcd], Read(path)));
        Assert.Equal(next[Authority.FrontProxy], Read(Pki + "daytwo-front-proxy-ca.pem"));
        Assert.All([Pki + "ca.pem", Pki + "daytwo-signing-ca.pem"], path => Assert.Equal(next[Authority.Cluster], Read(path)));
        Assert.Equal(Kubeconfig(next[Authority.Cluster]), Read(Pki + "manager.kubeconfig"));
        Assert.True(IsSigned(Pki + "daytwo-etcd-kubernetes.pem", next[Authority.Etcd]));
        Assert.True(IsSigned(Pki + "daytwo-front-proxy-kubernetes.pem", next[Authority.FrontProxy]));
        Assert.True(IsSigned(Pki + "kubernetes.pem", next[Authority.Cluster]));
    }

    [Fact]
    public async Task Etcd_gets_copies_of_its_own_and_the_API_keeps_its_files()
    {
        var (certificate, key) = (Read(Pki + "kubernetes.pem"), Read(Pki + "ca-key.pem"));

        await Replace(Authority.Etcd);

        Assert.Equal((_old, certificate, key), (Read(Pki + "ca.pem"), Read(Pki + "kubernetes.pem"), Read(Pki + "ca-key.pem")));
        Assert.Equal(
            $"ETCD_TRUSTED_CA_FILE=\"/etc/etcd/daytwo-etcd-ca.pem\"\nETCD_CERT_FILE={Pki}daytwo-etcd-kubernetes.pem\n", Read("/etc/default/etcd"));
        Assert.Equal(Pki + "daytwo-etcd-ca.pem", ProfileFile.Read(_machine.Files)!.Etcd!.Authority);
        Assert.Equal(
            MachineFiles.Private | UnixFileMode.GroupRead, File.GetUnixFileMode(_machine.Files.Locate(Pki + "daytwo-etcd-kubernetes-key.pem")));
        // Once for the copies, and once to forget the old CA.
        Assert.Equal([Etcd, Api, Etcd, Api], _machine.Services.Started);
    }

    [Fact]
    public async Task Replacing_the_clusters_authority_leaves_etcd_with_the_old_one_and_its_key()
    {
        await Replace(Authority.Cluster);

        await using var session = await Connect();
        var etcd = await Trusted(session, Authority.Etcd);
        Assert.Equal((_old.TrimEnd(), AuthorityId.Of(_old)), (Assert.Single(etcd.Certificates), etcd.Signer));
        await Renew(session, Pki + "daytwo-etcd-kubernetes.pem");
        Assert.True(IsSigned(Pki + "daytwo-etcd-kubernetes.pem", _old));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public async Task Restart_that_was_interrupted_is_made_up_for(int restart)
    {
        await using var session = await Connect();
        var next = await session.Ask(Verbs.PrepareAuthority, Authority.Etcd, Ct);
        _machine.Services.OnRestart = () =>
        {
            if (_machine.Services.Started.Count == restart)
            {
                throw new TimeoutException("the power fails");
            }
        };

        await Repeat(new TrustOrder(Authority.Etcd, [_old, next.Certificate], next.Cross));
        await session.Ask(Verbs.SwitchAuthority, new AuthoritySwitch(Authority.Etcd, AuthorityId.Of(next.Certificate)), Ct);
        await Repeat(new TrustOrder(Authority.Etcd, [next.Certificate], null));

        List<string> expected = [Etcd, Api, Etcd, Api];
        expected.Insert(restart, expected[restart - 1]);
        Assert.Equal(expected, _machine.Services.Started);
        Assert.Equal(next.Certificate, Read(Pki + "daytwo-etcd-ca.pem"));

        async Task Repeat(TrustOrder order)
        {
            try
            {
                await new AuthorityChange(_machine.Machine).Trust(order, _ => { }, Ct);
            }
            catch (TimeoutException)
            {
                await new AuthorityChange(_machine.Machine).Trust(order, _ => { }, Ct);
            }
        }
    }

    [Fact]
    public async Task Services_get_their_old_flags_back_when_one_does_not_work_with_the_copies()
    {
        var before = Read("/etc/systemd/system/" + Api);
        _machine.Services.OnRestart = () =>
        {
            if (Read("/etc/systemd/system/" + Api) != before)
            {
                throw new HostException("it does not start");
            }
        };

        var refusal = await Assert.ThrowsAsync<HostException>(() => Replace(Authority.Etcd));

        Assert.EndsWith("It has its old flags back", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(before, Read("/etc/systemd/system/" + Api));
        Assert.Equal(Pki + "ca.pem", ProfileFile.Read(_machine.Files)!.Etcd!.Authority);
    }

    [Fact]
    public async Task Flag_in_a_unit_of_a_package_is_named_and_nothing_changes()
    {
        _machine.Write("/usr/lib/systemd/system/" + Api, Read("/etc/systemd/system/" + Api));
        _machine.Files.Delete("/etc/systemd/system/" + Api);
        var before = _machine.Tree(Pki);

        var refusal = await Assert.ThrowsAsync<HostException>(() => Replace(Authority.Etcd));

        Assert.StartsWith("c0: kube-apiserver shares files with another CA, and Daytwo can change --etcd-cafile only", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(before, _machine.Tree(Pki));
        Assert.Empty(_machine.Services.Started);
    }

    [Fact]
    public async Task Key_that_also_signs_tokens_stays_theirs()
    {
        var key = Read(Pki + "ca-key.pem");
        Unit(Manager, Read("/etc/systemd/system/" + Manager)["[Service]\n".Length..].TrimEnd() + $" --service-account-private-key-file={Pki}ca-key.pem");

        await Replace(Authority.Cluster);

        Assert.Equal(key, Read(Pki + "ca-key.pem"));
        Assert.NotEqual(key, Read(Pki + "daytwo-signing-ca-key.pem"));
    }

    [Fact]
    public async Task Authority_that_may_sign_no_other_is_refused_before_anything_changes()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Kubernetes", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, true, 0, true));
        using var limited = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        _machine.Write(Pki + "ca.pem", limited.ExportCertificatePem());
        _machine.Write(Pki + "ca-key.pem", key.ExportPkcs8PrivateKeyPem());

        var refusal = await Assert.ThrowsAsync<HostException>(() => Replace(Authority.Etcd));

        Assert.Contains("has pathlen:0", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData($"--cluster-signing-cert-file={Pki}kubernetes.pem --cluster-signing-key-file={Pki}kubernetes-key.pem")]
    [InlineData($"--cluster-signing-kubelet-client-cert-file={Pki}ca.pem --cluster-signing-kubelet-client-key-file={Pki}ca-key.pem")]
    public async Task Authority_in_a_bundle_is_replaced_whatever_the_signing_flags_say(string signing)
    {
        using var company = CertificateAuthority.Create("Company", DateTimeOffset.UtcNow, TimeSpan.FromDays(900));
        var key = Read(Pki + "ca-key.pem");
        _machine.Write(Pki + "ca.pem", $"{company.CertificatePem}\n{_old}");
        Unit(Manager, $"ExecStart=/usr/bin/kube-controller-manager --service-account-private-key-file={Pki}ca-key.pem {signing}");

        var next = await Replace(Authority.Cluster);

        Assert.Equal(($"{next}{company.CertificatePem}\n", key), (Read(Pki + "ca.pem"), Read(Pki + "ca-key.pem")));
        Assert.True(IsSigned(Pki + "kubernetes.pem", next));
        Assert.Equal(signing.Contains("ca.pem", StringComparison.Ordinal) ? next : null, Read(Pki + "daytwo-signing-ca.pem"));
        var flags = ClusterProcesses.FlagsOf("kube-controller-manager", _machine.Files)!;
        Assert.Empty(StartFiles.Obstacles("kube-controller-manager", flags, _machine.Files));
    }

    [Fact]
    public async Task Service_that_does_not_work_stops_the_replacement_with_nothing_touched_as_the_check_says()
    {
        var before = _machine.Tree(Pki);
        _machine.Services.Faults = unit => unit == Api ? "/readyz answers 401" : null;

        var refusal = await Assert.ThrowsAsync<HostException>(() => Replace(Authority.Etcd));
        _machine.Files.Delete(HostProfile.Path);
        var obstacle = Assert.Single(await new AuthorityChecks(_machine.Machine).Obstacles(Authority.Etcd, Ct));

        Assert.Equal($"c0: {obstacle}. Nothing was changed", refusal.Message);
        Assert.Equal(before, _machine.Tree(Pki));
        Assert.Empty(_machine.Services.Started);
    }

    [Fact]
    public async Task Pod_network_that_trusts_etcd_by_the_clusters_file_needs_a_copy_first()
    {
        const string network = "/etc/cni/net.d/10-calico.conflist";
        _machine.Write(network, """{"plugins": [{"type": "calico", "etcd_ca_cert_file": "/etc/etcd/ca.pem"}]}""");

        var refusal = await Assert.ThrowsAsync<HostException>(() => Replace(Authority.Cluster));
        _machine.Write("/etc/calico/ca.pem", _old);
        _machine.Write(network, Read(network).Replace("/etc/etcd", "/etc/calico", StringComparison.Ordinal));
        await Replace(Authority.Cluster);

        Assert.Contains("the pod network trusts etcd by /etc/etcd/ca.pem", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(_old, Read("/etc/calico/ca.pem"));
    }

    [Fact]
    public async Task Service_that_would_not_start_again_stops_the_replacement_as_the_check_says()
    {
        _machine.Write("/usr/bin/kube-apiserver", "");
        _machine.Services.Starts[Api] = "/usr/bin/kube-apiserver --audit-policy-file=/deleted.yaml";
        await _machine.Services.Restart(Api, Ct);

        var refusal = await Assert.ThrowsAsync<HostException>(() => Replace(Authority.Etcd));
        var obstacle = Assert.Single(await new AuthorityChecks(_machine.Machine).Obstacles(Authority.Etcd, Ct));

        Assert.Contains("/deleted.yaml, which is missing", obstacle, StringComparison.Ordinal);
        Assert.Equal($"c0: {obstacle}. Nothing was changed", refusal.Message);
        Assert.Single(_machine.Services.Started);
    }

    [Fact]
    public async Task Key_that_the_owner_keeps_under_another_name_stays()
    {
        var key = Read(Pki + "ca-key.pem");
        _machine.Files.Delete(Pki + "ca-key.pem");
        _machine.Write(Pki + "root.key", key);
        Unit(Manager, "ExecStart=/usr/bin/kube-controller-manager");

        var next = await Replace(Authority.Cluster);

        Assert.Equal(key, Read(Pki + "root.key"));
        Assert.True(IsSigned(Pki + "kubernetes.pem", next));
    }

    [Fact]
    public async Task Service_that_systemd_stops_with_the_apiserver_is_started_again()
    {
        await _machine.Services.Restart(Manager, Ct);
        _machine.Services.OnRestart = () =>
        {
            if (_machine.Services.Started[^1] == Api)
            {
                _ = _machine.Services.Halt(Manager, Ct);
            }
        };

        await Replace(Authority.Etcd);

        Assert.True((await _machine.Services.Read([Manager], Ct))[Manager].Active);
    }

    public void Dispose() => _machine.Dispose();

    /// <summary>All steps, as the operator orders them.</summary>
    /// <returns>The new CA.</returns>
    private async Task<string> Replace(Authority authority)
    {
        await using var session = await Connect();
        var next = await session.Ask(Verbs.PrepareAuthority, authority, Ct);
        var present = await Trusted(session, authority);
        await session.Ask(Verbs.Trust, new TrustOrder(authority, [.. present.Certificates, next.Certificate], next.Cross), Ct);
        await session.Ask(Verbs.SwitchAuthority, new AuthoritySwitch(authority, AuthorityId.Of(next.Certificate)), Ct);
        foreach (var path in (await Trusted(session, authority)).Issued!)
        {
            await Renew(session, path);
        }

        await session.Ask(Verbs.Trust, new TrustOrder(authority, [next.Certificate], null), Ct);
        return next.Certificate;
    }

    /// <summary>Without the trials that need running servers, and without their restarts.</summary>
    private async Task Renew(HostSession session, string path)
    {
        var request = await session.Ask(Verbs.RequestRenewal, path, Ct);
        var signed = await session.Ask(Verbs.Sign, [request], Ct);
        await session.Ask(Verbs.InstallCertificate, new IssuedCertificate(path, signed[path]) { Rescue = true }, Ct);
        _machine.Files.Delete(MachineFiles.Own + "restarts");
    }

    private async Task<HostSession> Connect()
    {
        await _machine.Services.Enable([Etcd, Api, Manager], Ct);
        return await _machine.Connect();
    }

    private static async Task<TrustedAuthorities> Trusted(HostSession session, Authority authority) =>
        (await session.Ask(Verbs.Describe, Nothing.Value, Ct)).Authorities.Single(one => one.Authority == authority);

    private bool IsSigned(string path, string authority)
    {
        using var certificate = X509Certificate2.CreateFromPem(Read(path));
        return TrustedAuthorities.HasSigned(authority, certificate);
    }

    private static string Subject(string pem)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        return certificate.Subject;
    }

    private string Read(string path) => _machine.Files.Read(path)!;

    private void Unit(string name, string settings) => _machine.Write("/etc/systemd/system/" + name, $"[Service]\n{settings}\n");

    private static string Kubeconfig(string authority) =>
        $"clusters:\n- cluster:\n    certificate-authority-data: {Convert.ToBase64String(Encoding.ASCII.GetBytes(authority))}\n";
}
