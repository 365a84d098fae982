using System.Text;
using Daytwo.Agent.Procedures.Authorities;
using Daytwo.AgentApi;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.Authorities;

public sealed class TrustFileTests
{
    private static readonly string Old = Authority("old");
    private static readonly string Next = Authority("next");
    private static readonly string Company = Authority("company");

    [Fact]
    public void Other_authorities_and_comments_stay()
    {
        var both = TrustFile.With("ca.pem", $"# people\n{Company}{Old}", [Old], [Old, Next]);

        Assert.Equal($"{Old}{Next}# people\n{Company}", both);
        Assert.Equal($"{Next}# people\n{Company}", TrustFile.With("ca.pem", both, [Old, Next], [Next]));
    }

    [Fact]
    public void File_of_another_authority_does_not_get_this_one() => Assert.Equal(Company, TrustFile.With("ca.pem", Company, [Old], [Old, Next]));

    [Fact]
    public void File_that_Windows_saved_is_understood() =>
        Assert.Equal(Next, TrustFile.With("ca.pem", Old.ReplaceLineEndings("\r\n"), [Old], [Next]));

    [Theory]
    [InlineData("clusters:\n- cluster:\n    certificate-authority-data: DATA # ours\n    server: https://a\n")]
    [InlineData("clusters: [{cluster: {certificate-authority-data: 'DATA'}}]")]
    [InlineData("""{"clusters": [{"cluster": {"certificate-authority-data": "DATA"}}]}""")]
    public void Kubeconfig_changes_only_in_its_embedded_authority(string kubeconfig) =>
        Assert.Equal(Embed(kubeconfig, Old + Next), TrustFile.With("kubeconfig", Embed(kubeconfig, Old), [Old], [Old, Next]));

    [Fact]
    public void Damaged_file_is_named() => Assert.StartsWith(
        "kubeconfig has a CA certificate that cannot be read",
        Assert.Throws<HostException>(() => TrustFile.With("kubeconfig", "certificate-authority-data: abcde", [Old], [Next])).Message,
        StringComparison.Ordinal);

    private static string Embed(string kubeconfig, string pem) =>
        kubeconfig.Replace("DATA", Convert.ToBase64String(Encoding.ASCII.GetBytes(pem)), StringComparison.Ordinal);

    private static string Authority(string name)
    {
        using var created = CertificateAuthority.Create(name, DateTimeOffset.UnixEpoch.AddYears(56), TimeSpan.FromDays(100));
        return created.CertificatePem + "\n";
    }
}
