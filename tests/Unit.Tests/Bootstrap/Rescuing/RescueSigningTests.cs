using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Rescuing;

/// <summary>What a rescue has signed, by whom, and when it refuses.</summary>
public sealed class RescueSigningTests : RescueStory
{
    private const int Day = 86_400;

    /// <summary>All in seconds from now.</summary>
    [Theory]
    [InlineData(-Day, Day, 0, true)]
    [InlineData(-Day, Day + 1, 0, false)]
    [InlineData(1, 9 * Day, 0, true)]
    [InlineData(0, 9 * Day, -60, false)]
    [InlineData(60, 9 * Day, 60, false)]
    [InlineData(61, 9 * Day, 60, true)]
    public void Certificate_is_due_within_a_day_of_its_end_or_before_its_start_by_both_clocks(int start, int end, int skew, bool isDue)
    {
        var certificate = Expired("etcd") with { NotBefore = Now.AddSeconds(start), NotAfter = Now.AddSeconds(end) };

        Assert.Equal(isDue, CertificateRescue.IsDue(certificate, Now, TimeSpan.FromSeconds(skew)));
        Assert.False(CertificateRescue.IsDue(certificate with { Key = null }, Now, TimeSpan.FromSeconds(skew)));
    }

    [Theory]
    [InlineData(300, true, false)]
    [InlineData(301, true, true)]
    [InlineData(301, false, false)]
    [InlineData(-900, true, false)]
    public async Task Machine_that_needs_a_certificate_may_be_five_minutes_behind_the_signer(int behind, bool needsOne, bool isRefused)
    {
        Expire(needsOne ? "w0" : "w1", "kubelet");
        Machines.Facts = usual => usual with { Time = Now.AddSeconds(usual.HostName == "w0" ? 200 - behind : 200) };

        var refusal = await Record.ExceptionAsync(() => Rescue().Run(default));

        Assert.Equal((isRefused, isRefused), (refusal is BootstrapException, Changes.Length == 0));
    }

    [Fact]
    public async Task Machine_of_another_cluster_gets_nothing_signed()
    {
        Expire("w0", "kubelet");
        Machines.Profiles["w0"] = ScriptedMachines.Profile("w0") with { Cluster = "staging" };

        Assert.Matches("^w0 .*staging.*prod", await Refusal());
    }

    [Fact]
    public async Task Nothing_is_signed_by_an_expired_CA()
    {
        Found["c0"] = new() { AuthorityKeys = [Signer with { NotAfter = Now }] };
        Expire("c1", "kube-apiserver");

        Assert.Contains(Signer.Subject, await Refusal(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task First_controller_must_have_the_keys()
    {
        Machines.On(Verbs.Identity, (_, _) => new IdentityAnswer(null));
        Expire("c1", "kube-apiserver");

        Assert.StartsWith("c0 ", await Refusal(), StringComparison.Ordinal);
        await Assert.ThrowsAsync<BootstrapException>(() => Rescue().CreateAdministrator(default));
    }

    [Theory]
    [InlineData("etcd", 0, "c0", "c0")]
    [InlineData("kube-apiserver", 1, "c0 c1", "c1")]
    [InlineData("etcd", 3, "c0 c1 c2 e0", "e0")]
    public async Task First_machine_that_has_the_key_signs(string program, int withoutKey, string asked, string signer)
    {
        SeparateEtcd();
        Expire("c2", program);
        Spec.Controllers.Take(withoutKey).ToList().ForEach(machine => Machines.Fail(machine.Name, Verbs.Sign.Name));
        var rescue = Rescue();

        Assert.Equal(1, await rescue.Run(default));

        var issued = new IssuedCertificate($"/{program}.crt", $"signed by {signer}") { Rescue = true };
        Assert.Equal([("c2", issued)], Machines.Orders(Verbs.InstallCertificate));
        Assert.Equal(asked, Machines.Asked(Verbs.Sign));
        Assert.Empty(rescue.Refused);
    }

    [Fact]
    public async Task Machine_of_etcd_signs_nothing_for_Kubernetes_and_each_controller_says_why_it_cannot()
    {
        SeparateEtcd();
        Expire("w0", "kubelet");
        Spec.Controllers.ToList().ForEach(machine => Machines.Fail(machine.Name, Verbs.Sign.Name));
        var rescue = Rescue();

        Assert.Equal(0, await rescue.Run(default));

        Assert.Matches("^w0: /kubelet.crt .*c0: .*c1: .*c2: ", Assert.Single(rescue.Refused));
    }

    [Theory]
    [InlineData("administrator", "CN=ca", "administrator")]
    [InlineData("w0", "CN=company", "CN=company")]
    public async Task Request_for_another_identity_or_of_a_foreign_CA_reaches_no_signer(string wanted, string issuer, string named)
    {
        Found["w0"] = new() { Certificates = [Expired("kubelet") with { Issuer = issuer }] };
        Machines.On(Verbs.RequestRenewal, (_, path) => new SigningRequest(path, Authority.Cluster, Request(wanted)));
        var rescue = Rescue();

        Assert.Equal(0, await rescue.Run(default));

        Assert.Empty(Machines.Orders(Verbs.Sign));
        Assert.Matches($"^w0: /kubelet.crt .*{named}", Assert.Single(rescue.Refused));
    }

    [Fact]
    public async Task Second_run_forgets_the_faults_of_the_first_and_leaves_a_worker_that_is_off()
    {
        Found["c1"] = new() { Damaged = ["/empty.crt"] };
        Expire("w0", "kubelet");
        Machines.Fail("w0", Verbs.RequestRenewal.Name, times: 1);
        var rescue = Rescue();
        Assert.Equal(0, await rescue.Run(default));
        Assert.Equal(["c1", "w0"], rescue.Refused.Select(refusal => refusal[..2]));
        Assert.Empty(Changes);
        Found.Remove("c1");
        Machines.Unreachable["w1"] = ScriptedMachines.Silence;

        Assert.Equal(1, await rescue.Run(default));

        Assert.Empty(rescue.Refused);
        Assert.Equal("w1", Assert.Single(rescue.Off).Name);
    }

    [Theory]
    [InlineData(0, "c0")]
    [InlineData(2, "c2")]
    public async Task Administrator_comes_from_the_first_controller_that_can_sign(int withoutKey, string signer)
    {
        Spec.Controllers.Take(withoutKey).ToList().ForEach(machine => Machines.Fail(machine.Name, Verbs.Sign.Name));

        Assert.Equal($"CA of {signer}", (await Rescue().CreateAdministrator(default)).AuthorityPem);
        Assert.Equal(0, Machines.OpenConnections);
    }

    [Theory]
    [InlineData(false, "c0 c1 c2")]
    [InlineData(true, "c0")]
    public async Task Without_an_administrator_each_controller_is_named_unless_one_is_only_busy(bool isBusy, string named)
    {
        Spec.Controllers.ToList().ForEach(machine => Machines.Fail(machine.Name, Verbs.Sign.Name, isBusy));

        var failure = await Assert.ThrowsAsync<HostException>(() => Rescue().CreateAdministrator(default));

        Assert.Equal((isBusy, named), (failure.Busy, string.Join(' ', failure.Message.Split('\n').Select(line => line[..2]))));
    }

    private async Task<string> Refusal()
    {
        var refusal = await Assert.ThrowsAsync<BootstrapException>(() => Rescue().Run(default));
        Assert.Empty(Machines.Orders(Verbs.Sign));
        Assert.Empty(Changes);
        return refusal.Message;
    }
}
