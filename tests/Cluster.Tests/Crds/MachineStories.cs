using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Cloud;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Crds;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Http;
using Daytwo.Operator;
using Daytwo.Pki.Issuing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Cluster.Tests.Crds;

/// <summary>The main job of each kind that is about machines. kubectl plays the part of agents and kubelets.</summary>
/// <param name="manifest">A file to write objects to.</param>
internal sealed class MachineStories(Kubectl kubectl, string manifest)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private static string Now => TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Someone describes a cluster of one machine.</summary>
    public async Task Describe()
    {
        await File.WriteAllTextAsync(
            manifest,
            """
            {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: default}}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: cluster, namespace: daytwo-joining}
            data:
              pods: 10.200.0.0/16
              cluster.yaml: |
                {"balancer": {"name": "w1", "address": "10.0.0.1"}, "controllers": [{"name": "w1", "address": "10.0.0.1"}],
                 "network": {"pods": "10.200.0.0/16", "services": "10.32.0.0/24"}}
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
    }

    public async Task Tell(KindSelection kinds)
    {
        await HostStory();
        if (kinds.Has(Kinds.CertRotations.Type))
        {
            await RotationStory();
        }

        if (kinds.Has(Kinds.NodeUpgrades.Type))
        {
            await UpgradeStory();
        }

        if (kinds.Has(Kinds.NodePools.Type))
        {
            await PoolStory();
        }
    }

    /// <summary>A worker is upgraded that a person cordoned, and stays cordoned when the upgrade is deleted.</summary>
    private async Task UpgradeStory()
    {
        await File.WriteAllTextAsync(
            manifest,
            """
            {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w2}}
            ---
            {apiVersion: v1, kind: Node, metadata: {name: w2}}
            ---
            {apiVersion: v1, kind: Node, metadata: {name: w3}}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: web
              namespace: default
              ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: "1", controller: true}]
            spec: {nodeName: w2, terminationGracePeriodSeconds: 0, containers: [{name: web, image: web}]}
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: NodeUpgrade
            metadata: {name: next}
            spec: {version: v1.36.3, acknowledge: [Capacity/w2]}
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        await kubectl.Succeeds("cordon", "w2");
        const string ready = """{"status":{"conditions":[{"type":"Ready","status":"True"}]}}""";
        await kubectl.Succeeds("patch", "node", "w2", "w3", "--subresource=status", "--type=merge", "-p", ready);
        var machines = new[] { ("w1", "Controller", "kube-apiserver", "1.36.3"), ("w2", "Worker", "kubelet", "1.35.4") };
        foreach (var (host, role, program, version) in machines)
        {
            var programs = $"[{{\"name\":\"{program}\",\"unit\":\"{program}.service\",\"version\":\"{version}\"}}]";
            var status = $"{{\"status\":{{\"role\":\"{role}\",\"reportedAt\":\"{Now}\",\"programs\":{programs}}}}}";
            await kubectl.Succeeds("patch", "host", host, "--subresource=status", "--type=merge", "-p", status);
        }

        await kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "pod/web");
        await kubectl.Succeeds("wait", "--for=create", "--timeout=60s", "hosttask/w2");
        await kubectl.Succeeds("delete", "nodeupgrade", "next");
        await EndTask("w2", "Succeeded");
        await kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "hosttask/w2");
        await Eventually.True(async () => !(await kubectl.Succeeds("get", "node", "w2", "-o", "jsonpath={.metadata.annotations}"))
            .Contains("nodeupgrade", StringComparison.Ordinal));
        Assert.Equal("true", await kubectl.Succeeds("get", "node", "w2", "-o", "jsonpath={.spec.unschedulable}"));
    }

    /// <summary>A pool gets a worker for a pod that waits, the cloud takes it back, and the next one ends with the pool.</summary>
    private async Task PoolStory()
    {
        var model = new Ec2Model([new LocalSubnet("subnet-a", "a", IPNetwork.Parse("10.0.0.0/24"))], TimeProvider.System);
        var address = new IPEndPoint(IPAddress.Loopback, 0);
        await using var cloud = new Ec2Endpoint(address, model, TimeProvider.System, NullLoggerFactory.Instance);
        await cloud.Start(Ct);
        await File.WriteAllTextAsync(
            manifest,
            $$"""
            {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: daytwo-joining}, data: {ca.crt: authority} }
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: ec2, namespace: daytwo-system}
            stringData: {AWS_ACCESS_KEY_ID: a, AWS_SECRET_ACCESS_KEY: b}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: waiting, namespace: default}, spec: {containers: [{name: web, image: web}]} }
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: NodePool
            metadata: {name: audited}
            spec:
              min: 1
              max: 1
              instances: {types: [m7i.large], capacity: [Spot]}
              ec2:
                region: local
                endpoint: "{{cloud.Address.GetLeftPart(UriPartial.Authority)}}"
                interruptionQueue: {{cloud.Queue}}
                credentialsSecret: {name: ec2}
                subnets: [subnet-a]
                image: ami-1
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        await Eventually.True(async () => (await kubectl.Succeeds("get", "nodeclaims", "-o", "jsonpath={.items[*].status.instanceID}"))
            .StartsWith("i-", StringComparison.Ordinal));
        var name = await kubectl.Succeeds("get", "nodeclaims", "-o", "jsonpath={.items[*].metadata.name}");
        await File.WriteAllTextAsync(
            manifest,
            $$"""
            {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: {{name}} } }
            ---
            {apiVersion: v1, kind: Node, metadata: {name: {{name}} }, spec: {taints: [{key: daytwo.dev/joining, effect: NoSchedule}]} }
            """,
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        const string ready = """{"status":{"conditions":[{"type":"Ready","status":"True"}]}}""";
        await kubectl.Succeeds("patch", "node", name, "--subresource=status", "--type=merge", "-p", ready);
        await kubectl.Succeeds("wait", "--for=condition=Ready", "--timeout=60s", "nodeclaim", name);
        Assert.Equal("10.200.0.0/24", await kubectl.Succeeds("get", "node", name, "-o", "jsonpath={.spec.podCIDR}"));

        model.Interrupt(model.Instances.Single().Id);
        await kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "nodeclaim/" + name);
        Assert.DoesNotContain(name, await kubectl.Succeeds("get", "nodes,hosts", "-o", "name"), StringComparison.Ordinal);

        await kubectl.Succeeds("delete", "nodepool", "audited");
        await kubectl.Succeeds("delete", "nodeclaims", "--all", "--timeout=60s");
        Assert.DoesNotContain(model.Instances, instance => instance.State is InstanceState.Pending or InstanceState.Running);
    }

    /// <summary>The machine gets its Host, and its agent reports and renews its own certificate.</summary>
    private async Task HostStory()
    {
        await kubectl.Succeeds("wait", "--for=create", "--timeout=60s", "host/w1");
        const string program = """{"name":"kube-apiserver","unit":"kube-apiserver.service","version":"1.36.3"}""";
        const string certificate =
            """{"path":"/a.pem","renewable":true,"validFrom":"2020-01-01T00:00:00Z","expiresAt":"2999-01-01T00:00:00Z"}""";
        var status = $$"""
            {"status": {"role": "Controller", "reportedAt": "{{Now}}", "programs": [{{program}}], "certificates": [{{certificate}}]} }
            """;
        await kubectl.Succeeds("patch", "host", "w1", "--subresource=status", "--type=merge", "-p", status);
        await kubectl.Succeeds("wait", "--for=condition=Reporting", "--timeout=60s", "host", "w1");

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateProfile { CommonName = "daytwo:host:w1", Organizations = ["daytwo:hosts"], Client = true }
            .Request(key);
        await File.WriteAllTextAsync(
            manifest,
            $$"""
            apiVersion: certificates.k8s.io/v1
            kind: CertificateSigningRequest
            metadata: {name: agent}
            spec:
              signerName: daytwo.dev/cluster
              usages: [client auth]
              request: {{Convert.ToBase64String(Encoding.ASCII.GetBytes(request))}}
            """,
            Ct);
        await kubectl.Succeeds(
            "create", "-f", manifest, "--as=daytwo:host:w1", "--as-group=daytwo:hosts", "--as-group=system:authenticated");
        await kubectl.Succeeds("wait", "--for=condition=Approved", "--timeout=60s", "certificatesigningrequest", "agent");
    }

    /// <summary>The certificate that the machine reported is due, and it gets the task to renew it.</summary>
    private async Task RotationStory()
    {
        await File.WriteAllTextAsync(
            manifest,
            $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: all}}, spec: {{renewIssuedBefore: '{Now}'}}}}",
            Ct);
        await kubectl.Succeeds("create", "-f", manifest);
        await kubectl.Succeeds("wait", "--for=create", "--timeout=60s", "hosttask/w1");
        await EndTask("w1", "Failed");
        await kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "hosttask/w1");
    }

    private Task<string> EndTask(string host, string state) => kubectl.Succeeds(
        "patch", "hosttask", host, "--subresource=status", "--type=merge", "-p", $$"""{"status":{"state":"{{state}}"} }""");
}
