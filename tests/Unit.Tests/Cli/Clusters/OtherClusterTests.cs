using System.Text.Json;
using Daytwo.AgentApi.Keys;
using Daytwo.Cli;
using Daytwo.Pki.Issuing;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>The spec names one cluster, and the kubeconfig's context may be that of another.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class OtherClusterTests
{
    private static readonly string OtherAuthority = NewAuthority();

    [Theory]
    [InlineData("cluster remove w1 SPEC LOGIN", true)]
    [InlineData("cluster remove w1 SPEC LOGIN", false)]
    [InlineData("cluster remove w1 --gone SPEC LOGIN", true)]
    [InlineData("cluster remove c1 --api-down SPEC LOGIN", true)]
    [InlineData("cluster replace c1 --start-anew SPEC LOGIN", true)]
    [InlineData("etcd defragment --spec FILE LOGIN", true)]
    [InlineData("install --image example.com/daytwo:1 --spec FILE LOGIN", true)]
    [InlineData("uninstall --yes --spec FILE LOGIN", true)]
    public Task Kubeconfig_of_another_cluster_changes_neither(string command, bool namesAuthority) => Scene.Play(async cluster =>
    {
        if (command.StartsWith("uninstall", StringComparison.Ordinal))
        {
            await cluster.Adopt();
        }

        cluster.Trust(namesAuthority ? OtherAuthority : "");
        Publish(cluster, OtherAuthority);
        var before = cluster.State;

        var ran = await cluster.Run(command.Replace("FILE", cluster.SpecFile, StringComparison.Ordinal));

        Assert.Contains("the kubeconfig does not lead to the cluster 'prod'", ran.Error, StringComparison.Ordinal);
        Assert.Equal((ExitCode.Failed, before), (ran.Code, cluster.State));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Kubeconfig_that_leads_through_a_proxy_to_the_same_cluster_is_accepted(bool namesAuthority) => Scene.Play(async cluster =>
    {
        cluster.Trust(namesAuthority ? OtherAuthority : "");
        Publish(cluster, cluster["c0"].Files.Read(KeyPaths.ClusterAuthority)!);

        var ran = await cluster.Run("cluster remove w1 SPEC LOGIN");

        Assert.True(ran.Code == ExitCode.Success && !cluster.IsSetUp("w1"), ran.Error);
    });

    private static void Publish(StandInCluster cluster, string authority) => cluster.Api.Apply(
        $$"""
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: extension-apiserver-authentication, namespace: kube-system}
        data: {client-ca-file: "{{JsonEncodedText.Encode(authority)}}"}
        """);

    private static string NewAuthority()
    {
        using var authority = CertificateAuthority.Create("kubernetes", Scene.Start, TimeSpan.FromDays(100));
        return authority.CertificatePem;
    }
}
