using System.Security.Cryptography;
using Daytwo.Agent.Machines.Components;

namespace Daytwo.Cluster.Tests.Rehearsing;

/// <summary>The real programs judge settings that they have dropped, and end without a cluster.</summary>
public sealed class ConfigurationTrialTests : IDisposable
{
    private const string ApiServer =
        "--service-account-issuer=a --service-account-key-file=@key --service-account-signing-key-file=@key --cert-dir=@ "
        + "--etcd-servers=unix://@etcd --advertise-address=192.0.2.1 ";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    [Theory]
    [InlineData("kube-apiserver", ApiServer + "--enable-admission-plugins=NodeRestriction --runtime-config=api/all=true", null)]
    [InlineData("kube-apiserver", ApiServer + "--enable-admission-plugins=PersistentVolumeLabel", "\"PersistentVolumeLabel\" is unknown")]
    [InlineData("kube-apiserver", ApiServer + "--runtime-config=resource.k8s.io/v1alpha2=true", "resource.k8s.io/v1alpha2")]
    [InlineData("kube-controller-manager", "--kubeconfig=@login --controllers=*,tokencleaner", null)]
    [InlineData("kube-controller-manager", "--kubeconfig=@login --controllers=*,-gone", "\"gone\" is not in the list")]
    [InlineData("kube-scheduler", "--config=@NodeName", null)]
    [InlineData("kube-scheduler", "--config=@EBSLimits", "\"EBSLimits\" does not exist")]
    public async Task Program_objects_only_to_what_it_has_dropped(string program, string flags, string? expected)
    {
        var folder = _folder.FullName + "/";
        File.CreateSymbolicLink(folder + program, Programs.Require(program).Path);
        WriteFiles(folder);

        var arguments = flags.Replace("@", folder, StringComparison.Ordinal).Split(' ');
        var objection = await ConfigurationTrial.Run(folder + program, arguments, TestContext.Current.CancellationToken);

        Assert.True(expected is null ? objection is null : objection?.Contains(expected, StringComparison.Ordinal) == true, objection);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static void WriteFiles(string folder)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        File.WriteAllText(folder + "key", key.ExportECPrivateKeyPem());
        File.WriteAllText(
            folder + "login",
            """
            current-context: a
            contexts: [{name: a, context: {cluster: a}}]
            clusters: [{name: a, cluster: {server: "http://127.0.0.1:1"}}]
            """);
        foreach (var plugin in new[] { "NodeName", "EBSLimits" })
        {
            File.WriteAllText(
                folder + plugin,
                $$$"""
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                clientConnection: {kubeconfig: {{{folder}}}login}
                profiles: [{schedulerName: default-scheduler, plugins: {multiPoint: {enabled: [{name: {{{plugin}}} }]} } }]
                """);
        }
    }
}
