using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Recovery;

/// <summary>Makes objects fit for another namespace, where they must take nothing from the original.</summary>
/// <param name="into">The namespace of the copy.</param>
internal sealed class ObjectCopy(string into, LiveState live)
{
    /// <summary>Volumes that hold nothing of another namespace or of a machine.</summary>
    private static readonly string[] OwnVolumes =
        ["configMap", "secret", "projected", "downwardAPI", "emptyDir", "persistentVolumeClaim", "ephemeral", "image", "gitRepo"];

    /// <summary>Drivers that give a pod only secrets or certificates. Others mount shares.</summary>
    private static readonly string[] OwnDrivers = ["secrets-store.csi.k8s.io", "csi.cert-manager.io", "csi.spiffe.io"];

    /// <summary>What only Services have that are reached from outside.</summary>
    private static readonly string[] Exposure =
    [
        "externalIPs", "loadBalancerIP", "loadBalancerClass", "loadBalancerSourceRanges", "externalTrafficPolicy",
        "allocateLoadBalancerNodePorts",
    ];

    private static readonly string[] OutsideNames =
        ["external-dns.alpha.kubernetes.io/", "service.beta.kubernetes.io/load-balancer-source", "tailscale.com/", "cloud.google.com/neg"];

    /// <returns>Why a copy has no such object; null when it has.</returns>
    public static string? LeftOut(JsonObject json) => json.Kind() switch
    {
        ("networking.k8s.io", "Ingress")
            or ("gateway.networking.k8s.io", "Gateway" or "ListenerSet" or "HTTPRoute" or "GRPCRoute" or "TLSRoute" or "TCPRoute" or "UDPRoute")
            or ("traefik.io" or "traefik.containo.us", "IngressRoute" or "IngressRouteTCP" or "IngressRouteUDP")
            or ("networking.istio.io", "Gateway" or "VirtualService")
            or ("projectcontour.io", "HTTPProxy")
            or ("route.openshift.io", "Route")
            or ("externaldns.k8s.io", "DNSEndpoint") => "a copy takes no host names and no traffic",
        ("", "Endpoints") or ("discovery.k8s.io", "EndpointSlice") when NamesPods(json) => "it leads to pods of the original",
        ("", "PersistentVolume") => "a copy takes no volumes",
        _ => null,
    };

    public void Prepare(ObjectDraft draft, ObjectKey key)
    {
        var from = draft.Metadata.Text("namespace");
        ToolRecords.Remove(draft);
        if (key.IsNamespace)
        {
            draft.Metadata!["name"] = into;
            draft.Metadata.Map("labels").Drop("kubernetes.io/metadata.name");
            return;
        }

        draft.Metadata!["namespace"] = into;
        NamesOfOriginal.Redirect(draft, from, into);
        switch (draft.Body.Kind())
        {
            case ("", "Service"):
                Service(draft);
                break;
            case ("", "PersistentVolumeClaim"):
                Claim(draft);
                break;
            case ("rbac.authorization.k8s.io", "RoleBinding"):
                Subjects(draft, from);
                break;
            case ("batch", "CronJob" or "Job") when !draft.Spec.Flag("suspend"):
                draft.Spec?["suspend"] = true;
                draft.Say("it is suspended, so that its work is not done twice", "spec.suspend");
                break;
            case ("apps", "StatefulSet"):
                foreach (var template in draft.Spec.Items("volumeClaimTemplates"))
                {
                    KeepFromVolumes(draft, template, "spec.volumeClaimTemplates[*].spec");
                }

                break;
        }

        if (draft.Body.PodSpecPath() is { } path && draft.Body.PodSpec() is { } pod)
        {
            Ports(draft, pod, path);
            Volumes(draft, pod, path);
        }
    }

    private static bool NamesPods(JsonObject endpoints) => endpoints.Items("subsets")
        .SelectMany(subset => subset.Items("addresses").Concat(subset.Items("notReadyAddresses")))
        .Concat(endpoints.Items("endpoints"))
        .Any(address => address.Map("targetRef").Text("kind") == "Pod");

    private static void Service(ObjectDraft draft)
    {
        if (ServiceAddresses.DropAddresses(draft.Body))
        {
            draft.Say("it gets an address of its own", ServiceAddresses.AddressFields);
        }

        var isExposed = ServiceAddresses.DropNodePorts(draft.Body);
        isExposed |= draft.Spec.Drop(Exposure);
        if (draft.Spec.Text("type") is "NodePort" or "LoadBalancer")
        {
            (draft.Spec!["type"], isExposed) = ("ClusterIP", true);
        }

        var annotations = draft.Metadata.Map("annotations");
        string[] names = [.. (annotations ?? []).Select(one => one.Key).Where(IsOutsideName)];
        if (annotations.Drop(names) || isExposed)
        {
            string[] fields = ["spec.type", .. ServiceAddresses.PortFields, .. Exposure.Select(field => "spec." + field)];
            var note = "it is reached only inside the cluster: it gets no node port, load balancer, external address or host name";
            draft.Say(note, fields.Concat(names.Select(name => FieldPath.Of("metadata.annotations", name))));
        }

        static bool IsOutsideName(string annotation) => OutsideNames.Any(prefix => annotation.StartsWith(prefix, StringComparison.Ordinal));
    }

    private void Claim(ObjectDraft draft)
    {
        if (ClaimedVolume.Unbind(draft).Length == 0)
        {
            draft.Say("it had no volume yet", "spec.volumeName");
        }

        ClaimedVolume.DropSource(draft);
        KeepFromVolumes(draft, draft.Body, "spec");
    }

    /// <summary>A claim takes any free volume of its class before a new one is made. A selector is the only way to prevent that.</summary>
    private void KeepFromVolumes(ObjectDraft draft, JsonObject? claim, string specPath)
    {
        if (claim?.Map("spec") is not { } spec)
        {
            return;
        }

        // A volume that is named is bound whatever the selector says.
        if (spec.Text("volumeName") is { Length: > 0 } named)
        {
            spec.Drop("volumeName");
            draft.Say($"its volume {named} stays with the original, and its data is not copied", specPath + ".volumeName");
        }

        var storageClass = ClaimedVolume.ClassOf(claim) ?? live.DefaultClass;
        if (storageClass is null || !live.ClassesOfNewVolumes.Contains(storageClass) || spec["selector"] is not null)
        {
            spec["selector"] = new JsonObject { ["matchLabels"] = new JsonObject { ["daytwo.dev/volume-for"] = into } };
            draft.Say($"a claim of the copy is bound only to a volume that you label daytwo.dev/volume-for={into}", specPath + ".selector");
        }
    }

    private void Subjects(ObjectDraft draft, string from)
    {
        foreach (var subject in draft.Body.Items("subjects"))
        {
            var (kind, name, account) = (subject.Text("kind"), subject.Text("name"), $"system:serviceaccount:{from}:");
            if (subject.Text("namespace") == from)
            {
                subject["namespace"] = into;
            }
            else if (kind == "Group" && name == $"system:serviceaccounts:{from}")
            {
                subject["name"] = $"system:serviceaccounts:{into}";
            }
            else if (kind == "User" && name.StartsWith(account, StringComparison.Ordinal))
            {
                subject["name"] = $"system:serviceaccount:{into}:{name[account.Length..]}";
            }
            else
            {
                continue;
            }

            draft.Say($"it is for the accounts of {into}", "subjects");
        }
    }

    private static void Ports(ObjectDraft draft, JsonObject pod, string path)
    {
        var ports = pod.Items("containers").Concat(pod.Items("initContainers")).SelectMany(container => container.Items("ports"));
        var hadPorts = ports.DropFromEach("hostPort", "hostIP");
        if (pod.Drop("hostNetwork") || hadPorts)
        {
            string[] fields = ["hostNetwork", "containers[*].ports", "initContainers[*].ports"];
            draft.Say("its pods take no ports of their nodes", fields.Select(field => $"{path}.{field}"));
        }
    }

    private void Volumes(ObjectDraft draft, JsonObject pod, string path)
    {
        foreach (var volume in pod.Items("volumes"))
        {
            var field = $"{path}.volumes[{volume.Text("name")}]";
            KeepFromVolumes(draft, volume.Map("ephemeral").Map("volumeClaimTemplate"), field + ".ephemeral.volumeClaimTemplate.spec");
            var shared = volume.Select(source => source.Key).FirstOrDefault(source => source != "name" && !OwnVolumes.Contains(source));
            if (shared is not null && !OwnDrivers.Contains(volume.Map("csi").Text("driver")))
            {
                volume.Drop(shared);
                volume["emptyDir"] = new JsonObject();
                draft.Say($"its {shared} volume {volume.Text("name")} is an empty folder instead", field);
            }
        }
    }
}
