namespace Daytwo.Lab.Tests;

/// <summary>A cluster whose machines 'daytwo cluster' makes, on the lab's EC2.</summary>
[Collection(TestLab.ForAll)]
public sealed class Ec2ClusterTests(TestLab lab)
{
    [Fact, Trait("tier", "long")]
    public async Task Cluster_with_its_machines_comes_from_one_file_and_goes_without_a_trace()
    {
        await lab.RequireUp();
        var (file, kubeconfig) = (lab.File("tiny.yaml"), lab.File("tiny.kubeconfig"));
        var other = await File.ReadAllTextAsync(lab.File("cluster.yaml"));
        await File.WriteAllTextAsync(
            file,
            $$"""
            name: tiny
            versions: {kubernetes: {{TestLab.Release}}}
            ssh: {user: root, config: {{lab.File("ssh_config")}}}
            ec2: {region: lab, endpoint: "http://10.240.0.1:7080", subnet: subnet-a, image: ami-lab}
            balancer: {name: lb, address: 10.240.0.150}
            controllers: [{name: c0, address: 10.240.0.151}]
            workers: [{name: w0, address: 10.240.0.152}]
            {{other[other.IndexOf("network:", StringComparison.Ordinal)..]}}
            """);

        Assert.Contains("3 instances to create, for $0.2224 per hour.", await Cluster("plan"), StringComparison.Ordinal);
        Assert.Contains("3 instances started", await Cluster("apply", "--kubeconfig", kubeconfig), StringComparison.Ordinal);
        Assert.Matches("^aws:///[a-z0-9-]+/i-[0-9a-f]+$", (await lab.KubectlInside(
            "--kubeconfig", kubeconfig, "get", "node", "w0", "-o", "jsonpath={.spec.providerID}")).Good());
        Assert.Equal("no changes: 3 machines are as the spec says\n", await Cluster("plan"));
        Assert.Contains("w0 is out of the cluster, and i-", await Cluster("remove", "w0", "--kubeconfig", kubeconfig), StringComparison.Ordinal);
        Assert.Contains("1 instance started", await Cluster("apply", "--kubeconfig", kubeconfig), StringComparison.Ordinal);

        Assert.EndsWith("deleted: nothing of 'tiny' is left in lab\n", await Cluster("destroy", "--yes"), StringComparison.Ordinal);
        Assert.Equal("lab has nothing of 'tiny'\n", await Cluster("destroy"));
        Assert.DoesNotContain(Directory.GetDirectories(lab.File("machines")), folder => Path.GetFileName(folder) is "i-150" or "i-151" or "i-152");

        async Task<string> Cluster(string command, params string[] words) =>
            (await lab.Inside(["cluster", command, .. words, "-f", file])).Good();
    }
}
