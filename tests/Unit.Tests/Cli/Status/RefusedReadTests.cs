using Daytwo.Cli;
using Daytwo.Crds;
using Daytwo.Pki.Issuing;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>What the commands that only look say when they cannot see everything.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class RefusedReadTests
{
    public static MatrixTheoryData<string, int> Refusals => new(
        ["/hosts", "/certrotations", "/nodeupgrades", "/nodepools", "/admissionrules", "/nodes", "/configmaps/cluster"], [401, 429, 500]);

    [Theory, MemberData(nameof(Refusals))]
    public Task Status_fails_when_a_read_is_refused_for_another_reason_than_rights(string path, int code) => Scene.Play(async cluster =>
    {
        cluster.Intercept = request => request.Path.Contains(path, StringComparison.Ordinal) ? Scene.Refusal(code) : null;

        var ran = await cluster.Run("status -o json LOGIN");

        Assert.Equal((ExitCode.Failed, ""), (ran.Code, ran.Output));
        Assert.Contains($"refused with {code}", ran.Error, StringComparison.Ordinal);
    });

    [Fact]
    public Task Certs_shows_the_certificate_of_backups_where_no_machine_has_an_agent() => Scene.Play(async cluster =>
    {
        cluster.Intercept = request => request.Path.Contains("/hosts", StringComparison.Ordinal) ? Scene.Refusal(404) : null;
        Assert.Equal(ExitCode.NotFound, (await cluster.Run("certs LOGIN")).Code);
        using var issued = CertificateAuthority.Create("backups", Scene.Start, TimeSpan.FromDays(3));
        var data = Convert.ToBase64String(System.Text.Encoding.ASCII.GetBytes(issued.CertificatePem));
        cluster.Api.Apply(
            $"{{apiVersion: v1, kind: Secret, metadata: {{name: etcd-client, namespace: {Kinds.SecretsNamespace}}}, data: {{tls.crt: {data}}}}}");

        var ran = await cluster.Run("certs LOGIN");

        Assert.Equal(ExitCode.Success, ran.Code);
        Assert.Matches("Secret etcd-client +CN=backups", ran.Output);
    });
}
