using System.Security.Cryptography;
using System.Text;
using Daytwo.Simulation.Cloud;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Storage;

namespace Daytwo.Simulation.People;

/// <summary>The first day: 'cluster apply', 'install', an EtcdBackup, applications, and perhaps a pool.</summary>
internal sealed class Installation(World world, Person person)
{
    /// <summary>Has two pods, and a budget that keeps one.</summary>
    public const string Shop = "shop";

    /// <summary>Its one pod must never run twice.</summary>
    public const string Ledger = "ledger";

    /// <summary>Runs only on the workers of the pool, two pods on each.</summary>
    public const string Batch = "batch";

    /// <summary>Names its worker, so a drain cannot move it.</summary>
    public const string Pinned = "pinned";

    /// <summary>Its pods keep data in an emptyDir volume.</summary>
    public const string Cache = "cache";

    public const string Pool = "general";

    /// <summary>A ConfigMap that somebody may delete by mistake.</summary>
    public const string Settings = "settings";

    public const string Backup = "main";

    /// <summary>As in the tutorial.</summary>
    public static string BackupSpec { get; } = JsonNode.Parse(
        $$$"""
        {"source": {"endpoints": {"urls": ["ETCD"], "clientCertificateSecret": {"name": "etcd-client"} }},
         "schedule": "@hourly", "drill": {"schedule": "0 4 * * 0"}, "retention": {"keepLast": 2},
         "store": {"s3": {"bucket": "{{{Bucket.Name}}}", "prefix": "prod", "endpoint": "https://{{{Bucket.Host}}}", "forcePathStyle": true,
                          "credentialsSecret": {"name": "store"} }},
         "encryption": {"keySecret": {"name": "backup-key"} }}
        """)!.ToJsonString();

    public static string PoolSpec { get; } = JsonNode.Parse(
        $$$"""
        {"max": 2, "idleTimeout": "2m", "instances": {"types": ["m7i.large"], "capacity": ["Spot", "OnDemand"]},
         "ec2": {"region": "eu-central-1", "endpoint": "https://{{{Ec2.Host}}}", "interruptionQueue": "https://{{{Ec2.Host}}}/notices",
                 "credentialsSecret": {"name": "store"}, "subnets": ["{{{Ec2.Subnet}}}"], "image": "ami-1"}}
        """)!.ToJsonString();

    public static void Scale(World world, string app, string replicas) => world.Cluster?.Send(
        HttpMethod.Patch,
        $"{ApiObjects.PathOf("deployments.apps", "default")}/{app}",
        $$$"""{"spec": {"replicas": {{{replicas}}} }}""",
        "application/merge-patch+json");

    public static void Pin(World world, string worker) => world.Cluster?.Send(
        HttpMethod.Patch,
        $"{ApiObjects.PathOf("deployments.apps", "default")}/{Pinned}",
        $$$"""{"spec": {"replicas": 1, "template": {"spec": {"nodeName": "{{{worker}}}"} } } }""",
        "application/merge-patch+json");

    /// <summary>Gives the Secret of the backups another key, as one who has removed the policy that guards it.</summary>
    public static void ReplaceKey(World world, Person person)
    {
        if (world.Cluster is not { } cluster || cluster.Find("secrets", "daytwo-system", "backup-key") is not { } secret)
        {
            return;
        }

        var key = NewKey(person);
        cluster.Change(secret, changed => changed["data"]!["encryption.key"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(key)));
        world.Store.LoseKey();
    }

    public static string Spec(World world)
    {
        return $$"""
            name: prod
            versions: {kubernetes: {{DownloadSite.Kubernetes[0]}}}
            balancer: {{Of(Role.Balancer)}}
            controllers: [{{Of(Role.Controller)}}]
            workers: [{{Of(Role.Worker)}}]

            """;

        string Of(Role role) =>
            string.Join(
                ", ", world.Computers.Where(one => one.Role == role && one is { Service: not Service.Retired, Instance: null })
                    .Select(one => $"{{name: {one.Name}, address: {one.Address}}}"));
    }

    public async Task Build()
    {
        Array.ForEach([.. world.Computers], computer => computer.PowerOn());
        File.WriteAllText(person.PathOf("cluster.yaml"), Spec(world));
        await Require("daytwo cluster apply");
        if (world.IsAdopted)
        {
            await Task.WhenAll(world.Computers.Select(FormerOwner.RemoveTracesOfDaytwo));
            if (world.IsKubeadms)
            {
                await KubeadmOwner.Convert(world);
            }

            var adoption = await Require($"daytwo cluster adopt --ssh {string.Join(',', world.Computers.Select(one => one.Address))}");
            File.WriteAllText(person.PathOf("cluster.yaml"), adoption.Output);
        }

        await Require("daytwo install");
        CreateSecret("backup-key", ("encryption.key", NewKey(person)));
        CreateSecret("store", ("AWS_ACCESS_KEY_ID", "simulated"), ("AWS_SECRET_ACCESS_KEY", "simulated"));
        CreateApplications();
        // Real machines always have an update waiting.
        world.Archive.Publish("openssl");
        await BackUpByHand();
        person.Kubectl("apply", "EtcdBackup", Backup, BackupSpec);
        await Require("daytwo backup now");
        if (world.HasKit)
        {
            await Require("daytwo backup setup");
            var asksAgain = (await Require("daytwo status")).Output.Contains("would not survive", StringComparison.Ordinal);
            world.Check(Rule.FirstDayWorks, asksAgain, "'status' still asks for 'backup setup'");
        }

        if (world.HasPool)
        {
            person.Kubectl("apply", "NodePool", Pool, PoolSpec);
            Scale(world, Batch, "1");
        }

        // The first restore test may have come before the agents' reports.
        for (var tries = 0; tries < 12 && (await person.Ask("daytwo status") is { Code: not 0 } || LacksPoolWorker()); tries++)
        {
            await Process.Current.Sleep(15);
        }

        await Require("daytwo status");
    }

    private static string NewKey(Person person)
    {
        var key = Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
        File.WriteAllText(person.PathOf("backup.key"), key);
        return key;
    }

    /// <summary>Leaves a snapshot in the store that is not the operator's to delete.</summary>
    private async Task BackUpByHand()
    {
        foreach (var (name, content) in world.Cluster!.Find("secrets", "daytwo-system", "etcd-client")!.Value["data"]!.AsObject())
        {
            File.WriteAllBytes(person.PathOf(name), Convert.FromBase64String(content!.ToString()));
        }

        var member = world.Computers.First(one => one.Role == Role.Controller).Address;
        await Require($"daytwo backup now --endpoints https://{member}:2379");
    }

    private bool LacksPoolWorker() => world.HasPool && !world.Computers.Any(one => one.Pods.Any(pod => pod.App == Batch));

    private async Task<Answer> Require(string command)
    {
        var answer = await person.Type(command);
        world.Check(Rule.FirstDayWorks, answer.Code != 0, $"'{command}' failed: {answer.Output}{answer.Error}");
        if (answer.Code != 0)
        {
            await Process.Current.Sleep(Timeout.InfiniteTimeSpan);
        }

        return answer;
    }

    private void CreateSecret(string name, params (string Key, string Value)[] values)
    {
        var data = new JsonObject(
            values.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)Convert.ToBase64String(Encoding.UTF8.GetBytes(one.Value)))));
        world.Cluster!.Create("secrets", new JsonObject { ["metadata"] = Workloads.Named("daytwo-system", name), ["data"] = data });
    }

    private void CreateApplications()
    {
        Create("deployments.apps", Shop, $"\"replicas\": 2, {Template(Shop)}");
        Create("statefulsets.apps", Ledger, $"\"serviceName\": \"{Ledger}\", {Template(Ledger)}");
        var onPool = $$$"""
            "nodeSelector": {"daytwo.dev/nodepool": "{{{Pool}}}"},
            "containers": [{"name": "main", "image": "{{{Batch}}}", "resources": {"requests": {"cpu": "1"}} }]
            """;
        Create("deployments.apps", Batch, $"\"replicas\": 0, {Template(Batch, onPool)}");
        Create("deployments.apps", Pinned, $"\"replicas\": 0, {Template(Pinned)}");
        var withData = $$$"""
            "volumes": [{"name": "data", "emptyDir": {} }], "containers": [{"name": "main", "image": "{{{Cache}}}"}]
            """;
        Create("deployments.apps", Cache, $"\"replicas\": 0, {Template(Cache, withData)}");
        Create("poddisruptionbudgets.policy", Shop, "\"minAvailable\": 1");
        world.Cluster!.Create("configmaps", new JsonObject { ["metadata"] = Workloads.Named("default", Settings) });

        static string Template(string app, string? spec = null) =>
            $$$"""
            "template": {"metadata": {"labels": {"app": "{{{app}}}"}},
                         "spec": { {{{spec ?? $"\"containers\": [{{\"name\": \"main\", \"image\": \"{app}\"}}]"}}} }}
            """;

        void Create(string collection, string app, string fields) => world.Cluster!.Create(collection, new JsonObject
        {
            ["metadata"] = Workloads.Named("default", app),
            ["spec"] = JsonNode.Parse($$$"""{"selector": {"matchLabels": {"app": "{{{app}}}"}}, {{{fields}}} }"""),
        });
    }
}
