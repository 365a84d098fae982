using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Cli;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>What proves that stored keys are those of the cluster.</summary>
public sealed class RecoveredKeysOptionsTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("", "daytwo cluster keys identity --kubeconfig prod.kubeconfig")]
    [InlineData("--identity 135d4606", "--identity: '135d4606' is not what 'daytwo cluster keys backup' prints")]
    [InlineData("--identity 135d4606 --any-identity", "--identity and --any-identity exclude each other")]
    public async Task Keys_are_not_installed_unless_someone_says_whose_they_are(string options, string message)
    {
        var spec = Path.Combine(_folder.Path, "cluster.yaml");
        await File.WriteAllTextAsync(spec, (await DaytwoProgram.Run("cluster", "init")).Output, TestContext.Current.CancellationToken);

        var ran = await DaytwoProgram.Run(
            ["cluster", "apply", "-f", spec, "--keys", "keys.json", "--recovery-key", "recovery.pem", .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.Contains(message, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Identity_can_be_had_from_a_kubeconfig_of_a_lost_cluster()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var authority = new CertificateRequest("CN=prod kubernetes CA", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1));
        var kubeconfig = Path.Combine(_folder.Path, "prod.kubeconfig");
        await File.WriteAllTextAsync(
            kubeconfig,
            $$"""
            apiVersion: v1
            kind: Config
            current-context: prod
            clusters:
            - name: prod
              cluster:
                server: https://10.240.0.5:6443
                certificate-authority-data: {{Convert.ToBase64String(Encoding.ASCII.GetBytes(authority.ExportCertificatePem()))}}
            users: [{name: admin, user: {token: none} }]
            contexts: [{name: prod, context: {cluster: prod, user: admin} }]
            """,
            TestContext.Current.CancellationToken);

        var ran = await DaytwoProgram.Run("cluster", "keys", "identity", "--kubeconfig", kubeconfig);

        Assert.Equal(
            new Ran(ExitCode.Success, $"sha256:{Convert.ToHexStringLower(SHA256.HashData(key.ExportSubjectPublicKeyInfo()))}\n", ""), ran);
    }
}
