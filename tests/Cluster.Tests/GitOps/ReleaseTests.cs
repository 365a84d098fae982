using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.GitOps;

/// <summary>The chart in an empty API, where no pod runs. A lab has Daytwo already.</summary>
public sealed class ReleaseTests
{
    [Fact]
    public async Task Release_creates_its_namespace_comes_back_after_removal_and_goes_with_uninstall()
    {
        await using var own = new ControlPlane();
        var api = await own.Api(TestContext.Current.CancellationToken);
        var (helm, kubectl) = (Helm.Require(api.Kubeconfig), new Kubectl(api));

        (await helm.Daytwo("install", "--create-namespace", "--set=kinds={AdmissionRule},webhooks.enabled=true")).Good();
        (await helm.Run("uninstall", "daytwo", "--namespace=daytwo-system", "--wait")).Good();
        Assert.Equal("", await kubectl.Succeeds("get", "deployments,validatingwebhookconfigurations", "-A", "-o", "name"));

        (await helm.Daytwo("install", "--create-namespace", "--set=kinds={EtcdBackup}")).Good();
        Assert.Matches("Active .*enforce=restricted", await kubectl.Succeeds("get", "namespace/daytwo-system", "--show-labels"));
        await kubectl.Succeeds("get", "crd/admissionrules.daytwo.dev", "crd/etcdbackups.daytwo.dev");

        var removed = await DaytwoProgram.Run("uninstall", "--yes", "--keep-namespace", "--kubeconfig", api.Kubeconfig);
        Assert.Contains("Daytwo is uninstalled", removed.Good(), StringComparison.Ordinal);
        Assert.Contains("the Helm release daytwo in daytwo-system", removed.Error, StringComparison.Ordinal);
        (await helm.Run("uninstall", "daytwo", "--namespace=daytwo-system")).Good();
    }
}
