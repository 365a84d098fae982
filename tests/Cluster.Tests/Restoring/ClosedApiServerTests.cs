using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Services;
using Daytwo.AgentApi.Keys;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>A restore starts the controller manager and the scheduler only when it has seen that kube-apiserver is ready.</summary>
public sealed class ClosedApiServerTests(ControlPlane plane)
{
    private const string Unit = "kube-apiserver.service";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Apiserver_that_refuses_anonymous_requests_is_asked_with_a_certificate()
    {
        using var machine = new TestMachine();
        var (files, time) = (machine.Files, TimeProvider.System);
        new ClusterKeys(files, time).Create("prod");
        var sibling = await plane.Api(Ct);
        machine.Write("/clients.crt", files.Read(KeyPaths.ClusterAuthority) + "\n" + File.ReadAllText(sibling.Authority.CertificateFile));
        string[] flags = ["--anonymous-auth=false", "--client-ca-file=" + files.Locate("/clients.crt")];
        await using var server = await ApiServer.Start(
            Programs.Require("kube-apiserver"), await plane.Etcd(Ct), plane.Folder, time, Ct, sibling, flags);
        machine.Run(100, Unit, "/usr/bin/kube-apiserver", $"--secure-port={new Uri(server.Url).Port}");
        Assert.Equal("/readyz answers 401", (await LocalHealth.Fault(Unit, files, time, Ct))?.Message);

        Assert.Null(await AuthenticatedHealth.Fault(Unit, files, time, Ct));

        files.Delete(KeyPaths.KeyOf(KeyPaths.ClusterAuthority));
        Assert.StartsWith(
            "/readyz answers 401, and this machine cannot make a certificate to ask with: /etc/kubernetes/pki/ca.key is missing",
            (await AuthenticatedHealth.Fault(Unit, files, time, Ct))?.Message,
            StringComparison.Ordinal);
    }
}
