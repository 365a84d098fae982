using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Keys;
using Daytwo.Unit.Tests.Machines.Support;
using static Daytwo.Unit.Tests.Machines.Support.HandBuiltMachine;

namespace Daytwo.Unit.Tests.Machines.Renewal;

public sealed class RenewalChecksTests : IDisposable
{
    private const string Api = "kube-apiserver --client-ca-file=/pki/ca.crt ", Own = "--tls-cert-file=/a.crt --tls-private-key-file=/a.key";

    private readonly HandBuiltMachine _machine = new();

    public RenewalChecksTests()
    {
        _machine.WriteAuthority("/pki/ca");
        _machine.IssueLogin("/a");
    }

    private RenewalChecks Checks => new(_machine.Machine);

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData(Api + Own, ""), InlineData("kube-apiserver --client-ca-file=/public/ca.crt " + Own, "/public/ca.key")]
    [InlineData("kube-apiserver --client-ca-file=/expired/ca.crt " + Own, "CN=Kubernetes")]
    [InlineData(Api + "--tls-cert-file=/foreign.crt --tls-private-key-file=/foreign.key", "CN=company")]
    [InlineData(Api + "--kubeconfig=/foreign.conf", "CN=company"), InlineData(Api + "--tls-sni-cert-key=/foreign.crt,/foreign.key", "")]
    [InlineData("kube-proxy --kubeconfig=/foreign.conf", ""), InlineData(Api + "--a=/foreign.crt", "")]
    public async Task Control_plane_must_be_able_to_sign_for_a_renewal_but_not_for_a_rescue(string command, string expected)
    {
        using var company = NewAuthority("company");
        using var expired = NewAuthority("Kubernetes", fromDay: -1000);
        _machine.WriteAuthority("/expired/ca", expired);
        _machine.Write("/public/ca.crt", _machine.Authority.CertificatePem);
        _machine.IssueLogin("/foreign");
        _machine.Issue("/foreign", company);
        _machine.Write(KeyPaths.Agent, _machine.Files.Read("/foreign.crt") + _machine.Files.Read("/foreign.key"));
        _machine.Write(MachineFiles.Own + "agent.kubeconfig", "users: [{user: {client-certificate: agent.pem, client-key: agent.pem}}]");
        _machine.SetUp(command);

        Findings.Name(expected, await Checks.OfRenewal(default));
        Assert.Empty(await Checks.OfRescue(default));
    }

    [Theory]
    [InlineData("kubelet --tls-cert-file=/a.crt", "/a.crt"), InlineData("kubelet --kubeconfig=/keyless.conf", "/a.crt")]
    [InlineData("kubelet --a=/a.crt --kubeconfig=/b.conf --tls-cert-file=/b.crt", "")]
    [InlineData("kubelet --kubeconfig=/keyless.conf;kube-proxy --kubeconfig=/b.conf", "/a.crt")]
    [InlineData("kubelet --kubeconfig=/damaged.conf", "/damaged.conf"), InlineData("kubelet --kubeconfig=/folded.conf", "/folded.conf")]
    [InlineData("kubelet --tls-cert-file=/a.crt --tls-private-key-file=/gone.key", "/gone.key")]
    [InlineData("kubelet --kubeconfig=/folded.conf --rotate-certificates", "/folded.conf")]
    [InlineData("kubelet --tls-cert-file=a --client-ca-file=b --kubeconfig=c --config=d --other=e", "names a|names b|names c|names d")]
    [InlineData("kube-proxy --config=/proxy.yaml", "relative.conf"), InlineData("containerd --config=relative.toml", "")]
    public async Task File_that_cannot_be_found_or_replaced_stops_a_renewal_and_a_rescue(string commands, string expected)
    {
        var data = Encode(_machine.Files.Read("/a.crt")!);
        _machine.IssueLogin("/b");
        _machine.Write("/keyless.conf", "users: [{user: {client-certificate: /a.crt}}]");
        _machine.Write("/damaged.conf", "users: [");
        _machine.Write(
            "/folded.conf",
            $"users:\n- user:\n    client-certificate-data: >-\n      {data[..40]}\n      {data[40..]}\n    client-key: /a.key\n");
        _machine.Write("/proxy.yaml", "clientConnection: {kubeconfig: relative.conf}");
        Array.ForEach(commands.Split(';'), command => _machine.SetUp(command, runs: false));

        Findings.Name(expected, await Checks.OfRescue(default));
        Findings.Name(expected, await Checks.OfRenewal(default));
    }

    [Theory]
    [InlineData("/run/a", true), InlineData("/var/run/a", true), InlineData("/dev/shm/a", true), InlineData("/var/lib/run/a", false)]
    public async Task Pair_that_is_put_there_at_each_boot_is_not_renewed(string stem, bool isInMemory)
    {
        _machine.Issue(stem);
        _machine.WriteAuthority(stem + "-ca");
        _machine.SetUp($"kube-scheduler --client-ca-file={stem}-ca.crt --tls-cert-file={stem}.crt --tls-private-key-file={stem}.key");

        Findings.Name(isInMemory ? stem + ".crt" : "", await Checks.OfRescue(default));
    }

    [Theory]
    [InlineData("kube-proxy", false, "broken"), InlineData("kube-proxy", true, "broken|/gone")]
    [InlineData("kubelet", false, "broken|/gone")]
    public async Task Service_must_work_and_if_it_may_be_restarted_also_start(string program, bool isEmbedded, string expected)
    {
        _machine.IssueLogin("/a", isEmbedded);
        _machine.IssueLogin("/b", isEmbedded: true);
        _machine.SetUp($"{program} --kubeconfig=/a.conf --config=/gone");
        _machine.SetUp("kube-scheduler --kubeconfig=/b.conf");
        _machine.Break(program + ".service");

        Findings.Name(expected, await Checks.OfRenewal(default));
        Assert.Empty(await Checks.OfRescue(default));
    }

    [Theory]
    [InlineData(0, 1, "a.service"), InlineData(1, 2, ""), InlineData(-1, 0, "")]
    public void Services_must_work_only_while_their_certificate_is_valid(int from, int until, string expected)
    {
        var flags = new Dictionary<string, string>();
        var certificate = new FoundCertificate("/a", "", "", Now.AddSeconds(until))
        {
            NotBefore = Now.AddSeconds(from),
            Programs = ["a", "b"],
        };
        var found = new HostDescription
        {
            Programs = [new("a", "a.service", "", flags), new("b", "", "", flags), new("c", "c.service", "", flags)],
            Certificates = [certificate],
        };

        Assert.Equal(expected, string.Join(' ', Checks.MustWork(found, certificate)));
        Assert.Empty(CertificateChange.Units(found, "/unknown"));
    }

    [Fact]
    public async Task Place_whose_folder_or_file_has_gone_is_not_writable()
    {
        _machine.Issue("/lost/a");
        var place = new CertificatePlace(_machine.Files, "/lost/a.crt", "/lost/a.key");
        _machine.Files.Delete("/lost/a.key");
        Findings.Name(Environment.IsPrivilegedProcess ? "/lost/a.key" : "", RenewalChecks.Refusal(() => Checks.CheckPlace(place)));
        _machine.Files.DeleteFolder("/lost");

        await Findings.Refusal("/lost/a.key", () => Task.Run(() => Checks.CheckPlace(place)));
    }
}
