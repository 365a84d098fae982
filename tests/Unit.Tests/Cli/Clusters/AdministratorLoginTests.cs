using System.Net;
using System.Text;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.Programs;
using Daytwo.Embedded;
using Daytwo.Embedded.Http;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;
using Daytwo.Unit.Tests.Cli.Support;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>Which address a new login gets. The spec's is private; the file has one on loopback, as that of a lab does.</summary>
public sealed class AdministratorLoginTests : IDisposable
{
    private readonly TestMachine _controller = new();
    private readonly EmbeddedApi _api = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private string File => _controller.Files.Locate("/kubeconfig");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Address_that_leads_to_the_cluster_stays_also_when_the_file_has_an_earlier_CA(bool hasCurrentAuthority)
    {
        await using var cluster = await Serve();
        await using var earlier = await Serve();
        WriteFile(cluster.Address, hasCurrentAuthority ? cluster.AuthorityPem : earlier.AuthorityPem);

        await Save(cluster.AuthorityPem);

        var connection = new KubeconfigTarget(File).Connection(null, TimeProvider.System);
        Assert.Equal(cluster.Address, connection.Servers.Single());
        Assert.Equal(cluster.AuthorityPem, Encoding.ASCII.GetString(connection.CertificateAuthority!.Read()));
        Assert.Contains("CN=administrator", (await connection.Credentials.Get(Ct)).Certificate!.Subject, StringComparison.Ordinal);
        Assert.Equal("only-copy", new KubeconfigTarget(File).Read().Users[0]["token"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Address_that_leads_elsewhere_stays_in_the_file_and_is_not_used(bool hasCurrentAuthority)
    {
        await using var cluster = await Serve();
        await using var other = await Serve();
        WriteFile(other.Address, hasCurrentAuthority ? cluster.AuthorityPem : other.AuthorityPem);

        await Save(cluster.AuthorityPem);

        var target = new KubeconfigTarget(File);
        Assert.Equal(new Uri(StandInCluster.Spec.Server), target.Connection(null, TimeProvider.System).Servers.Single());
        Assert.Equal(other.Address, target.Connection("mine", TimeProvider.System).Servers.Single());
    }

    public void Dispose()
    {
        _controller.Dispose();
        _api.Dispose();
    }

    private Task<EmbeddedServer> Serve() =>
        EmbeddedServer.Start(_api, new EmbeddedServerOptions { Listen = new IPEndPoint(IPAddress.Loopback, 0) }, Ct);

    private void WriteFile(Uri server, string authority) => System.IO.File.WriteAllText(
        File,
        $$"""
        kind: Config
        clusters:
        - name: prod
          cluster: {server: "{{server}}", certificate-authority-data: {{Convert.ToBase64String(Encoding.ASCII.GetBytes(authority))}} }
        users: [{name: prod, user: {token: only-copy} }]
        contexts: [{name: mine, context: {cluster: prod, user: prod} }]
        current-context: mine
        """);

    private async Task Save(string authority)
    {
        await using var session = await _controller.Connect();
        await session.Ask(Verbs.CreateKeys, "prod", Ct);
        var around = DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null) with { Time = TimeProvider.System };
        await new AdministratorLogin(around, StandInCluster.Spec, new Tunnel(_api))
            .Save(KubeconfigTarget.Checked(File), await Administrator.Create(session, authority, Ct), Ct);
    }

    /// <summary>The spec's address works through ssh.</summary>
    private sealed class Tunnel(EmbeddedApi api) : IMachines
    {
        public ApiLink Link(ClusterSpec spec, ClusterConnection connection, TimeProvider time, string? except = null) =>
            new(new EmbeddedApiTransport(api));

        public Task<HostSession> Open(MachineSpec machine, CancellationToken ct) => throw new NotSupportedException();

        public IProgramSource Programs(ProgramFinder finder) => throw new NotSupportedException();
    }
}
