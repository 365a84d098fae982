using System.Text.Encodings.Web;
using Daytwo.Crds;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;

namespace Daytwo.Simulation.Stories;

/// <summary>Draws specs and edits. The fields come from the definitions, so a new one is drawn without a change here.</summary>
/// <remarks>Only text whose form the definition does not give needs values in <see cref="Texts"/>.</remarks>
internal sealed class SpecEdits(Random random, Shape shape)
{
    /// <summary>The name that the AdmissionRule refuses for a ConfigMap.</summary>
    public const string Forbidden = "forbidden";

    /// <summary>
    /// The fields whose effect the world does not simulate, or that no person writes. An entry also covers the fields below it.
    /// </summary>
    public static readonly string[] NotDrawn =
    [
        "Host.restoreEpoch", "Host.repair.conditions",
        "EtcdBackup.source", "EtcdBackup.store.filesystem", "EtcdBackup.store.s3.endpoint", "EtcdBackup.store.s3.forcePathStyle",
        "EtcdBackup.store.s3.caSecret", "EtcdBackup.store.s3.credentialsSecret", "EtcdBackup.store.s3.objectLock", "EtcdBackup.encryption",
        "EtcdBackup.ping", "CertRotation.key", "CertRotation.renewLegacyTokens", "CertRotation.published",
        "NodeUpgrade.rehearse", "NodeUpgrade.coreDNS", "NodeUpgrade.drain.rules",
        "AdmissionRule.match", "AdmissionRule.params", "AdmissionRule.variables", "AdmissionRule.validations", "AdmissionRule.mutations",
        "AdmissionRule.auditAnnotations", "AdmissionRule.outlet", "AdmissionRule.webhook",
        "NodePool.ec2.region", "NodePool.ec2.endpoint", "NodePool.ec2.caSecret", "NodePool.ec2.credentialsSecret", "NodePool.ec2.subnets",
        "NodePool.ec2.interruptionQueue", "NodePool.ec2.routeTables", "NodePool.ec2.securityGroups", "NodePool.ec2.architecture",
        "NodePool.ec2.rootVolume", "NodePool.taints", "NodePool.kubelet", "NodePool.repair.conditions",
    ];

    private static readonly string RuleSpec = JsonNode.Parse(
        $$"""
        {"match": {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}]},
         "validations": [{"expression": "object.metadata.name != '{{Forbidden}}'", "message": "no"}]}
        """)!.ToJsonString(new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });

    private static readonly string[] Durations = ["30s", "2m", "5m", "20m", "2h", "48h"];

    /// <summary>By the last names of fields.</summary>
    private static readonly Dictionary<string, string[]> Texts = new()
    {
        ["schedule"] = ["*/5 * * * *", "*/10 * * * *", "@hourly", "@daily"],
        ["timeZone"] = ["UTC", "Europe/Berlin"],
        ["version"] = [.. DownloadSite.Kubernetes, "v1.36"],
        ["via"] = ["v1.36.3"],
        ["etcd"] = ["v3.6.16", "v3.6.17"],
        ["containerd"] = ["v2.4.2", "v2.4.3"],
        ["cniPlugins"] = ["v1.6.2"],
        ["acknowledge"] = ["PodNetwork", "PodNetwork/DNS"],
        ["validity"] = ["2160h", "8760h"],
        ["renewIssuedBefore"] = ["NOW"],
        ["bucket"] = [Storage.Bucket.Name],
        ["prefix"] = ["prod"],
        ["region"] = ["us-east-1", "eu-central-1"],
        ["kmsKeyID"] = ["alias/backups"],
        ["image"] = ["ami-1", "ami-2"],
        ["types"] = ["m7i.large", "m7i.xlarge"],
        ["families"] = ["m7i"],
        ["pricePerHour"] = ["0.2", "5"],
        ["instanceProfile"] = ["worker"],
        ["setup"] = ["true"],
    };

    private static readonly Dictionary<string, (string Path, JsonNode Schema)[]> Definitions = CrdManifests.All
        .Select(definition => YamlReader.ReadAll(definition.Yaml, definition.Name).Single()!)
        .ToDictionary(
            definition => definition.Text("spec.names.kind")!,
            definition => FieldsOf("", definition.Items("spec.versions").First().At("schema.openAPIV3Schema.properties.spec")!).ToArray());

    /// <summary>A story edits only a few fields of a kind, so that it comes back to each.</summary>
    private readonly Dictionary<string, (string Path, JsonNode Schema)[]> _chosen = [];
    private readonly Dictionary<string, string> _usual =
        new() { ["EtcdBackup"] = Installation.BackupSpec, ["NodePool"] = Installation.PoolSpec };

    public static IEnumerable<string> Kinds => Definitions.Keys;

    /// <returns>The path of a field that the definition lacks; null if it has all.</returns>
    public static string? UnknownField(string kind, JsonObject fields, string parent = "")
    {
        foreach (var (name, value) in fields.Where(field => !Definitions[kind].Any(known => known.Path == parent + field.Key)))
        {
            var below = $"{parent}{name}.";
            if (!Definitions[kind].Any(known => known.Path.StartsWith(below, StringComparison.Ordinal)))
            {
                return parent + name;
            }

            if (value is JsonObject inner && UnknownField(kind, inner, below) is { } unknown)
            {
                return unknown;
            }
        }

        return null;
    }

    /// <summary>The fields of a kind that are drawn.</summary>
    public static IEnumerable<(string Path, JsonNode Schema)> Fields(string kind) =>
        Definitions[kind].Where(field => !NotDrawn.Any(path => $"{kind}.{field.Path}.".StartsWith(path + ".", StringComparison.Ordinal)));

    /// <summary>A whole spec, like the examples in the manual.</summary>
    public string Spec(string kind)
    {
        var spec = kind switch
        {
            "EtcdBackup" => Installation.BackupSpec,
            "NodePool" => Installation.PoolSpec,
            "AdmissionRule" => RuleSpec,
            "CertRotation" =>
                random.Pick("""{"renewIssuedBefore":"NOW"}""", "{}", """{"authority":"Cluster"}""", """{"authority":"Etcd"}"""),
            _ => random.Pick(
                $$"""{"version":"{{random.Pick(DownloadSite.Kubernetes)}}"}""",
                $$"""{"version":"{{random.Pick(DownloadSite.Kubernetes)}}","maxBackupAge":"2m"}""",
                $$"""{"system":{"updates":"Security"},"reboot":"IfRequired","acknowledge":{{Downtimes()}}}""",
                $$"""{"reboot":"Always","acknowledge":{{Downtimes()}}}"""),
        };
        _usual.TryAdd(kind, spec);
        return spec;
    }

    /// <summary>A merge patch that sets or removes one field.</summary>
    public string Edit(string kind)
    {
        if (!_chosen.TryGetValue(kind, out var fields))
        {
            _chosen[kind] = fields = Choose(kind);
        }

        var (path, schema) = random.Pick(fields);
        var names = path.Split('.');
        // To take a setting back, people delete all of its section.
        var isRequired = names[0] is "store" or "ec2" or "instances" or "max";
        var patch = random.OneIn(3) && !isRequired ? new JsonObject { [names[0]] = null } : Setting(kind, names, schema);
        return patch.ToJsonString();
    }

    /// <summary>A value for a field.</summary>
    /// <exception cref="NotSupportedException">It is text of an unknown form.</exception>
    public JsonNode Value(string path, JsonNode schema)
    {
        var name = path.Split('.')[^1];
        if (schema.Items("enum").ToArray() is [_, ..] choices)
        {
            return random.Pick(choices).DeepClone();
        }

        return schema.Text("type") switch
        {
            "boolean" => random.OneIn(2),
            "integer" when name is "min" or "max" => random.Next(4),
            "object" => new JsonObject { ["team"] = random.Pick("red", "blue") },
            "integer" or null => Math.Clamp(random.Pick(1, 2, 50, 600), schema.Number("minimum") ?? 0, schema.Number("maximum") ?? 600),
            "array" => new JsonArray(Value(path, schema["items"]!)),
            _ when name == "hosts" => random.Pick(random.Pick(shape.Workers, shape.Machines)),
            _ when Texts.TryGetValue(name, out var texts) => random.Pick(texts),
            _ when schema.Text("pattern")?.Contains("h|m|s|ms", StringComparison.Ordinal) == true => random.Pick(Durations),
            _ => throw new NotSupportedException($"give the field {path} values in {nameof(Texts)}, or add it to {nameof(NotDrawn)}"),
        };
    }

    private static IEnumerable<(string Path, JsonNode Schema)> FieldsOf(string path, JsonNode schema) =>
        schema["properties"] is JsonObject fields
        ? fields.SelectMany(field => FieldsOf(path.Length == 0 ? field.Key : $"{path}.{field.Key}", field.Value!))
        : [(path, schema)];

    /// <summary>Without these, no patching would ever begin in a cluster with one load balancer.</summary>
    private string Downtimes()
    {
        string[] alone = shape.Controllers is [var only] ? [shape.Balancer, only] : [shape.Balancer];
        return new JsonArray([.. alone.Select(name => (JsonNode)$"Downtime/{name}")]).ToJsonString();
    }

    /// <summary>Pausing, what the first spec has besides its store and what it acknowledges, and a few others.</summary>
    private (string Path, JsonNode Schema)[] Choose(string kind)
    {
        var all = Fields(kind).ToArray();
        random.Shuffle(all);
        var usual = JsonNode.Parse(_usual.GetValueOrDefault(kind, "{}"))!.AsObject();
        usual.Remove("store");
        usual.Remove("acknowledge");
        return [.. all.Where(field => field.Path is "paused" or "suspend" || usual.At(field.Path) is not null)
            .Union(all.Take(random.Next(1, 6)))];
    }

    /// <summary>Also sets what the field's section requires.</summary>
    private JsonObject Setting(string kind, string[] names, JsonNode schema)
    {
        var patch = new JsonObject { [names[^1]] = Value(string.Join('.', names), schema) };
        if (names is ["window", _] or ["canary", "soak"])
        {
            foreach (var (path, sibling) in Fields(kind).Where(field => field.Path.StartsWith(names[0] + ".", StringComparison.Ordinal)))
            {
                patch[path.Split('.')[^1]] = Value(path, sibling);
            }
        }

        return names[..^1].Reverse().Aggregate(patch, (inner, name) => new JsonObject { [name] = inner });
    }
}
