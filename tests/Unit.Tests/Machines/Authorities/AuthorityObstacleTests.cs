using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Authorities;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.State;
using Daytwo.Unit.Tests.Machines.Support;
using static Daytwo.Unit.Tests.Machines.Support.HandBuiltMachine;

namespace Daytwo.Unit.Tests.Machines.Authorities;

/// <summary>What stands in the way of another CA on an adopted machine, and which files are separated for it.</summary>
public sealed class AuthorityObstacleTests : IDisposable
{
    private const string Api = "kube-apiserver --client-ca-file=/pki/ca.crt ", Manager = "kube-controller-manager ";
    private const string Signing = "--cluster-signing-cert-file=/pki/ca.crt --cluster-signing-key-file=/pki/ca.key";

    private readonly HandBuiltMachine _machine = new();

    public AuthorityObstacleTests()
    {
        using var other = NewAuthority("other");
        using var expired = NewAuthority("expired", fromDay: -1000);
        _machine.WriteAuthority("/pki/ca");
        _machine.WriteAuthority("/pki/other", other);
        _machine.WriteAuthority("/pki/expired", expired);
        _machine.Write("/public/ca.crt", _machine.Authority.CertificatePem);
        _machine.Write(TrustStore.NoteOf(Authority.Cluster), _machine.Authority.CertificatePem);
        _machine.IssueLogin("/pki/leaf");
    }

    private AuthorityChecks Checks => new(_machine.Machine);

    private AuthoritySeparation Separation => new(_machine.Machine);

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData(Authority.Cluster, Api, ""), InlineData(Authority.Etcd, Api + "--config=relative.yaml", "")]
    [InlineData(Authority.Cluster, Api + "--config=relative.yaml", "relative.yaml")]
    [InlineData(Authority.Cluster, "kube-apiserver --client-ca-file=/public/ca.crt", "/public/ca.key")]
    [InlineData(Authority.Cluster, "kube-apiserver --client-ca-file=/pki/expired.crt", "CN=expired")]
    [InlineData(Authority.Cluster, Manager + "--root-ca-file=/public/ca.crt --cluster-signing-cert-file=/pki/expired.crt", "")]
    [InlineData(Authority.Etcd, "etcd --trusted-ca-file=/pki/ca.crt", "adopting.md")]
    [InlineData(Authority.Cluster, "etcd --trusted-ca-file=/pki/other.crt;kubelet --client-ca-file=/public/ca.crt", "")]
    [InlineData(Authority.Cluster, Api + "--service-account-key-file=/pki/ca.crt", "--service-account-key-file")]
    [InlineData(Authority.Etcd, Api + "--service-account-key-file=/pki/ca.crt --etcd-cafile=/pki/other.crt", "")]
    [InlineData(Authority.Cluster, Api + "--tls-cert-file=/pki/leaf.crt", "/pki/leaf.crt")]
    [InlineData(Authority.Cluster, Api + "--proxy-client-cert-file=/pki/leaf.crt", "")]
    public async Task Obstacle_in_files_and_keys_is_named_and_stops_the_change(Authority authority, string commands, string expected)
    {
        SetUp(commands);

        Findings.Name(expected, await Checks.Obstacles(authority, default));
        if (expected != "")
        {
            await Findings.Refusal(expected, () => Checks.BeforeChange(authority, default));
        }
    }

    [Fact]
    public async Task Files_of_a_machine_that_daytwo_has_built_are_not_doubted()
    {
        SetUp(Api + "--config=relative.yaml");
        _machine.Profile = _machine.Profile with { Adopted = false };

        Assert.Empty(await Checks.Obstacles(Authority.Cluster, default));
    }

    [Theory]
    [InlineData("", ""), InlineData("\n     ", "/login")]
    public async Task Authority_in_a_kubeconfig_must_stand_on_the_line_of_its_name(string lineBreak, string expected)
    {
        var data = Encode(_machine.Authority.CertificatePem);
        SetUp(Api + "--kubeconfig=/login;kubelet --kubeconfig=/pki/leaf.conf");
        _machine.Write(
            "/login", $"# certificate-authority-data: b2xk\nclusters:\n- cluster:\n    certificate-authority-data:{lineBreak} {data}\n");

        Findings.Name(expected, await Checks.Obstacles(Authority.Cluster, default));
    }

    [Theory]
    [InlineData(Authority.Cluster, "/pki/ca.crt", "/pki/ca.crt"), InlineData(Authority.Cluster, "/gone", "")]
    [InlineData(Authority.Etcd, "/pki/ca.crt", "")]
    public async Task Pod_network_objects_only_to_a_change_of_the_clusters_file(Authority authority, string path, string expected)
    {
        SetUp(Api + "--etcd-cafile=/pki/other.crt");
        _machine.Write("/etc/cni/net.d/a.conflist", $$"""{"plugins": [{"type": "calico", "etcd_ca_cert_file": "{{path}}"}]}""");

        Findings.Name(expected, await Checks.Obstacles(authority, default));
    }

    [Theory]
    [InlineData(Authority.Cluster, "other", "kube-apiserver|kube-scheduler|kubelet")]
    [InlineData(Authority.FrontProxy, "other", "kube-apiserver"), InlineData(Authority.FrontProxy, "ca", "kube-apiserver|kube-scheduler")]
    public async Task Services_that_read_the_authority_or_get_copies_must_work(Authority authority, string proxy, string expected)
    {
        SetUp($"{Api}--requestheader-client-ca-file=/pki/{proxy}.crt;containerd");
        _machine.SetUp($"kube-scheduler --requestheader-client-ca-file=/pki/{proxy}.crt", runs: false);
        _machine.SetUp("kubelet", runs: false);
        _machine.SetUp("kube-proxy", runs: false);
        await _machine.Test.Services.Disable("kube-proxy.service", default);
        _machine.Test.Services.Faults = _ => "broken";

        Findings.Name(expected, await Checks.Obstacles(authority, default));
    }

    [Theory]
    [InlineData("kube-apiserver.service", ""), InlineData("other.service", "broken")]
    public async Task Service_that_an_interrupted_step_has_left_stopped_is_no_obstacle(string pending, string refusal)
    {
        SetUp(Api);
        _machine.Break("kube-apiserver.service");
        new RestartJournal(_machine.Files).Need(pending);

        await Findings.Refusal(refusal, () => Checks.BeforeChange(Authority.Cluster, default));
    }

    [Theory]
    [InlineData(Authority.Cluster, "--etcd-cafile=/pki/other.crt", "")]
    [InlineData(Authority.Cluster, "--etcd-cafile=/pki/other.crt --a=/pki/other.key", "etcd-other.crt etcd-other.key")]
    [InlineData(Authority.Cluster, "--etcd-cafile=/pki/ca.crt --etcd-certfile=/gone", "etcd-ca.crt etcd-ca.key")]
    [InlineData(Authority.Etcd, "--etcd-cafile=/pki/other.crt --etcd-certfile=/pki/leaf.crt;kubelet --kubeconfig=/pki/leaf.conf",
        "etcd-leaf.crt etcd-other.crt etcd-other.key")]
    [InlineData(Authority.Etcd, "--etcd-cafile=/pki/other.crt;haproxy -f /haproxy.cfg", "etcd-other.crt etcd-other.key")]
    [InlineData(Authority.Etcd, "--etcd-certfile=/pki/ca.crt", ""), InlineData(Authority.Etcd, ";" + Manager + Signing, "")]
    [InlineData(Authority.Cluster, ";" + Manager + Signing, "signing-ca.crt")]
    [InlineData(Authority.Cluster, ";haproxy -f /haproxy.cfg;" + Manager + "--cluster-signing-cert-file=/pki/other.crt",
        "signing-other.crt")]
    [InlineData(Authority.Cluster, "--a=/gone;" + Manager + "--cluster-signing-key-file=/gone", "")]
    public async Task Only_an_authority_that_shares_a_file_gets_copies_and_only_once(Authority replaced, string commands, string copies)
    {
        SetUp(Api + commands, runs: false);
        _machine.Write("/haproxy.cfg", "server c0 c0:6443 ca-file /pki/other.crt");

        await Separation.Run(replaced, await _machine.Describe(), _ => { }, default);

        var made = Directory.GetFiles(_machine.Files.Locate("/pki"), "daytwo-*").Select(path => Path.GetFileName(path)[7..]).Order();
        Assert.Equal((copies, copies != ""), (string.Join(' ', made), _machine.Calls != ""));
        Assert.Empty(Separation.Plan(replaced, await _machine.Describe()));
    }

    [Fact]
    public async Task Profile_follows_the_flags_of_each_service()
    {
        SetUp(Api + "--etcd-cafile=/pki/ca.crt --etcd-certfile=/pki/leaf.crt --etcd-keyfile=/pki/leaf.key "
            + "--proxy-client-cert-file=/pki/ca.crt");
        _machine.Profile = _machine.Profile with
        {
            Etcd = new EtcdAccess("https://etcd.invalid", "/own.crt", "/pki/leaf.crt", "/pki/leaf.key"),
            Components = [new("kube-apiserver", "kube-apiserver.service", ["/pki/leaf.crt", "/a"]), new("kubelet", "b", ["/pki/leaf.crt"])],
        };

        await Separation.Run(Authority.Etcd, await _machine.Describe(), _ => { }, default);

        var profile = ProfileFile.Read(_machine.Files)!;
        Assert.Equal(
            new EtcdAccess("https://etcd.invalid", "/own.crt", "/pki/daytwo-etcd-leaf.crt", "/pki/daytwo-etcd-leaf.key"), profile.Etcd);
        Assert.Equal(["/pki/daytwo-etcd-leaf.crt", "/a", "/pki/leaf.crt"], profile.Components.SelectMany(one => one.Certificates));
    }

    [Fact]
    public async Task Flag_is_not_changed_where_a_configuration_file_overrules_it()
    {
        SetUp(Api + "--etcd-cafile=/pki/ca.crt --config-file=/a.yaml");
        var found = await _machine.Describe();

        await Findings.Refusal("--etcd-cafile", () => Task.FromResult(Separation.Plan(Authority.Etcd, found)));
    }

    [Fact]
    public async Task Failed_restart_that_was_only_pending_is_not_tried_twice()
    {
        SetUp(Api);
        new RestartJournal(_machine.Files).Need("kube-apiserver.service");
        _machine.Break("kube-apiserver.service");
        var found = await _machine.Describe();

        await Findings.Refusal("broken", () => Separation.Run(Authority.Cluster, found, _ => { }, default));

        Assert.Equal("restart kube-apiserver", _machine.Calls);
    }

    [Fact]
    public async Task Signer_with_certificate_and_key_in_one_file_gets_both()
    {
        _machine.Write("/pki/both.pem", $"{_machine.Authority.CertificatePem}\n{_machine.Authority.ExportKeyPem()}\n");
        SetUp($"{Api};{Manager}--cluster-signing-cert-file=/pki/both.pem --cluster-signing-key-file=/pki/both.pem");
        var change = new AuthorityChange(_machine.Machine);
        var next = change.Prepare(Authority.Cluster);
        var key = new TrustStore(_machine.Files).Next(Authority.Cluster)!.Key;
        await change.Trust(new(Authority.Cluster, [_machine.Authority.CertificatePem, next.Certificate], next.Cross), _ => { }, default);

        change.Switch(Authority.Cluster, AuthorityId.Of(next.Certificate));

        Assert.Equal(next.Certificate + key, _machine.Files.Read("/pki/both.pem"));
    }

    private void SetUp(string commands, bool runs = true) => Array.ForEach(commands.Split(';'), command => _machine.SetUp(command, runs));
}
