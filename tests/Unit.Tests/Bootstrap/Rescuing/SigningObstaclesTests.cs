using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Bootstrap.Rescuing;

/// <summary>What the checks foresee for a renewal and for a rescue, from the descriptions of the machines alone.</summary>
public sealed class SigningObstaclesTests : RescueStory
{
    [Fact]
    public void Machine_that_does_not_answer_has_none()
    {
        Assert.Empty(OfRenewal("w0"));
        Assert.Empty(OfRescue("w0"));
    }

    [Theory]
    [InlineData("c0", Authority.Cluster, null, 1)]
    [InlineData("c0", Authority.FrontProxy, "/proxy.key", 1)]
    [InlineData("c0", Authority.FrontProxy, null, 0)]
    [InlineData("c1", Authority.Cluster, "/ca.key", 0)]
    public void Expired_CA_counts_on_the_first_controller_unless_the_API_can_do_without(
        string machine, Authority authority, string? key, int obstacles)
    {
        Found[machine] = new() { AuthorityKeys = [Signer, Signer with { Authority = authority, Key = key, NotAfter = Now }] };

        Assert.Equal(obstacles, OfRescue(machine).Count);
    }

    [Fact]
    public void Controllers_sign_for_all_and_machines_of_etcd_only_for_etcd()
    {
        SeparateEtcd();
        var ofEtcd = Signer with { Authority = Authority.Etcd };
        Found["e0"] = new() { AuthorityKeys = [Signer with { Subject = "CN=other" }, ofEtcd] };
        Found["w0"] = new() { AuthorityKeys = [Signer with { Subject = "CN=worker" }] };

        Assert.Equal([Signer, ofEtcd], SigningChecks.Authorities(Spec, Found));
    }

    [Theory]
    [InlineData("kubelet", "CN=system:node:w0")]
    [InlineData("kube-proxy", "CN=system:kube-proxy")]
    public void Worker_with_the_identity_of_another_is_told_which_one_its_program_needs(string program, string remedy)
    {
        Found["w0"] = new() { Certificates = [Issued(program, "administrator")] };

        Assert.Matches($"^/{program}.crt .*administrator.*{remedy}", Assert.Single(OfRenewal("w0")));
        Assert.Matches($"^/{program}.crt .*administrator.*{remedy}", Assert.Single(OfRescue("w0")));
    }

    [Theory]
    [InlineData("c1")]
    [InlineData("e0")]
    public void Control_plane_keeps_whatever_identity_it_has(string machine)
    {
        SeparateEtcd();
        Found[machine] = new() { Certificates = [Issued("etcd", "administrator")] };

        Assert.Empty(OfRenewal(machine));
        Assert.Empty(OfRescue(machine));
    }

    [Fact]
    public void Missing_key_of_a_CA_is_named_once_and_only_for_certificates_that_have_keys()
    {
        Found["c0"] = new() { AuthorityKeys = [Signer with { Key = null }] };
        Found["w0"] = new() { Certificates = [Issued("kubelet", "w0"), Issued("kube-proxy", "w0")] };
        Found["w1"] = new() { Certificates = [Issued("kubelet", "w1") with { Key = null }] };

        Assert.Contains(Signer.Certificate, Assert.Single(OfRescue("w0")), StringComparison.Ordinal);
        Assert.Empty(OfRescue("w1"));
    }

    [Theory]
    [InlineData(Authority.Cluster, 0)]
    [InlineData(Authority.Etcd, 1)]
    public void Worker_gets_certificates_only_of_the_CA_of_the_cluster(Authority authority, int obstacles)
    {
        Found["c0"] = new() { AuthorityKeys = [Signer with { Authority = authority }] };
        var kubelet = Program("kubelet") with { Flags = new Dictionary<string, string> { ["tls-cert-file"] = "/kubelet.crt" } };
        Found["w0"] = new() { Programs = [kubelet], Certificates = [Issued("kubelet", "w0")] };

        Assert.Equal((obstacles, obstacles), (OfRenewal("w0").Count, OfRescue("w0").Count));
    }

    private static FoundCertificate Issued(string program, string commonName)
    {
        using var authority = CertificateAuthority.Create("ca", Now, TimeSpan.FromDays(9));
        return Expired(program) with { Pem = authority.Sign(RequestedCertificate.Read(Request(commonName)), TimeSpan.FromDays(1), Now) };
    }

    private IReadOnlyList<string> OfRenewal(string machine) => SigningChecks.OfRenewal(Spec, machine, Found);

    private IReadOnlyList<string> OfRescue(string machine) => SigningChecks.OfRescue(Spec, machine, Found, Now);
}
