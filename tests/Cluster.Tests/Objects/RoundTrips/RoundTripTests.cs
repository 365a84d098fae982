namespace Daytwo.Cluster.Tests.Objects.RoundTrips;

/// <summary>Generated namespaces come back as they were.</summary>
public sealed class PlainRoundTripTests(PlainTripCluster cluster) : IClassFixture<PlainTripCluster>
{
    public static TheoryData<int> Few => [1];

    public static TheoryData<int> Many => [2, 3, 4, 5, .. Enumerable.Range(101, 4)];

    [Theory, MemberData(nameof(Few))]
    public Task Namespace_comes_back_as_kubectl_saw_it(int seed) => new RoundTrip(cluster, seed).Run();

    [Theory, MemberData(nameof(Many)), Trait("tier", "long")]
    public Task Many_namespaces_come_back(int seed) => new RoundTrip(cluster, seed).Run();
}

/// <summary>The same where the apiserver encrypts Secrets and a custom kind.</summary>
public sealed class EncryptedRoundTripTests(EncryptedTripCluster cluster) : IClassFixture<EncryptedTripCluster>
{
    public static TheoryData<int> Few => [6];

    public static TheoryData<int> Many => [7, 8, 9, 10, .. Enumerable.Range(131, 4)];

    [Theory, MemberData(nameof(Few))]
    public Task Namespace_comes_back_as_kubectl_saw_it(int seed) => new RoundTrip(cluster, seed).Run();

    [Theory, MemberData(nameof(Many)), Trait("tier", "long")]
    public Task Many_namespaces_come_back(int seed) => new RoundTrip(cluster, seed).Run();

    [Fact]
    public async Task Command_of_the_readme_reads_the_key_on_the_first_machine_of_the_spec_that_answers()
    {
        await cluster.Start();
        var (kubectl, shell) = (cluster.Kubectl, new AdminShell(cluster.Folder, controllers: 3));
        var command = $"daytwo backup recover namespace/shop --spec cluster.yaml --backup snapshots --kubeconfig {cluster.Kubeconfig}";
        await kubectl.Succeeds("create", "namespace", "shop");
        await kubectl.Succeeds("create", "secret", "generic", "db", "-n", "shop", "--from-literal=password=sesame");
        await cluster.Store("snapshots");
        await kubectl.Succeeds("delete", "namespace", "shop", "--timeout=120s");
        using var machine = new TestMachine("c1");
        machine.Run(7, "kube-apiserver.service", "/usr/local/bin/kube-apiserver", "--encryption-provider-config=/srv/keys.yaml");

        await ChangesNothing("no control plane machine answers");
        shell.Answering["c1"] = () => machine.Connect();
        machine.Write("/srv/keys.yaml", Restoring.Encrypted.Configuration("of-another-cluster"));
        await ChangesNothing("the keys that were given do not open 1 object");
        machine.Write("/srv/keys.yaml", await File.ReadAllTextAsync(cluster.Keys[^1], TestContext.Current.CancellationToken));
        (await shell.Run(command)).Good();

        var password = await kubectl.Succeeds("get", "secret/db", "-n", "shop", "-o", "go-template={{base64decode .data.password}}");
        Assert.Equal("sesame", password);

        async Task ChangesNothing(string reason)
        {
            var ran = await shell.Run(command);
            Assert.True(ran.Code == 1 && (ran.Output + ran.Error).Contains(reason, StringComparison.Ordinal), ran.Output + ran.Error);
            Assert.Empty(await kubectl.Succeeds("get", "namespace", "shop", "--ignore-not-found"));
        }
    }
}
