using Daytwo.Cluster.Tests.Webhooks;
using Daytwo.Crds;
using Daytwo.LocalCluster;

namespace Daytwo.Cluster.Tests.Cli;

/// <summary>What happens on a real apiserver when people take Daytwo away.</summary>
public sealed class UninstallTests
{
    private const string Key = "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=";

    [Fact]
    public async Task Key_goes_only_as_the_refusal_says()
    {
        await using var scene = await WebhookScene.Start(TestContext.Current.CancellationToken);
        string[] secret = ["secret", "backup-key", "-n", "daytwo-system"];
        await scene.Kubectl.Succeeds(["create", "secret", "generic", .. secret[1..], "--from-literal=encryption.key=" + Key]);
        await scene.Kubectl.Succeeds("create", "secret", "generic", "other", "-n", "daytwo-system", "--from-literal=a=b");
        await Eventually.True(async () => (await scene.Kubectl.Run(["delete", .. secret, "--dry-run=server"])).Code != 0);

        await scene.Kubectl.Succeeds("delete", "secret", "other", "-n", "daytwo-system");
        await scene.Kubectl.Fails("delete", "--raw", "/api/v1/namespaces/daytwo-system/secrets?fieldSelector=metadata.name=backup-key");
        await scene.Kubectl.Fails(["patch", .. secret, "-p", """{"data":{"encryption.key":null}}"""]);
        var refusal = await scene.Kubectl.Fails(["delete", .. secret]);
        await scene.Kubectl.Succeeds(refusal.Split("first run: kubectl ")[1].Trim().Split(' '));

        await scene.Kubectl.Succeeds(["delete", .. secret]);
    }

    [Fact]
    public async Task Plain_delete_never_loses_a_key_and_uninstall_removes_what_it_left()
    {
        await using var scene = await WebhookScene.Start(TestContext.Current.CancellationToken);
        await scene.Kubectl.Succeeds(
            "create", "secret", "generic", "backup-key", "-n", "daytwo-system", "--from-literal=encryption.key=" + Key);

        // The second time the policy that refuses has itself been deleted; its finalizer keeps it in force.
        for (var time = 0; time < 2; time++)
        {
            var error = await scene.Kubectl.Fails(
                "delete", "-k", Repository.Path("config", "default"), "--ignore-not-found", "--timeout=60s");
            Assert.Contains("namespaces \"daytwo-system\" is forbidden", error, StringComparison.Ordinal);
            Assert.Contains("run 'daytwo uninstall --save-keys DIR'", error, StringComparison.Ordinal);
        }

        await scene.Kubectl.Succeeds(["get", .. CrdManifests.All.Select(crd => "crd/" + crd.Name)]);
        using var keys = new ScratchFolder();
        // Nobody here would finish the deletion of a namespace.
        (await DaytwoProgram.Run("uninstall", "-y", "--kubeconfig", scene.Api.Kubeconfig, "--save-keys", keys.Path, "--keep-namespace"))
            .Good();

        Assert.Equal(Key, await File.ReadAllTextAsync(Path.Combine(keys.Path, "backup-key.key"), TestContext.Current.CancellationToken));
        Assert.Equal(
            "",
            await scene.Kubectl.Succeeds(
                "get",
                "customresourcedefinitions,validatingadmissionpolicies,validatingadmissionpolicybindings,validatingwebhookconfigurations,clusterroles,deployments",
                "-A",
                "-l",
                "app.kubernetes.io/part-of=daytwo",
                "-o",
                "name"));
    }
}
