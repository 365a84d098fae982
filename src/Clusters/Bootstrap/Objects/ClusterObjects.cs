using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Bootstrap.Objects;

/// <summary>
/// What a new cluster needs in its API: the right of apiservers to call kubelets, that of agents to see where pods run, and DNS.
/// </summary>
public static class ClusterObjects
{
    private static readonly ResourceType[] Types =
    [
        new("", "v1", "serviceaccounts", "ServiceAccount", true),
        new("", "v1", "configmaps", "ConfigMap", true),
        new("", "v1", "services", "Service", true),
        new("apps", "v1", "deployments", "Deployment", true),
        new("rbac.authorization.k8s.io", "v1", "clusterroles", "ClusterRole", false),
        new("rbac.authorization.k8s.io", "v1", "clusterrolebindings", "ClusterRoleBinding", false),
    ];

    /// <summary>What <see cref="Create"/> needs where all of them exist.</summary>
    internal static IEnumerable<ApiRight> RightsToRead =>
        Types.Select(type => new ApiRight("get", type) { Namespace = type.Namespaced ? "kube-system" : null });

    /// <summary>Creates those that are missing. The others belong to the cluster's users.</summary>
    public static Task Create(KubernetesClient client, ClusterSpec spec, CancellationToken ct) =>
        new ManifestWriter(client, Types, "daytwo-bootstrap").CreateMissing(Rights + CoreDns(spec), "the objects of a new cluster", ct);

    private const string Rights =
        $$"""
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: kube-apiserver-to-kubelet}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kubelet-api-admin"}
        subjects:
        - {apiGroup: rbac.authorization.k8s.io, kind: User, name: {{ControlPlane.KubeletUser}} }
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: daytwo-pod-routes}
        rules:
        - apiGroups: [""]
          resources: [nodes]
          verbs: [get, list, watch]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: daytwo-pod-routes}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: daytwo-pod-routes}
        subjects:
        - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "{{Kinds.HostGroup}}"}
        ---

        """;

    private static string CoreDns(ClusterSpec spec) =>
        $$"""
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: coredns, namespace: kube-system}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: "system:coredns"}
        rules:
        - apiGroups: [""]
          resources: [services, pods, namespaces]
          verbs: [list, watch]
        - apiGroups: [discovery.k8s.io]
          resources: [endpointslices]
          verbs: [list, watch]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: "system:coredns"}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:coredns"}
        subjects:
        - {kind: ServiceAccount, name: coredns, namespace: kube-system}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: coredns, namespace: kube-system}
        data:
          Corefile: |
            .:53 {
                errors
                health {
                    lameduck 5s
                }
                ready
                kubernetes cluster.local in-addr.arpa ip6.arpa {
                    pods insecure
                    fallthrough in-addr.arpa ip6.arpa
                }
                forward . /etc/resolv.conf
                cache 30
                loop
                reload
                loadbalance
            }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: coredns
          namespace: kube-system
          labels: {k8s-app: kube-dns}
        spec:
          replicas: 2
          selector:
            matchLabels: {k8s-app: kube-dns}
          template:
            metadata:
              labels: {k8s-app: kube-dns}
            spec:
              serviceAccountName: coredns
              priorityClassName: system-cluster-critical
              dnsPolicy: Default
              topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: ScheduleAnyway
                labelSelector:
                  matchLabels: {k8s-app: kube-dns}
              containers:
              - name: coredns
                image: {{spec.Images.CoreDns}}
                args: [-conf, /etc/coredns/Corefile]
                ports:
                - {name: dns, containerPort: 53, protocol: UDP}
                - {name: dns-tcp, containerPort: 53, protocol: TCP}
                resources:
                  requests: {cpu: 50m, memory: 40Mi}
                  limits: {memory: 170Mi}
                readinessProbe:
                  periodSeconds: 2
                  httpGet: {path: /ready, port: 8181}
                livenessProbe:
                  initialDelaySeconds: 30
                  httpGet: {path: /health, port: 8080}
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities: {add: [NET_BIND_SERVICE], drop: [ALL]}
                volumeMounts:
                - {name: config, mountPath: /etc/coredns, readOnly: true}
              volumes:
              - name: config
                configMap: {name: coredns}
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: kube-dns
          namespace: kube-system
          labels: {k8s-app: kube-dns}
        spec:
          clusterIP: {{new ClusterAddresses(spec).Dns}}
          selector: {k8s-app: kube-dns}
          ports:
          - {name: dns, port: 53, protocol: UDP}
          - {name: dns-tcp, port: 53, protocol: TCP}

        """;
}
