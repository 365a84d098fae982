using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Members;
using Daytwo.Pki.Issuing;
using Daytwo.Tests.Support.Receiving;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Renewal;

public sealed class ClientTrialTests : IDisposable
{
    private readonly HandBuiltMachine _machine = new(new FakeTimeProvider(HandBuiltMachine.Now));

    public ClientTrialTests() => Array.ForEach(["/a", "/b"], stem => _machine.IssueLogin(stem));

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("/a", 200, 1, ""), InlineData("/a", 403, 1, ""), InlineData("/a", 401, 1, "401"), InlineData("/b", 401, 0, "")]
    [InlineData("/a", null, 1, "/a.crt")]
    public async Task Certificate_is_installed_only_if_the_server_of_its_kubeconfig_knows_it(
        string stem, int? status, int asked, string refusal)
    {
        using var shown = X509Certificate2.CreateFromPem(Read("/b.crt"), Read("/b.key"));
        await using var server = new LoopbackReceiver(shown);
        server.Answer = status is { } code ? LoopbackReceiver.Http(code, "{}") : "no HTTP\r\n\r\n";
        _machine.Write("/a.conf", $"{Read("/a.conf")}clusters: [{{cluster: {{server: '{server.Url}'}}}}]\n");
        _machine.SetUp("kube-proxy --kubeconfig=/a.conf");
        _machine.SetUp("kube-scheduler --kubeconfig=/b.conf");
        var (orders, path) = (new RenewalOrders(_machine.Machine, new MachineKeys(_machine.Files)), stem + ".crt");
        var request = RequestedCertificate.Read((await orders.Request(path, default)).Request);
        var issued = _machine.Authority.Sign(request, TimeSpan.FromDays(1), HandBuiltMachine.Now);

        await Findings.Refusal(refusal, () => orders.Install(new IssuedCertificate(path, issued), _ => { }, default));

        Assert.Equal((asked, refusal == ""), (server.Requests.Count, Read(path) == issued + "\n"));
    }

    /// <summary>Each way to etcd fails before it connects, with an error of its own.</summary>
    [Theory]
    [InlineData("/a.crt", true, "key"), InlineData("/a.crt", false, "--etcd-servers"), InlineData("/b.crt", true, "")]
    public async Task Login_for_etcd_is_tried_at_the_own_member_or_else_where_the_apiserver_goes(
        string path, bool hasMember, string refusal)
    {
        _machine.SetUp("kube-scheduler");
        _machine.SetUp("kube-apiserver --etcd-certfile=/a.crt --etcd-keyfile=/a.key");
        _machine.SetUp(hasMember ? "etcd" : "containerd");
        _machine.Profile = _machine.Profile with { Etcd = new EtcdAccess("https://etcd.invalid", "/b.crt", "", "") };
        var trial = new ClientTrial(_machine.Machine, await _machine.Describe());

        var failure = await Record.ExceptionAsync(() => trial.LogIn(path, Read("/a.crt"), "damaged", default));

        Findings.Name(refusal, [failure?.Message]);
        Assert.Equal(!hasMember, failure?.Message.Contains("--etcd-servers", StringComparison.Ordinal) == true);
    }

    private string Read(string path) => _machine.Files.Read(path)!;
}
