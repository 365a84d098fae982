using Daytwo.Bench.Compare;
using Daytwo.Bench.Measuring;
using Daytwo.Bench.Pools;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Bench.Growth;

/// <summary>The commands that read all machines. Each machine has ten certificates, and its Node five pods.</summary>
internal sealed class HostsGrowthComparison : IComparison
{
    private const int CertificatesOfHost = 10;

    private static readonly int[] Hosts = [100, 1_000];
    private static readonly string[][] Commands = [["status"], ["certs"], ["upgrade", "plan", "v1.36.4", "--offline"]];
    private static readonly ApplyRequest Status = new("pretended-agent", Force: true, Subresource: "status");

    public static string Name => "growth-hosts";

    public static string Description => "status, certs and upgrade plan with 100 and 1,000 machines of ten certificates each";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var cluster = await BareCluster.Start(setting, ct);
        await DescribedCluster.Write(cluster.Client, ct);
        var crowd = new CrowdedCluster(cluster.Client, podsOfNode: 5);
        var environment = new Dictionary<string, string> { ["KUBECONFIG"] = cluster.Kubeconfig };
        var runs = Commands.ToDictionary(words => words, _ => new List<Usage>());
        foreach (var count in Hosts)
        {
            setting.Say($"{Name}: filling up to {count} machines …");
            await crowd.FillUpTo(count, ct);
            await Parallel.ForEachAsync(
                ["c0", .. crowd.Nodes],
                new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = ct },
                async (name, token) => await Report(cluster.Client, name, token));
            foreach (var (words, usages) in runs)
            {
                // 'status' and the plan find that the cluster has no backup.
                var code = words is ["status"] or ["upgrade", ..] ? 1 : 0;
                usages.Add(await MeasuredProgram.Median(
                    () => MeasuredProgram.Run(setting.Daytwo, words, environment, cluster.Folder, ct, code)));
            }
        }

        // No command may take longer than kubectl needs to print what they read.
        var kubectl = await Seconds.Of(() => cluster.Kubectl.Run(["get", "hosts,nodes,pods", "--all-namespaces", "-o", "json"], ct));
        return [.. runs.SelectMany(run => GrowthFigures.Command($"{Name}.{run.Key[0]}", run.Value, kubectl))];
    }

    private static async Task Report(KubernetesClient client, string name, CancellationToken ct)
    {
        var (now, write) = (ApiTime.Of(TimeProvider.System.GetUtcNow()), new HostWrite { Metadata = new ObjectMetaWrite { Name = name } });
        string[] programs = name == "c0" ? ["kube-apiserver"] : ["kubelet", "kube-proxy"];
        var status = new HostStatus
        {
            Role = name == "c0" ? HostRole.Controller : HostRole.Worker,
            ReportedAt = now,
            CertificatesExpireAt = now.AddDays(300),
            Programs = [.. programs.Select(program => new HostProgram { Name = program, Unit = program + ".service", Version = "1.36.3" })],
            Certificates =
            [
                .. Enumerable.Range(0, CertificatesOfHost).Select(number => new HostCertificate
                {
                    Path = $"/etc/kubernetes/pki/client-{number}.pem",
                    Subject = $"CN=system:node:{name}, O=system:nodes",
                    Issuer = "CN=kubernetes-ca",
                    SerialNumber = $"{name}-{number}".PadLeft(32, '0'),
                    Fingerprint = $"{name}-{number}".PadLeft(64, '0'),
                    ValidFrom = now.AddDays(-65),
                    ExpiresAt = now.AddDays(300),
                    Renewable = true,
                }),
            ],
        };
        (await client.Apply(Kinds.Hosts, null, name, write, CrdsJson.Default.HostWrite, Status with { Subresource = null }, ct)).Required();
        (await client.Apply(Kinds.Hosts, null, name, write with { Status = status }, CrdsJson.Default.HostWrite, Status, ct)).Required();
    }
}
