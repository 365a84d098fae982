using System.Security.Cryptography;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.State;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.State;

public sealed class HostKeeperTests : IDisposable
{
    private const string Unit = "/etc/systemd/system/kubelet.service";
    private const string Settings = "/etc/kubernetes/kubelet.yaml";
    private static readonly byte[] Kubelet = "the kubelet"u8.ToArray();

    private static readonly HostState Wanted = new("w0")
    {
        Programs = [new WantedProgram("kubelet", Convert.ToHexStringLower(SHA256.HashData(Kubelet)))],
        Certificates = [new WantedCertificate("/etc/kubernetes/pki/kubelet.pem", Authority.Cluster, new CertificateProfile { CommonName = "w0" })],
        Files = [new WantedFile(Settings, "a: 1\n"), new WantedFile(Unit, "[Unit]\n")],
        Services = [new WantedService("kubelet.service", [Unit, Settings])],
    };

    private readonly CertificateAuthority _authority = CertificateAuthority.Create("ca", DateTimeOffset.UnixEpoch.AddYears(60), TimeSpan.FromDays(9999));
    private readonly TestMachine _machine = new("w0");

    [Fact]
    public async Task Machine_gets_what_it_lacks_and_a_second_time_nothing()
    {
        var first = await Apply(Wanted);
        var second = await Apply(Wanted);

        Assert.Equal(
            [
                "install kubelet", "issue /etc/kubernetes/pki/kubelet.pem", $"create {Settings}", $"create {Unit}",
                "enable kubelet.service", "start kubelet.service",
            ],
            first.Changes.Select(change => change.ToString()));
        Assert.Empty(second.Changes);
        Assert.Equal(["kubelet.service"], _machine.Services.Started);
    }

    [Fact]
    public async Task Changed_file_is_kept_and_restarts_its_service_only()
    {
        await Apply(Wanted);

        var plan = await Apply(Wanted with { Files = [new WantedFile(Settings, "a: 2\n"), Wanted.Files[1]] });

        Assert.Equal([$"change {Settings}", "restart kubelet.service"], plan.Changes.Select(change => change.ToString()));
        Assert.True(plan.Disrupts);
        Assert.Equal("a: 1\n", _machine.Files.Read("/var/lib/daytwo/previous" + Settings));
    }

    [Fact]
    public async Task Controller_manager_starts_when_a_new_apiserver_is_ready()
    {
        var seen = new List<int>();
        _machine.Services.Faults = _ =>
        {
            seen.Add(_machine.Services.Started.Count);
            return seen.Count < 2 ? "connection refused" : null;
        };

        await Apply(Wanted with { Services = [new("kube-apiserver.service", []), new("kube-controller-manager.service", [])] });

        Assert.Equal([1, 1], seen);
        Assert.Equal(["kube-apiserver.service", "kube-controller-manager.service"], _machine.Services.Started);
    }

    [Fact]
    public async Task Plan_changes_nothing()
    {
        var before = _machine.Tree("/");

        var plan = await Keeper().Plan(Wanted, CancellationToken.None);

        Assert.Equal(6, plan.Changes.Count);
        Assert.Equal(before, _machine.Tree("/"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    public async Task Interrupted_before_any_change_it_ends_in_the_same_state(int change)
    {
        await Assert.ThrowsAsync<PowerCutException>(() => Apply(Wanted, killedBefore: change));

        await Apply(Wanted);

        Assert.Empty((await Keeper().Plan(Wanted, CancellationToken.None)).Changes);
        Assert.Equal(["kubelet.service"], _machine.Services.Started);
        Assert.Equal(
            [
                "/etc/kubernetes/kubelet.yaml UserWrite, UserRead, GroupRead, OtherRead",
                "/etc/kubernetes/pki/kubelet.pem UserWrite, UserRead",
            ],
            _machine.Tree("/etc/kubernetes").Select(line => string.Join(' ', line.Split(' ', 2)[0], Sorted(line.Split(' ', 2)[1]))));
    }

    [Fact]
    public async Task Service_restarts_when_whoever_changed_its_file_did_not_live_to_do_it()
    {
        await Apply(Wanted);
        var changed = Wanted with { Files = [new WantedFile(Settings, "a: 2\n"), Wanted.Files[1]] };
        await Assert.ThrowsAsync<PowerCutException>(() => Apply(changed, killedBefore: 1));

        var plan = await Apply(changed);

        Assert.Equal(["restart kubelet.service"], plan.Changes.Select(change => change.ToString()));
        Assert.Empty((await Apply(changed)).Changes);
    }

    [Theory]
    [InlineData("/etc/passwd")]
    [InlineData("/etc/kubernetes/../passwd")]
    [InlineData("/etc/systemd/system/ssh.service")]
    public async Task File_that_is_not_of_the_cluster_is_refused(string path)
    {
        var refused = await Assert.ThrowsAsync<HostException>(() => Keeper().Plan(
            new HostState("w0") { Files = [new WantedFile(path, "x")] }, CancellationToken.None));

        Assert.Equal($"w0: Daytwo does not change {path}; it sets up etcd, Kubernetes, containerd, HAProxy and its own agent only", refused.Message);
    }

    public void Dispose()
    {
        _authority.Dispose();
        _machine.Dispose();
    }

    private static string Sorted(string modes) =>
        string.Join(", ", new[] { "UserWrite", "UserRead", "GroupRead", "OtherRead" }.Where(modes.Contains));

    private HostKeeper Keeper() => new(_machine.Machine, new ProgramStore(_machine.Files), new MachineKeys(_machine.Files));

    private async Task<HostPlan> Apply(HostState wanted, int killedBefore = int.MaxValue)
    {
        using var program = new MemoryStream(Kubelet);
        await new ProgramStore(_machine.Files).Add(wanted.Programs[0].Digest, program, CancellationToken.None);
        var issued = new MachineKeys(_machine.Files).Request(wanted).ToDictionary(request => request.Path, request => _authority.Sign(
            RequestedCertificate.Read(request.Request), request.Validity, DateTimeOffset.UnixEpoch.AddYears(60)));
        var at = 0;
        return await Keeper().Apply(
            wanted, issued, _ => at = at == killedBefore ? throw new PowerCutException() : at + 1, CancellationToken.None);
    }

    private sealed class PowerCutException : Exception;
}
