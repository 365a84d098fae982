using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Machines.Support;
using static Daytwo.Unit.Tests.Machines.Support.HandBuiltMachine;

namespace Daytwo.Unit.Tests.Machines.Renewal;

/// <summary>Certificates of clients, which no server shows.</summary>
public sealed class RenewalOrderTests : IDisposable
{
    private const string Proxy = "kube-proxy --kubeconfig=/a.conf", Journal = MachineFiles.Own + "renewal.json";

    private readonly HandBuiltMachine _machine = new();
    private readonly List<string> _progress = [];

    public RenewalOrderTests()
    {
        _machine.WriteAuthority("/pki/ca");
        _machine.IssueLogin("/a");
    }

    private RenewalOrders Orders => new(_machine.Machine, new MachineKeys(_machine.Files));

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("kube-apiserver --etcd-cafile=/pki/ca.crt --etcd-certfile=/a.crt --etcd-keyfile=/a.key", "/a.crt", Authority.Etcd)]
    [InlineData("kube-apiserver --etcd-cafile=/pki/ca.crt", KeyPaths.Agent, Authority.Cluster)]
    [InlineData("etcd --trusted-ca-file=/pki/ca.crt;" + Proxy, "/a.crt", Authority.Cluster)]
    public async Task Agent_and_worker_ask_the_cluster_even_if_etcd_has_the_same_CA(string commands, string path, Authority signer)
    {
        SetUp(commands);
        _machine.Write(KeyPaths.Agent, Read("/a.crt") + Read("/a.key"));
        _machine.Write(MachineFiles.Own + "agent.kubeconfig", "users: [{user: {client-certificate: agent.pem, client-key: agent.pem}}]");

        Assert.Equal(signer, (await Orders.Request(path, default)).Signer);
    }

    [Theory]
    [InlineData("--etcd-certfile=/b.crt --etcd-keyfile=/a.key", true), InlineData("--service-account-key-file=/a.crt", true)]
    [InlineData("--service-account-signing-key-file=/a.key", true), InlineData("--etcd-certfile=/b.crt --etcd-keyfile=/b.key", false)]
    [InlineData("--etcd-certfile=/link.crt --etcd-keyfile=/a.key", false), InlineData("--a=/a.key --client-ca-file=/pki/ca.crt", false)]
    public async Task Key_stays_if_tokens_or_another_certificate_depend_on_it(string flags, bool stays)
    {
        _machine.Issue("/b");
        _machine.Files.Link("/link.crt", "a.crt");
        SetUp($"{Proxy};kube-apiserver {flags}");
        using var present = X509Certificate2.CreateFromPem(Read("/a.crt"));

        var request = RequestedCertificate.Read((await Orders.Request("/a.crt", default)).Request);

        Assert.Equal(stays, request.KeyId == RequestedCertificate.Of(present).KeyId);
    }

    [Fact]
    public async Task No_key_is_made_for_files_that_cannot_be_replaced()
    {
        var data = Encode(Read("/a.crt"));
        SetUp(Proxy + ";kube-scheduler --kubeconfig=/b.conf");
        _machine.Write(
            "/b.conf",
            $"users:\n- user:\n    client-certificate-data: >-\n      {data[..40]}\n      {data[40..]}\n    client-key: /a.key\n");
        _machine.Write("/a.crt.daytwo-new/in-the-way");

        await Findings.Refusal("/b.conf", () => Orders.Request("/b.conf", default));
        await Findings.Refusal("/a.crt", () => Orders.Request("/a.crt", default));

        Assert.Empty(_machine.Test.Tree(MachineFiles.Own + "requested"));
    }

    [Theory]
    [InlineData(88, "/a.crt"), InlineData(89, "")]
    public async Task Login_that_a_kubelet_renews_itself_is_renewed_on_its_last_day(int days, string refusal)
    {
        using var other = NewAuthority("other");
        SetUp("kubelet --kubeconfig=/a.conf --rotate-certificates");
        _machine.Profile = _machine.Profile with { Adopted = false };
        _machine.Write(KeyPaths.ClusterAuthority, Read("/pki/ca.crt"));
        _machine.Write(KeyPaths.EtcdAuthority, Read("/pki/ca.crt") + other.CertificatePem);
        await Task.Delay(TimeSpan.FromDays(days) / 2, _machine.Machine.Time);
        await Task.Delay(TimeSpan.FromDays(days) / 2, _machine.Machine.Time);

        await Findings.Refusal(refusal, () => Orders.Request("/a.crt", default));
    }

    [Theory]
    [InlineData(300, 1, ""), InlineData(301, 1, "/a.crt"), InlineData(0, 0, "/a.crt")]
    public async Task Certificate_must_be_valid_on_this_machines_clock(int signedAfter, int seconds, string refusal)
    {
        SetUp(Proxy);
        var request = RequestedCertificate.Read((await Orders.Request("/a.crt", default)).Request);
        var issued = _machine.Authority.Sign(request, TimeSpan.FromSeconds(seconds), Now.AddSeconds(signedAfter));

        await Findings.Refusal(refusal, () => Install(new("/a.crt", issued)));

        Assert.Equal(refusal == "", Read("/a.crt") == issued + "\n");
    }

    [Fact]
    public async Task Certificate_for_another_user_is_refused()
    {
        SetUp(Proxy);
        await Orders.Request("/a.crt", default);
        using var key = ECDsa.Create();
        key.ImportFromPem(Read(MachineFiles.Own + "requested/a.crt"));
        var request = RequestedCertificate.Read(new CertificateProfile { CommonName = "admin", Client = true }.Request(key));

        await Findings.Refusal("/a.crt", () => Install(new("/a.crt", _machine.Authority.Sign(request, TimeSpan.FromDays(1), Now))));
    }

    [Theory]
    [InlineData(true, ""), InlineData(false, "CN=next")]
    public async Task Successor_of_the_CA_renews_even_for_a_broken_service_but_the_CA_of_etcd_does_not(bool isSuccessor, string refusal)
    {
        using var next = NewAuthority("next");
        var before = Read("/a.crt");
        SetUp(Proxy);
        _machine.Profile = _machine.Profile with { Adopted = false };
        _machine.Write(KeyPaths.ClusterAuthority, Read("/pki/ca.crt") + (isSuccessor ? next.CertificatePem : ""));
        _machine.Write(KeyPaths.EtcdAuthority, isSuccessor ? Read("/pki/ca.crt") : next.CertificatePem);
        _machine.Test.Services.Faults = _ => Read("/a.crt") == before ? "broken" : null;

        await Findings.Refusal(refusal, async () => await Install(await Issue("/a.crt", next)));
    }

    [Theory]
    [InlineData("cluster-signing-cert-file=/a.crt", 1), InlineData("cluster-signing-cert-file=/pki/ca.crt", 2)]
    public async Task Signer_of_the_controller_manager_gets_no_chain(string flag, int certificates)
    {
        SetUp($"{Proxy};kube-controller-manager --a=/a.crt --{flag}");
        var issued = await Issue("/a.crt");

        await Install(issued with { Certificate = $"{issued.Certificate}\n{Read("/pki/ca.crt")}", Rescue = true });

        Assert.Equal(certificates, Read("/a.crt").Split("-----BEGIN").Length - 1);
    }

    [Theory]
    [InlineData("/a.crt", false), InlineData("/other.crt", true)]
    public async Task Rescue_leaves_restarts_to_be_made_and_no_way_back_to_an_older_certificate(string interrupted, bool stays)
    {
        SetUp(Proxy + ";containerd");
        _machine.SetUp("kube-scheduler --kubeconfig=/a.conf", runs: false);
        _machine.Break("kube-proxy.service");
        await new CertificateChange(_machine.Machine, new(interrupted, [], false, false), _progress.Add).Open(default);
        var issued = await Issue("/a.crt");

        await Install(issued with { Rescue = true });

        Assert.Equal((issued.Certificate + "\n", stays, ""), (Read("/a.crt"), _machine.Files.Exists(Journal), _machine.Calls));
        Assert.Equal(["kube-proxy.service", "kube-scheduler.service"], new RestartJournal(_machine.Files).Read().Order());
        Assert.Empty(_machine.Test.Tree(MachineFiles.Own + "requested"));
    }

    [Theory]
    [InlineData(Proxy, true, true, 1), InlineData(Proxy, true, false, 2), InlineData(Proxy, false, true, 0)]
    [InlineData(Proxy, false, false, 0)]
    [InlineData("kubelet --kubeconfig=/a.conf", false, true, 0), InlineData(Proxy + " --config=/gone", true, false, 0)]
    public async Task Only_an_embedded_certificate_needs_a_restart_there_and_back(string command, bool isEmbedded, bool works, int restarts)
    {
        _machine.IssueLogin("/a", isEmbedded);
        SetUp(command + " --client-ca-file=/pki/ca.crt");
        var path = isEmbedded ? "/a.conf" : "/a.crt";
        var (before, starts) = (Read(path), !command.Contains("/gone", StringComparison.Ordinal));
        _machine.Test.Services.Faults = _ => works || Read(path) == before ? null : "broken";

        await Findings.Refusal(works ? "" : starts ? "broken" : "/gone", async () => await Install(await Issue(path)));

        Assert.Equal((works, restarts, false), (Read(path) != before, _machine.Services.Calls.Count, _machine.Files.Exists(Journal)));
        Findings.Name(works || !starts ? "" : path, _progress);
    }

    [Theory]
    [InlineData("client-certificate: /a.crt, client-key-data: KEY", "/a.crt", "/b.conf", true)]
    [InlineData("client-certificate-data: CERT, client-key: /a.key", "/b.conf", "/a.key", true)]
    [InlineData("client-certificate: /a.crt, client-key-data: KEY, other: client-certificate-data", "/b.conf", "/b.conf", false)]
    [InlineData("client-certificate-data: CERT, client-key: /a.key, other: client-key-data", "/b.conf", "/b.conf", false)]
    public void Kubeconfig_may_hold_half_of_a_pair_but_not_lead_elsewhere(string user, string certificate, string key, bool isFound)
    {
        var filled = user.Split(' ').Select(word => word.TrimEnd(',') switch
        {
            "CERT" => Encode(Read("/a.crt")) + word[4..],
            "KEY" => Encode(Read("/a.key")) + word[3..],
            _ => word,
        });
        _machine.Write("/b.conf", $"users: [{{user: {{{string.Join(' ', filled)}}}}}]");
        if (!isFound)
        {
            Assert.Throws<HostException>(() => new CertificatePlace(_machine.Files, certificate, key));
            return;
        }

        var place = new CertificatePlace(_machine.Files, certificate, key);

        Assert.Equal((true, Read("/a.crt"), Read("/a.key")), (place.IsEmbedded, place.Certificate + "\n", place.Key + "\n"));
    }

    [Fact]
    public void Links_to_one_file_are_one_place_and_a_new_chain_replaces_the_old()
    {
        var chain = Read("/a.crt") + Read("/a.crt");
        _machine.Write("/both.pem", "# from client-key-data\n" + Read("/a.crt") + Read("/pki/ca.crt") + Read("/a.key"));
        _machine.Files.Link("/link.key", "both.pem");
        var place = new CertificatePlace(_machine.Files, "/both.pem", "/link.key");

        Assert.Equal([new("/both.pem", chain + "KEY")], place.With(chain, "KEY"));
        Assert.Equal([new("/both.pem", Read("/a.crt") + Read("/pki/ca.crt") + "KEY")], place.With(Read("/a.crt"), "KEY"));
    }

    private void SetUp(string commands) => Array.ForEach(commands.Split(';'), command => _machine.SetUp(command));

    private string Read(string path) => _machine.Files.Read(path)!;

    private Task Install(IssuedCertificate issued) => Orders.Install(issued, _progress.Add, default);

    private async Task<IssuedCertificate> Issue(string path, CertificateAuthority? by = null)
    {
        var request = RequestedCertificate.Read((await Orders.Request(path, default)).Request);
        return new IssuedCertificate(path, (by ?? _machine.Authority).Sign(request, TimeSpan.FromDays(1), Now));
    }
}
