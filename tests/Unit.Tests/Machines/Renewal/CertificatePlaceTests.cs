using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Machines.Renewal;

public sealed class CertificatePlaceTests : IDisposable
{
    private readonly TestMachine _machine = new();
    private readonly string _leaf = Make("CN=leaf");
    private readonly string _intermediate = Make("CN=intermediate");

    [Fact]
    public void One_file_keeps_the_authorities_that_came_with_the_certificate()
    {
        _machine.Write("/a.pem", $"Subject: whatever\n{_leaf}\n-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n{_intermediate}\n");
        var place = new CertificatePlace(_machine.Files, "/a.pem", "/a.pem");

        Assert.Equal(_leaf, place.Certificate);
        Assert.Equal(new Dictionary<string, string> { ["/a.pem"] = $"NEW\n{_intermediate}\nKEY\n" }, place.With("NEW\n", "KEY\n"));
    }

    [Fact]
    public void Two_files_change_one_after_the_other()
    {
        _machine.Write("/a.pem", _leaf + "\n");
        _machine.Write("/a-key.pem", "old");
        var place = new CertificatePlace(_machine.Files, "/a.pem", "/a-key.pem");

        Assert.Equal(new Dictionary<string, string> { ["/a-key.pem"] = "KEY\n", ["/a.pem"] = "NEW\n" }, place.With("NEW", "KEY\n"));
        Assert.False(place.IsEmbedded);
    }

    [Fact]
    public void Kubeconfig_keeps_everything_else_as_its_owner_wrote_it()
    {
        var text = $"# mine\nusers:\n  - name: me\n    user: {{client-certificate-data: {Encode(_leaf)}, client-key-data: {Encode("old")}}}\nkind: Config\n"
            + "contexts: [{name: c, context: {user: me}}]\ncurrent-context: c\n";
        _machine.Write("/kubelet.kubeconfig", text);
        var place = new CertificatePlace(_machine.Files, "/kubelet.kubeconfig", "/kubelet.kubeconfig");

        Assert.True(place.IsEmbedded);
        Assert.Equal(
            text.Replace(Encode(_leaf), Encode("NEW\n"), StringComparison.Ordinal).Replace(Encode("old"), Encode("KEY\n"), StringComparison.Ordinal),
            place.With("NEW", "KEY\n")["/kubelet.kubeconfig"]);
    }

    [Fact]
    public void Kubeconfig_whose_data_has_several_lines_is_refused_with_the_remedy()
    {
        var data = Encode(_leaf);
        _machine.Write("/a", $"users:\n- user:\n    client-certificate-data: >-\n      {data[..40]}\n      {data[40..]}\n    client-key-data: b2xk\n");

        var fault = Assert.Throws<HostException>(() => new CertificatePlace(_machine.Files, "/a", "/a").With("NEW", "KEY"));

        Assert.Equal("client-certificate-data of /a has several lines; write it as one", fault.Message);
    }

    public void Dispose() => _machine.Dispose();

    private static string Encode(string text) => Convert.ToBase64String(Encoding.ASCII.GetBytes(text));

    private static string Make(string subject)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest(subject, key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(99));
        return certificate.ExportCertificatePem();
    }
}
