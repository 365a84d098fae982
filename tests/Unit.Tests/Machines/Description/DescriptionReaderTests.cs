using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Description;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.Description;

public sealed class DescriptionReaderTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly TestMachine _machine = new("controller-0");
    private readonly List<string> _asked = [];

    [Fact]
    public async Task Programs_are_found_by_their_processes_with_unit_flags_and_version()
    {
        Runs(100, "kubernetes-api.service", "/opt/bin/kube-apiserver", "--etcd-servers", "https://10.0.0.1:2379", "--allow-privileged", "--v=2", "--oidc-client-secret=hush");
        Runs(90, "sshd.service", "/usr/sbin/sshd", "-D");

        var found = await Read();

        var api = Assert.Single(found.Programs);
        Assert.Equal(("kubernetes-api.service", "version of /opt/bin/kube-apiserver"), (api.Unit, api.Version));
        Assert.Equal("https://10.0.0.1:2379", api.Flags["etcd-servers"]);
        Assert.Equal("true", api.Flags["allow-privileged"]);
        Assert.Equal("***", api.Flags["oidc-client-secret"]);
    }

    [Theory]
    [InlineData("/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod1.slice/cri-containerd-1.scope", true)]
    [InlineData("/kubepods/besteffort/pod1/2", true)]
    [InlineData("/system.slice/docker-3.scope", true)]
    [InlineData("/system.slice/containerd.service/kubepods-pod1.slice:cri-containerd:4", true)]
    [InlineData("/user.slice/user-1000.slice/user@1000.service/app.slice/etcd.service", false)]
    [InlineData("/user.slice/user-1000.slice/session-1.scope/kubepods/5", false)]
    [InlineData("/system.slice/cron.service/etcd.service", false)]
    public async Task Programs_in_pods_and_of_users_are_neither_asked_nor_are_their_files_read(string group, bool isContainer)
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/ca.pem", authority.CertificatePem);
        _machine.Write("/etc/settings.yaml", "password: hush\n");
        _machine.Run(200, group, 0, "/var/lib/pods/etcd", "--name=mine", "--config=/etc/settings.yaml", "--cert-file=/pki/ca.pem");

        var found = await Read();

        Assert.Empty(_asked);
        Assert.Empty(found.Programs);
        Assert.Empty(found.Certificates);
        Assert.Equal(isContainer ? ["etcd"] : [], found.ProgramsInContainers);
    }

    [Fact]
    public async Task Only_the_main_process_of_a_service_counts()
    {
        Runs(7, "cron.service", "/tmp/etcd", "--name=of-a-job");
        Runs(8, "store.service", "/usr/bin/etcd", "--name=main");
        Runs(9, "kubelet.service", "/usr/bin/kubelet");
        _machine.Services.MainProcesses["cron.service"] = 6;
        _machine.Services.MainProcesses["store.service"] = 8;

        var found = await Read();

        Assert.Equal(["etcd main", "kubelet "], found.Programs.Select(program => $"{program.Name} {program.Flags.GetValueOrDefault("name")}"));
    }

    [Theory]
    [InlineData(5, "", 0, true)]
    [InlineData(5, "etcd", 998, true)]
    // The unit's user has started a program that gets root's rights, such as sudo, under the name of etcd.
    [InlineData(5, "etcd", 0, false)]
    // The service has no main process, as after a script that has started etcd and ended.
    [InlineData(0, "", 0, true)]
    [InlineData(0, "", 998, false)]
    public async Task Process_must_fit_the_user_of_its_service(int main, string serviceUser, int user, bool counts)
    {
        _machine.Services.MainProcesses["etcd.service"] = main;
        _machine.Services.User = serviceUser;
        _machine.Run(5, "/system.slice/etcd.service", user, "/usr/bin/etcd");

        Assert.Equal(counts ? 1 : 0, (await Read()).Programs.Count);
    }

    /// <summary>An old service that somebody took over must not pass for the one that Daytwo knows.</summary>
    [Fact]
    public async Task Unit_that_the_machine_has_noted_for_a_program_goes_before_others()
    {
        var profile = new HostProfile("kthw", "controller-0", "", [new HostComponent("etcd", "store.service", [])]) { Adopted = true };
        _machine.Write(HostProfile.Path, profile.ToJson());
        Runs(7, "web.service", "/srv/etcd");
        Runs(8, "store.service", "/usr/bin/etcd");

        Assert.Equal("store.service", Assert.Single((await Read()).Programs).Unit);
    }

    [Fact]
    public async Task Service_of_a_user_shows_no_file_that_the_user_could_not_read()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, to have the rights of someone else");
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/ca.pem", authority.CertificatePem);
        _machine.Write("/pki/private.pem", authority.CertificatePem);
        _machine.Write("/etc/settings.yaml", "password: hush\n");
        File.SetUnixFileMode(_machine.Files.Locate(""), MachineFiles.Executable);
        File.SetUnixFileMode(_machine.Files.Locate("/pki/private.pem"), MachineFiles.Private);
        File.SetUnixFileMode(_machine.Files.Locate("/etc/settings.yaml"), UnixFileMode.UserRead | UnixFileMode.GroupRead);
        _machine.Run(
            5, "/system.slice/etcd.service", 65534,
            "/usr/bin/etcd", "--config=/etc/settings.yaml", "--trusted-ca-file=/pki/ca.pem", "--cert-file=/pki/private.pem");

        var found = await Read();

        Assert.Equal(["trusted-ca-file"], Assert.Single(found.Programs).Flags.Keys);
        Assert.Equal(["/pki/ca.pem"], found.Certificates.Select(certificate => certificate.Path));
    }

    /// <summary>A renewal replaces both.</summary>
    [Theory]
    [InlineData(0, "/etc/hostname")]
    [InlineData(998, null)]
    public async Task Service_of_a_user_cannot_pass_any_file_for_the_key_of_its_certificate(int user, string? key)
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/etcd.pem", authority.CertificatePem);
        File.SetUnixFileMode(_machine.Files.Locate(""), MachineFiles.Executable);
        _machine.Run(5, "/system.slice/etcd.service", user, "/usr/bin/etcd", "--cert-file=/pki/etcd.pem", "--key-file=/etc/hostname");

        Assert.Equal(key, Assert.Single((await Read()).Certificates).Key);
    }

    [Fact]
    public async Task Certificates_are_found_in_files_and_in_kubeconfigs()
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/ca.pem", authority.CertificatePem);
        var embedded = Convert.ToBase64String(System.Text.Encoding.ASCII.GetBytes(authority.CertificatePem));
        _machine.Write(
            "/etc/scheduler.kubeconfig",
            $"""
            clusters:
            - cluster:
                server: https://127.0.0.1:6443
            users:
            - user:
                client-certificate-data: {embedded}
                client-key-data: aHVzaA==
            """);
        Runs(1, "a.service", "/usr/bin/kube-scheduler", "--kubeconfig=/etc/scheduler.kubeconfig", "--client-ca-file=/pki/ca.pem", "--tls-cert-file=/pki/missing.pem");

        var found = await Read();

        Assert.Equal(
            new FoundKubeconfig("/etc/scheduler.kubeconfig", "https://127.0.0.1:6443", true) { Certificate = "/etc/scheduler.kubeconfig" },
            Assert.Single(found.Kubeconfigs));
        Assert.Equal(["/etc/scheduler.kubeconfig", "/pki/ca.pem"], found.Certificates.Select(certificate => certificate.Path));
        Assert.All(found.Certificates, certificate => Assert.Equal(("CN=Kubernetes", Now.AddDays(100)), (certificate.Subject, certificate.NotAfter)));
    }

    [Fact]
    public async Task Certificates_for_further_names_of_the_api_are_found_with_their_keys()
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/a.crt", authority.CertificatePem);
        _machine.Write("/pki/b.crt", authority.CertificatePem);
        Runs(
            1, "api.service", "/usr/bin/kube-apiserver", "--tls-sni-cert-key=/pki/a.crt,/pki/a.key:api.example.com", "--tls-sni-cert-key", "/pki/b.crt,/pki/b.key");

        Assert.Equal([("/pki/a.crt", "/pki/a.key"), ("/pki/b.crt", "/pki/b.key")], (await Read()).Certificates.Select(one => (one.Path, one.Key)));
    }

    /// <summary>As both kube-proxy and the scheduler are usually set up.</summary>
    [Fact]
    public async Task Certificate_is_found_in_the_kubeconfig_that_a_configuration_file_names()
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/proxy.pem", authority.CertificatePem);
        _machine.Write("/etc/proxy.yaml", "clientConnection: {kubeconfig: /etc/proxy.kubeconfig}\n");
        _machine.Write("/etc/proxy.kubeconfig", "users: [{user: {client-certificate: /pki/proxy.pem, client-key: /pki/proxy-key.pem}}]\n");
        Runs(1, "kube-proxy.service", "/usr/bin/kube-proxy", "--config=/etc/proxy.yaml");

        var certificate = Assert.Single((await Read()).Certificates);

        Assert.Equal(("/pki/proxy.pem", "/pki/proxy-key.pem"), (certificate.Path, certificate.Key));
    }

    [Fact]
    public async Task Damaged_files_are_named_and_the_rest_is_read()
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/ca.pem", authority.CertificatePem);
        _machine.Write("/pki/cut.pem", authority.CertificatePem[..200] + "\n-----END CERTIFICATE-----\n");
        _machine.Write("/etc/users.kubeconfig", "users: {name: me}\n");
        _machine.Write("/etc/broken.kubeconfig", "users: [\n");
        _machine.Write("/etc/data.kubeconfig", "users: [{user: {client-certificate-data: '%'}}]\n");
        Runs(1, "a.service", "/usr/bin/kube-scheduler", "--kubeconfig=/etc/users.kubeconfig", "--tls-cert-file=/pki/cut.pem", "--client-ca-file=/pki/ca.pem");
        Runs(2, "b.service", "/usr/bin/kube-controller-manager", "--kubeconfig=/etc/broken.kubeconfig", "--authorization-kubeconfig=/etc/data.kubeconfig");

        var found = await Read();

        Assert.Equal(["/pki/ca.pem"], found.Certificates.Select(certificate => certificate.Path));
        Assert.Equal(
            ["/etc/broken.kubeconfig", "/etc/data.kubeconfig", "/etc/users.kubeconfig", "/pki/cut.pem"],
            found.Damaged.Select(damaged => damaged.Split(' ')[0]).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Certificates_have_their_keys_unless_they_are_authorities_or_renewed_by_their_program()
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        foreach (var path in new[] { "/pki/kubernetes.pem", "/pki/ca.pem", "/var/lib/kubelet/pki/kubelet-client-current.pem" })
        {
            _machine.Write(path, authority.CertificatePem);
        }

        _machine.Write("/etc/kubelet.kubeconfig", "users: [{user: {client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem, client-key: /k}}]\n");
        _machine.Write("/etc/kubelet.yaml", "rotateCertificates: true\n");
        Runs(1, "etcd.service", "/usr/bin/etcd", "--cert-file=/pki/kubernetes.pem", "--key-file=/pki/kubernetes-key.pem", "--trusted-ca-file=/pki/ca.pem");
        Runs(2, "api.service", "/usr/bin/kube-apiserver", "--tls-cert-file=/pki/kubernetes.pem", "--tls-private-key-file=/pki/kubernetes-key.pem");
        Runs(3, "kubelet.service", "/usr/bin/kubelet", "--config=/etc/kubelet.yaml", "--kubeconfig=/etc/kubelet.kubeconfig");

        var found = (await Read()).Certificates;

        Assert.Equal(["/pki/kubernetes-key.pem", null, null], found.Select(certificate => certificate.Key));
        Assert.Equal(["etcd", "kube-apiserver"], found[0].Programs);
    }

    [Theory]
    [InlineData("", "/var/lib/kubelet/pki/kubelet.crt", "/pki/w1.pem")]
    [InlineData("serverTLSBootstrap: true", "/var/lib/kubelet/pki/kubelet-server-current.pem", "/pki/w1.pem")]
    [InlineData("rotateCertificates: true", "/var/lib/kubelet/pki/kubelet.crt", "/var/lib/kubelet/pki/kubelet-client-current.pem")]
    public async Task Certificates_that_a_kubelet_makes_itself_are_found(string setting, string server, string client)
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        foreach (var path in new[] { "/pki/w1.pem", "/var/lib/kubelet/pki/kubelet-client-current.pem", server })
        {
            _machine.Write(path, authority.CertificatePem);
        }

        _machine.Write("/etc/kubelet.kubeconfig", "users: [{user: {client-certificate: /pki/w1.pem, client-key: /k}}]\n");
        _machine.Write("/etc/kubelet.yaml", "tlsCertFile: /pki/w1.pem\n");
        _machine.Write("/etc/kubelet.d/10-own.conf", $"tlsCertFile: ''\n{setting}\n");
        Runs(1, "kubelet.service", "/usr/bin/kubelet", "--config=/etc/kubelet.yaml", "--config-dir=/etc/kubelet.d", "--kubeconfig=/etc/kubelet.kubeconfig");

        var found = (await Read()).Certificates;

        Assert.Equal(new[] { server, client }.Order(), found.Select(certificate => certificate.Path).Order());
        Assert.Null(found.Single(certificate => certificate.Path == server).Key);
    }

    [Fact]
    public async Task Configuration_of_kubelet_and_HAProxy_is_part_of_their_flags()
    {
        _machine.Write("/var/lib/kubelet/config.yaml", "cgroupDriver: systemd\nclusterDNS: [10.32.0.10]\nauthentication: {anonymous: {enabled: false}}\n");
        _machine.Write("/etc/haproxy/haproxy.cfg", "backend b\n  # option httpchk\n  server c0 10.0.0.1:6443 check\n  server c1 10.0.0.2:6443 check\n");
        Runs(1, "kubelet.service", "/usr/bin/kubelet", "--config=/var/lib/kubelet/config.yaml");
        Runs(2, "haproxy.service", "/usr/sbin/haproxy", "-Ws", "-f", "/etc/haproxy/haproxy.cfg");

        var found = await Read();

        Assert.Equal(("systemd", "10.32.0.10"), (found.Programs[0].Flags["config.cgroupDriver"], found.Programs[0].Flags["config.clusterDNS"]));
        Assert.Equal(("false", "10.0.0.1 10.0.0.2"), (found.Programs[1].Flags["config.httpchk"], found.Programs[1].Flags["config.servers"]));
        Assert.Equal("false", found.Programs[1].Flags["config.shutdown-sessions"]);
    }

    [Fact]
    public async Task Configuration_of_containerd_is_not_taken_for_YAML()
    {
        _machine.Write("/etc/containerd/config.toml", "version = 2 # why\n[grpc]\n");
        Runs(1, "containerd.service", "/usr/bin/containerd", "--config", "/etc/containerd/config.toml");

        Assert.Empty((await Read()).Damaged);
    }

    [Fact]
    public async Task Certificate_from_the_installation_counts_until_its_program_runs_without_it()
    {
        using var authority = CertificateAuthority.Create("former", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/former.pem", authority.CertificatePem);
        var profile = new HostProfile("prod", "c0", "id", [new("etcd", "etcd.service", ["/pki/former.pem"])]) { Adopted = true };
        _machine.Write(HostProfile.Path, profile.ToJson());
        Assert.Single((await Read()).Certificates);

        Runs(1, "etcd.service", "/usr/bin/etcd");

        Assert.Empty((await Read()).Certificates);
    }

    public void Dispose() => _machine.Dispose();

    private Task<HostDescription> Read() => new DescriptionReader(_machine.Machine).Read(
        program =>
        {
            _asked.Add(program);
            return Task.FromResult("version of " + program);
        },
        CancellationToken.None);

    private void Runs(int id, string unit, params string[] words) => _machine.Run(id, unit, words);
}
