using System.Text.Json.Nodes;
using Daytwo.Bootstrap.Objects;
using Daytwo.Crds;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator;
using Daytwo.Operator.Receivers;

namespace Daytwo.Install;

/// <summary>The files of config/ that this program carries, and what of them an operator for some kinds needs.</summary>
/// <param name="image">The image to run; null for the one that belongs to this program, which nodes have and never pull.</param>
/// <param name="notifySecret">The Secret with the URL for notifications; null for none.</param>
public sealed class InstalledManifests(KindSelection kinds, string? image, string? notifySecret)
{
    public const string Namespaces = "manager/namespace.yaml";

    /// <summary>On the Deployment: for which release its image was named. A digest, or a tag of the user's, does not tell.</summary>
    public const string ImageNote = "daytwo.dev/image-of-release";

    /// <summary>On the pods: another build of a release has the same tag, and would not replace them.</summary>
    public const string DigestsNote = "daytwo.dev/imported-image";

    private const string Folder = "config/";
    private const string NotificationRoles = "notifications/operator_roles.yaml";

    /// <summary>It depends on the Nodes of a cluster, so manifests that are only printed have none.</summary>
    public OperatorPlacement Placement { get; init; } = new(NodeSelector: null);

    /// <summary>The release for the <see cref="ImageNote"/>; null for no note.</summary>
    public string? Release { get; init; }

    /// <summary>The value of the <see cref="DigestsNote"/>; null for no note.</summary>
    public string? Digests { get; init; }

    /// <summary>What to apply after the namespaces and the definitions: rights before what needs them.</summary>
    public IEnumerable<string> Wanted => All.Where(name => name != Namespaces && IsWanted(name));

    /// <summary>Files whose rights nobody shall have.</summary>
    public IEnumerable<string> Unwanted => All.Where(name => !IsWanted(name));

    private static IEnumerable<string> All { get; } =
    [
        .. typeof(InstalledManifests).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Folder, StringComparison.Ordinal))
            .Select(name => name[Folder.Length..])
            .OrderByDescending(name => name, StringComparer.Ordinal),
    ];

    public static string Note(string release, string image) => $"{release} {image}";

    /// <summary>The text of a file, with the Deployment and the name of the Secret as they are wanted here.</summary>
    public string Read(string name)
    {
        using var reader = new StreamReader(typeof(InstalledManifests).Assembly.GetManifestResourceStream(Folder + name)!);
        var text = reader.ReadToEnd();
        return name switch
        {
            "manager/deployment.yaml" => Deployment(YamlReader.ReadAll(text, name).Single()),
            NotificationRoles when notifySecret is not null => text.Replace("NOTIFY_SECRET", notifySecret, StringComparison.Ordinal),
            _ => text,
        };
    }

    /// <summary>All objects of an installation, in the order in which they can be applied.</summary>
    public JsonNode[] Objects()
    {
        string[] texts =
        [
            Read(Namespaces),
            .. kinds.Types.Select(type => CrdManifests.All.Single(crd => crd.Name == $"{type.Plural}.{type.Group}").Yaml),
            .. Wanted.Select(Read),
        ];
        var objects = texts.SelectMany(text => YamlReader.ReadAll(text, "the manifests")).ToArray();
        if (notifySecret is not null)
        {
            var deployment = objects.Single(one => (string?)one["kind"] == Installer.Deployments.Kind);
            JsonNode variable = new JsonObject { ["name"] = NotificationSettings.Variable, ["value"] = notifySecret };
            deployment["spec"]!["template"]!["spec"]!["containers"]![0]!["env"]!.AsArray().Add(variable);
        }

        return objects;
    }

    private string Deployment(JsonNode deployment)
    {
        var pod = deployment["spec"]!["template"]!["spec"]!;
        if (Placement.NodeSelector is { } selector)
        {
            pod["nodeSelector"] = new JsonObject(selector.Select(label => KeyValuePair.Create(label.Key, (JsonNode?)label.Value)));
        }

        if (Placement.IsOnOneNode)
        {
            deployment["spec"]!["replicas"] = 1;
        }

        var container = pod["containers"]![0]!;
        if (image is not null)
        {
            container["image"] = image;
            container["imagePullPolicy"] = PullPolicy.Of(image);
            if (Release is not null)
            {
                deployment["metadata"]!["annotations"] = new JsonObject { [ImageNote] = Note(Release, image) };
            }
        }

        if (Digests is not null)
        {
            (deployment["spec"]!["template"]!["metadata"]!["annotations"] ??= new JsonObject())[DigestsNote] = Digests;
        }

        if (!kinds.IsAll)
        {
            container["args"]!.AsArray().Add((JsonNode)$"--kinds={kinds}");
        }

        return deployment.ToJsonString();
    }

    private bool IsWanted(string name) => name switch
    {
        NotificationRoles => notifySecret is not null,
        "rbac/operator_backups_roles.yaml" => kinds.Has(Kinds.EtcdBackups.Type),
        "rbac/operator_etcd_client_role.yaml" => kinds.Has(Kinds.EtcdBackups.Type) && kinds.Has(Kinds.Hosts.Type),
        "rbac/operator_rules_roles.yaml" or "rbac/operator_params_cluster_role.yaml" or "rbac/operator_apiservers_role.yaml" =>
            kinds.Has(Kinds.AdmissionRules.Type),
        "rbac/operator_rotations_roles.yaml" => kinds.Has(Kinds.CertRotations.Type),
        "rbac/operator_upgrades_roles.yaml" or "manager/network_test.yaml" => kinds.Has(Kinds.NodeUpgrades.Type),
        "rbac/operator_pools_roles.yaml" => kinds.Has(Kinds.NodePools.Type),
        "rbac/service_account.yaml" or "rbac/operator_namespace_role.yaml" or "rbac/operator_events_role.yaml" => true,
        // For people, who may have to look at what is left of a kind, and to delete it.
        "rbac/viewer_cluster_role.yaml" or "rbac/editor_cluster_role.yaml" or "rbac/rule_editor_cluster_role.yaml" => true,
        // The other roles are for machines: their agents, their kubelets, and those that join.
        _ => !name.StartsWith("rbac/", StringComparison.Ordinal) || kinds.Has(Kinds.Hosts.Type),
    };
}
