using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Services;
using Daytwo.Simulation.Stories;

namespace Daytwo.Simulation.Judges;

/// <summary>Says what the specs ask for and the world lacks, once nothing is broken and 'status' is content.</summary>
internal sealed class Fulfilment(World world)
{
    private readonly string[] _firstCertificates = [.. Served(world, null).Select(served => served.Thumbprint)];

    /// <returns>Null if each object is fulfilled.</returns>
    public string? FirstLack()
    {
        if (world.Cluster is not { } cluster)
        {
            return null;
        }

        IEnumerable<(string Kind, string? Lack)> lacks =
        [
            .. cluster.All(Collections.Upgrades).Select(upgrade => ("NodeUpgrade", OfUpgrade(upgrade.Value))),
            .. cluster.All(Collections.Rotations).Select(rotation => ("CertRotation", OfRotation(rotation.Value))),
            ("AdmissionRule", OfRules(cluster)),
            ("NodePool", OfPool(cluster)),
        ];
        return lacks.Where(one => one.Lack is not null).Select(one => $"{one.Kind}: {one.Lack}").FirstOrDefault();
    }

    private static IEnumerable<(Daemon Server, string Thumbprint)> Served(World world, string? authority) =>
        world.Members.SelectMany(machine => Certificates.Served(machine, authority)).Select(one => (one.Server, one.Leaf.Thumbprint));

    private static string? OfUpgrade(JsonNode upgrade) =>
        ResultJudge.IsCurrent(upgrade, "Complete") ? null : $"it is not Complete: {upgrade.Condition("Ready").Text("message")}";

    private static string? OfRules(ApiObjects cluster)
    {
        var body = new JsonObject { ["metadata"] = Workloads.Named("default", SpecEdits.Forbidden) };
        var (code, _) = cluster.Send(HttpMethod.Post, ApiObjects.PathOf("configmaps", "default") + "?dryRun=All", body.ToJsonString());
        var isEnforced = cluster.All(Collections.Rules).Any(rule => rule.Value.Text("spec.mode") == "Enforce");
        return isEnforced == code >= 300 ? null : $"the API answers {code}, and {(isEnforced ? "a" : "no")} rule is to be enforced";
    }

    private string? OfPool(ApiObjects cluster)
    {
        var pool = cluster.Find(Collections.Pools, null, Installation.Pool)?.Value;
        var living = world.Ec2.Living.Count();
        if (pool is null)
        {
            // A restore may take the pool away, and the operator then does not know the account.
            var left = world.Computers.FirstOrDefault(
                one => one is { Instance: not null, Service: not Service.Retired } && !world.LeftToPeople.Contains(one.Instance));
            return left is not null && world.EtcdClusters.Count == 1 ? $"the pool is gone, and has left {left}" : null;
        }

        if (world.Computers.FirstOrDefault(one => one is { Instance: not null, Service: Service.Joining or Service.Leaving }) is { } stray)
        {
            return $"the instance of {stray} runs, and is no worker of the pool";
        }

        var waits = cluster.All("pods").Any(pod => pod.Name.StartsWith(Installation.Batch, StringComparison.Ordinal)
            && pod.Value.At("spec.nodeName") is null);
        var hasRoom = living < pool.Number("spec.max") && pool.At("spec.limits") is null;
        return hasRoom && (waits || living < pool.Number("spec.min")) ? $"it has only {living} workers, and more are needed" : null;
    }

    private string? OfRotation(JsonNode rotation)
    {
        var authority = rotation.Text("spec.authority");
        if (authority is null && rotation.At("spec.renewIssuedBefore") is null)
        {
            return null;
        }

        var named = rotation.Items("spec.hosts").Select(name => name.ToString()).ToArray();
        var old = Served(world, authority).Where(served => _firstCertificates.Contains(served.Thumbprint)).Select(served => served.Server)
            .FirstOrDefault(server => named.Length == 0 || named.Contains(server.Computer.Name));
        return old is null ? null : $"{old.Process} has its first certificate: {rotation.Condition("Ready").Text("message")}";
    }
}
