using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Bootstrap.Rescuing;

/// <summary>A controller and a worker that others set up, after their certificates have expired.</summary>
public sealed class CertificateRescueTests : IDisposable
{
    private const string Manager = "kube-controller-manager.service";
    private const string Api = "/pki/api.crt";
    private const string Kubelet = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    private readonly TestMachine _controller = new("c0");
    private readonly TestMachine _worker = new("w0");
    private readonly CertificateAuthority _authority = CertificateAuthority.Create("Kubernetes", DateTimeOffset.UtcNow.AddDays(-400), TimeSpan.FromDays(900));
    private readonly List<string> _progress = [];

    private Func<Task<HostSession>> _openWorker;
    private IReadOnlyList<string> _refused = [];

    public CertificateRescueTests()
    {
        _openWorker = _worker.Connect;
        _controller.Write("/pki/ca.crt", _authority.CertificatePem + "\n");
        _controller.Write("/pki/ca.key", _authority.ExportKeyPem() + "\n");
        Issue(_controller, Api, "/pki/api.key", new CertificateProfile { CommonName = "kube-apiserver", Server = true });
        SetUp(_controller, "etcd", "--trusted-ca-file=/pki/ca.crt");
        SetUp(_controller, "kube-apiserver", $"--tls-cert-file={Api} --tls-private-key-file=/pki/api.key");
        SetUp(_controller, "kube-controller-manager", "--cluster-signing-cert-file=/pki/ca.crt --cluster-signing-key-file=/pki/ca.key");
    }

    [Fact]
    public async Task Cluster_comes_back_when_none_of_its_programs_runs()
    {
        Assert.Equal(1, await Rescue());

        Assert.True(Expiry(_controller, Api) > DateTime.UtcNow);
        Assert.Equal(["etcd.service", "kube-apiserver.service", "kube-controller-manager.service"], _controller.Services.Started);
        Assert.Contains("c0 kube-controller-manager does not run", _progress);
    }

    [Fact]
    public async Task Rescue_waits_while_the_agent_changes_its_machine()
    {
        var waiting = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task<int> rescue;
        await using (var agent = await _controller.Connect())
        {
            await agent.Ask(Verbs.Identity, Nothing.Value, CancellationToken.None);
            rescue = Rescue(waiting);
            await Task.WhenAny(waiting.Task, rescue);
        }

        Assert.Equal(1, await rescue);
        Assert.Contains("c0 wait for another daytwo to finish", _progress);
    }

    [Fact]
    public async Task Program_that_somebody_has_disabled_stays_so()
    {
        await _controller.Services.Disable("kube-controller-manager.service", CancellationToken.None);

        await Rescue();

        Assert.DoesNotContain("kube-controller-manager.service", _controller.Services.Started);
        Assert.Contains("c0 kube-controller-manager does not run, and stays so: kube-controller-manager.service is disabled", _progress);
    }

    /// <summary>Its certificate is new by then, and the program still has the old one.</summary>
    [Fact]
    public async Task Rescue_that_was_interrupted_before_a_restart_goes_on()
    {
        Issue(_controller, "/pki/manager.crt", "/pki/manager.key", new CertificateProfile { CommonName = "kube-controller-manager", Server = true });
        _controller.Run(
            7, Manager, "/usr/bin/kube-controller-manager", "--tls-cert-file=/pki/manager.crt", "--tls-private-key-file=/pki/manager.key",
            "--cluster-signing-cert-file=/pki/ca.crt", "--cluster-signing-key-file=/pki/ca.key");
        _controller.Services.Faults = _ => throw new HostException("the connection ended");
        await Assert.ThrowsAsync<HostException>(() => Rescue());
        _controller.Services.Faults = _ => null;
        _controller.Services.Started.Clear();

        Assert.Equal(0, await Rescue());
        Assert.Contains(Manager, _controller.Services.Started);
        _controller.Services.Started.Clear();

        await Rescue();
        Assert.DoesNotContain(Manager, _controller.Services.Started);
    }

    [Theory]
    [InlineData(-1, true)]
    [InlineData(3, false)]
    public async Task Kubelet_that_renews_its_certificate_itself_gets_one_only_when_it_no_longer_can(int days, bool renewed)
    {
        Issue(_worker, Kubelet, Kubelet, new CertificateProfile { CommonName = "system:node:w0", Organizations = ["system:nodes"], Client = true }, days);
        _worker.Write("/etc/kubelet.yaml", "rotateCertificates: true\n");
        _worker.Write(
            "/etc/kubelet.kubeconfig",
            $"""
            clusters:
            - cluster:
                server: https://10.0.0.10:6443
            users:
            - user:
                client-certificate: {Kubelet}
                client-key: {Kubelet}
            """);
        SetUp(_worker, "kubelet", "--config=/etc/kubelet.yaml --kubeconfig=/etc/kubelet.kubeconfig");

        Assert.Equal(renewed ? 2 : 1, await Rescue());

        Assert.Equal(renewed, Expiry(_worker, Kubelet) > DateTime.UtcNow.AddDays(9));
        Assert.Equal(["kubelet.service"], _worker.Services.Started);
    }

    [Fact]
    public async Task Worker_that_is_off_does_not_keep_the_control_plane_down()
    {
        _openWorker = () => throw SshErrors.ConnectionLost("w0", "ssh: connect to host 10.0.0.20 port 22: No route to host");

        Assert.Equal(1, await Rescue());
    }

    [Fact]
    public async Task Worker_that_cannot_store_a_certificate_is_named_and_does_not_keep_the_control_plane_down()
    {
        Issue(_worker, "/pki/kubelet.crt", "/pki/kubelet.key", new CertificateProfile { CommonName = "w0", Server = true });
        SetUp(_worker, "kubelet", "--tls-cert-file=/pki/kubelet.crt --tls-private-key-file=/pki/kubelet.key");
        // A folder where the new file is to be written.
        _worker.Write("/pki/kubelet.crt.daytwo-new/in-the-way", "");

        Assert.Equal(1, await Rescue());

        Assert.Contains("kube-apiserver.service", _controller.Services.Started);
        Assert.EndsWith("run this command again when w0 is repaired", Assert.Single(_refused), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nothing_is_replaced_while_a_control_plane_machine_cannot_store_one_of_its_certificates()
    {
        Issue(_controller, "/pki/z.crt", "/pki/z.key", new CertificateProfile { CommonName = "kube-scheduler", Server = true });
        SetUp(_controller, "kube-scheduler", "--tls-cert-file=/pki/z.crt --tls-private-key-file=/pki/z.key");
        _controller.Write("/pki/z.key.daytwo-new/in-the-way", "");

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => Rescue());

        Assert.StartsWith("c0: /pki/z.key cannot be replaced: ", refused.Message, StringComparison.Ordinal);
        Assert.Contains("No certificate was replaced", refused.Message, StringComparison.Ordinal);
        Assert.True(Expiry(_controller, Api) < DateTime.UtcNow);
        Assert.Empty(Directory.GetFiles(_controller.Files.Locate("/pki"), "*.daytwo-new"));
    }

    [Fact]
    public async Task File_without_its_certificate_is_named()
    {
        _controller.Write(Api, "");

        Assert.Equal(0, await Rescue());

        Assert.Equal($"c0: {Api} cannot be read: {Api} holds no certificate", Assert.Single(_refused));
    }

    [Fact]
    public async Task Nothing_is_renewed_while_new_certificates_would_not_be_valid_on_one_machine()
    {
        using var late = new TestMachine("w0", new ShiftedTime(TimeSpan.FromHours(-2)));
        Issue(late, "/pki/kubelet.crt", "/pki/kubelet.key", new CertificateProfile { CommonName = "w0", Server = true });
        SetUp(late, "kubelet", "--tls-cert-file=/pki/kubelet.crt --tls-private-key-file=/pki/kubelet.key");
        _openWorker = late.Connect;

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => Rescue());

        Assert.Matches("^w0: its clock is [0-9]+ s behind that of c0", refused.Message);
        Assert.True(Expiry(_controller, Api) < DateTime.UtcNow);
    }

    [Fact]
    public async Task Certificate_that_was_issued_while_the_clocks_were_ahead_is_renewed()
    {
        Issue(_controller, Api, "/pki/api.key", new CertificateProfile { CommonName = "kube-apiserver", Server = true }, days: 90);

        Assert.Equal(1, await Rescue());

        using var renewed = X509Certificate2.CreateFromPem(_controller.Files.Read(Api));
        Assert.True(renewed.NotBefore.ToUniversalTime() < DateTime.UtcNow);
    }

    [Fact]
    public async Task Valid_certificate_stays_although_the_clock_of_its_machine_is_behind()
    {
        using var late = new TestMachine("w0", new ShiftedTime(TimeSpan.FromDays(-5)));
        Issue(late, "/pki/kubelet.crt", "/pki/kubelet.key", new CertificateProfile { CommonName = "w0", Server = true }, days: 29);
        SetUp(late, "kubelet", "--tls-cert-file=/pki/kubelet.crt --tls-private-key-file=/pki/kubelet.key");
        _openWorker = late.Connect;

        Assert.Equal(1, await Rescue());

        Assert.DoesNotContain("w0 renew /pki/kubelet.crt", _progress);
    }

    public void Dispose()
    {
        _controller.Dispose();
        _worker.Dispose();
        _authority.Dispose();
    }

    private async Task<int> Rescue(TaskCompletionSource? waiting = null)
    {
        var spec = new ClusterSpec
        {
            Name = "kthw",
            Adopted = true,
            Balancer = new MachineSpec { Name = "c0", Address = "10.0.0.10" },
            Controllers = [new MachineSpec { Name = "c0", Address = "10.0.0.10" }],
            Workers = [new MachineSpec { Name = "w0", Address = "10.0.0.20" }],
            Network = new NetworkSpec { Services = "10.32.0.0/24", Pods = "10.200.0.0/16" },
        };
        var rescue = new CertificateRescue(
            spec,
            (machine, _) => machine.Name == "c0" ? _controller.Connect() : _openWorker(),
            TimeProvider.System,
            (machine, what) =>
            {
                _progress.Add($"{machine} {what}");
                if (what.StartsWith("wait ", StringComparison.Ordinal))
                {
                    waiting?.TrySetResult();
                }
            });
        var renewed = await rescue.Run(CancellationToken.None);
        _refused = rescue.Refused;
        return renewed;
    }

    private static void SetUp(TestMachine machine, string program, string flags)
    {
        machine.Write($"/etc/systemd/system/{program}.service", $"[Service]\nExecStart=/usr/bin/{program} {flags}\n");
        _ = machine.Services.Enable([program + ".service"], CancellationToken.None);
    }

    private void Issue(TestMachine machine, string certificate, string key, CertificateProfile profile, int days = -1)
    {
        using var pair = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var issued = _authority.Sign(
            RequestedCertificate.Read(profile.Request(pair)), TimeSpan.FromDays(30), DateTimeOffset.UtcNow.AddDays(days - 30));
        machine.Write(key, pair.ExportPkcs8PrivateKeyPem() + "\n");
        machine.Write(certificate, issued + "\n" + (certificate == key ? pair.ExportPkcs8PrivateKeyPem() + "\n" : ""));
    }

    private static DateTime Expiry(TestMachine machine, string path)
    {
        using var certificate = X509Certificate2.CreateFromPem(machine.Files.Read(path));
        return certificate.NotAfter.ToUniversalTime();
    }
}
