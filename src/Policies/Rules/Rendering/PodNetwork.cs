using Daytwo.Rules.Expressions;

namespace Daytwo.Rules.Rendering;

/// <summary>The requests that a pod network needs to start. Webhooks run in pods, so none can answer before.</summary>
internal static class PodNetwork
{
    /// <summary>Where the common pod networks install themselves, unless in kube-system.</summary>
    private static readonly string[] Namespaces =
        ["calico-apiserver", "calico-system", "cilium", "kube-flannel", "kube-ovn", "kube-router", "ovn-kubernetes", "tigera-operator"];

    private static readonly string[] Terms =
    [
        $"request.?namespace.orValue('') in {CelLiteral.Of(Namespaces)}",

        // The pods of any other. Everybody can write an owner into a pod, so who asks counts as well.
        "(request.userInfo.?username.orValue('') in"
            + " ['system:serviceaccount:kube-system:daemon-set-controller', 'system:kube-controller-manager']"
            + " && request.resource.resource == 'pods' && [object, oldObject].exists(o, o != null && o.?spec.?hostNetwork.orValue(false)"
            + " && o.?metadata.?ownerReferences.orValue([]).exists(r, r.kind == 'DaemonSet')))",

        // Placing pods, and reporting them as running.
        "request.userInfo.?username.orValue('') == 'system:kube-scheduler'",
        "'system:nodes' in request.userInfo.?groups.orValue([])",

        // What their agents keep outside namespaces, such as blocks of addresses and identities.
        "(request.?namespace.orValue('') == '' && request.userInfo.?groups.orValue([]).exists(g, g in "
            + CelLiteral.Of(Namespaces.Prepend("kube-system").Select(ns => $"system:serviceaccounts:{ns}")) + "))",
    ];

    /// <summary>A CEL expression that is true for them, and never fails.</summary>
    public static string Expression { get; } = string.Join(" || ", Terms);
}
