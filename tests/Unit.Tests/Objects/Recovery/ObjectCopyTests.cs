using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class ObjectCopyTests
{
    private const string Selector = "{matchLabels: {daytwo.dev/volume-for: copy}}";

    [Theory]
    [InlineData("gateway.networking.k8s.io", "Gateway ListenerSet HTTPRoute GRPCRoute TLSRoute TCPRoute UDPRoute", true)]
    [InlineData("traefik.io", "IngressRoute IngressRouteTCP IngressRouteUDP", true)]
    [InlineData("traefik.containo.us", "IngressRoute", true)]
    [InlineData("networking.istio.io", "Gateway VirtualService", true)]
    [InlineData("projectcontour.io", "HTTPProxy", true)]
    [InlineData("route.openshift.io", "Route", true)]
    [InlineData("externaldns.k8s.io", "DNSEndpoint", true)]
    [InlineData("example.com", "Gateway Ingress Route", false)]
    public void Copy_has_no_routes(string group, string kinds, bool isLeftOut) =>
        Assert.All(kinds.Split(' '), kind => Assert.Equal(isLeftOut, ObjectCopy.LeftOut(Saved($"{group}/v1/{kind} a")) is not null));

    [Theory]
    [InlineData("Endpoints a | subsets: [{addresses: [{ip: 192.0.2.1}], notReadyAddresses: [{targetRef: {kind: Pod}}]}]", true)]
    [InlineData("Endpoints a | subsets: [{addresses: [{ip: 192.0.2.1}, {targetRef: {kind: Node}}]}]", false)]
    [InlineData("EndpointSlice a | endpoints: [{targetRef: {kind: Pod}}]", true)]
    [InlineData("EndpointSlice a", false)]
    [InlineData("PersistentVolume a", true)]
    public void Copy_has_nothing_that_leads_to_pods_or_data_of_the_original(string saved, bool isLeftOut) =>
        Assert.Equal(isLeftOut ? RecoveryAction.LeaveOut : RecoveryAction.Create, Step(Copy(saved)).Action);

    [Theory]
    [InlineData("{type: NodePort}", "{type: ClusterIP}")]
    [InlineData("{type: LoadBalancer, loadBalancerClass: a, allocateLoadBalancerNodePorts: true}", "{type: ClusterIP}")]
    [InlineData("{externalIPs: [192.0.2.1], loadBalancerSourceRanges: [192.0.2.0/24]}", "{}")]
    [InlineData("{ports: [{port: 80, nodePort: 30080}], healthCheckNodePort: 30081}", "{ports: [{port: 80}]}")]
    [InlineData("{ports: [{port: 80, nodePort: 30080}], externalTrafficPolicy: Local}", "{ports: [{port: 80}]}")]
    [InlineData("{clusterIP: 10.0.0.1, clusterIPs: [10.0.0.1]}", "{}")]
    public void Service_takes_no_address_or_port(string spec, string expected)
    {
        var step = Step(Copy("Service a | spec: " + spec));

        AssertJson(expected, step.Body!["spec"]);
        AssertAnnounced(step);
    }

    [Theory]
    [InlineData("external-dns.alpha.kubernetes.io/hostname")]
    [InlineData("service.beta.kubernetes.io/load-balancer-source-ranges")]
    [InlineData("tailscale.com/expose")]
    [InlineData("cloud.google.com/neg")]
    public void Service_takes_no_outside_name(string annotation)
    {
        var step = Step(Copy($"Service a | metadata: {{annotations: {{{annotation}: a, team: b}}}}"));

        AssertJson("{team: b}", At(step.Body, "metadata.annotations"));
        AssertAnnounced(step);
    }

    [Theory]
    [InlineData("{}", "fresh", false)]
    [InlineData("{}", "stocked", true)]
    [InlineData("{}", null, true)]
    [InlineData("{storageClassName: fresh}", "stocked", false)]
    [InlineData("{storageClassName: stocked}", "fresh", true)]
    [InlineData("{storageClassName: ''}", "fresh", true)]
    [InlineData("{storageClassName: fresh, selector: {matchLabels: {disk: db}}}", "fresh", true)]
    public void Claim_that_could_bind_a_free_volume_waits_for_a_labelled_one(string spec, string? defaultClass, bool waits)
    {
        var live = Cluster() with { DefaultClass = defaultClass, ClassesOfNewVolumes = new HashSet<string> { "fresh" } };
        var claim = Step(Copy("PersistentVolumeClaim a | spec: " + spec), live);
        var set = Step(Copy("StatefulSet a | spec: {replicas: 0, volumeClaimTemplates: [{spec: " + spec + "}]}"), live);
        var pod = Step(Started("Pod a | spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: " + spec + "}}}]}"), live);

        var expected = waits ? Selector : "null";
        AssertJson(expected, At(claim.Body, "spec.selector"));
        AssertJson(expected, At(At(set.Body, "spec.volumeClaimTemplates")![0], "spec.selector"));
        AssertJson(expected, At(At(pod.Body, "spec.volumes")![0], "ephemeral.volumeClaimTemplate.spec.selector"));
        Assert.All([claim, set, pod], AssertAnnounced);
    }

    [Fact]
    public void Neither_the_old_annotation_of_a_class_nor_a_template_that_names_a_volume_gets_somebodys_data()
    {
        const string Claim = "metadata: {annotations: {volume.beta.kubernetes.io/storage-class: stocked}}, spec: {volumeName: pv-1}";
        var live = Cluster() with { DefaultClass = "fresh", ClassesOfNewVolumes = new HashSet<string> { "fresh" } };
        var claim = Step(Copy("PersistentVolumeClaim a | " + Claim), live);
        var set = Step(Copy("StatefulSet a | spec: {replicas: 0, volumeClaimTemplates: [{" + Claim + "}]}"), live);
        var pod = Step(Started("Pod a | spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {" + Claim + "}}}]}"), live);

        var expected = $"{{selector: {Selector}}}";
        AssertJson(expected, At(claim.Body, "spec"));
        AssertJson(expected, At(At(set.Body, "spec.volumeClaimTemplates")![0], "spec"));
        AssertJson(expected, At(At(pod.Body, "spec.volumes")![0], "ephemeral.volumeClaimTemplate.spec"));
        Assert.All([claim, set, pod], AssertAnnounced);
    }

    [Fact]
    public void Claim_gets_neither_the_volume_nor_the_source_of_the_original()
    {
        var request = Copy("PersistentVolumeClaim a | spec: {volumeName: pv-1, dataSource: {name: seed}}");

        var plan = RecoveryPlanner.Plan(request, Cluster("PersistentVolume pv-1 | spec: {claimRef: {namespace: shop, name: a, uid: a}}"));

        Assert.Empty(plan.Releases);
        AssertJson($"{{selector: {Selector}}}", plan.Steps[0].Body!["spec"]);
        AssertAnnounced(plan.Steps[0]);
    }

    [Fact]
    public void Claim_without_a_volume_is_not_said_to_leave_one_behind() => Assert.Equal(
        Step(Request("PersistentVolumeClaim a | spec: {}")).Notes[0], Step(Copy("PersistentVolumeClaim a | spec: {}")).Notes[0]);

    [Theory]
    [InlineData("{kind: ServiceAccount, name: a, namespace: shop}", "{kind: ServiceAccount, name: a, namespace: copy}")]
    [InlineData("{kind: Group, name: 'system:serviceaccounts:shop'}", "{kind: Group, name: 'system:serviceaccounts:copy'}")]
    [InlineData("{kind: User, name: 'system:serviceaccount:shop:ci'}", "{kind: User, name: 'system:serviceaccount:copy:ci'}")]
    [InlineData("{kind: Group, name: 'system:serviceaccounts:shop2'}", null)]
    [InlineData("{kind: Group, name: 'system:serviceaccount:shop:ci'}", null)]
    [InlineData("{kind: User, name: 'system:serviceaccounts:shop'}", null)]
    [InlineData("{kind: User, name: 'system:serviceaccount:shop2:ci'}", null)]
    public void Binding_changes_only_for_accounts_of_the_original(string subject, string? changed)
    {
        var step = Step(Copy($"RoleBinding a | subjects: [{subject}]"));

        AssertJson($"[{changed ?? subject}]", step.Body!["subjects"]);
        Assert.Equal(changed is null ? "" : "subjects", Fields(step.Announced));
    }

    [Theory]
    [InlineData("{hostNetwork: true}", "{}")]
    [InlineData("{containers: [{ports: [{containerPort: 80, hostPort: 80}]}]}", "{containers: [{ports: [{containerPort: 80}]}]}")]
    [InlineData("{initContainers: [{ports: [{containerPort: 80, hostIP: '::1'}]}]}", "{initContainers: [{ports: [{containerPort: 80}]}]}")]
    [InlineData("{volumes: [{name: v, hostPath: {path: /data}}]}", "{volumes: [{name: v, emptyDir: {}}]}")]
    [InlineData("{volumes: [{name: v, csi: {driver: smb.csi.k8s.io}}]}", "{volumes: [{name: v, emptyDir: {}}]}")]
    [InlineData("{volumes: [{name: v, csi: {driver: csi.spiffe.io}}]}", null)]
    [InlineData("{volumes: [{name: v, secret: {}}, {name: w, persistentVolumeClaim: {}}, {name: x}]}", null)]
    public void Pods_take_no_ports_or_folders_that_the_original_has(string spec, string? changed)
    {
        var step = Step(Started($"Deployment a | spec: {{template: {{spec: {spec}}}}}"));

        AssertJson(changed ?? spec, At(step.Body, "spec.template.spec"));
        Assert.Equal(changed is null, step.Notes.Count == 0);
        AssertAnnounced(step);
    }

    [Theory]
    [InlineData("Job a | spec: {suspend: true}")]
    [InlineData("Service a | spec: {type: ClusterIP}, metadata: {annotations: {team: a}}")]
    public void What_takes_nothing_is_copied_without_a_note(string saved) => Assert.Empty(Step(Copy(saved)).Notes);

    [Theory]
    [InlineData("Namespace shop", "shop", "{daytwo.dev/copy-of: shop}")]
    [InlineData("Namespace shop", null, "null")]
    [InlineData("Secret a", "shop", "null")]
    public void Only_the_namespace_of_a_copy_names_its_original(string saved, string? original, string annotations) =>
        AssertJson(annotations, At(Step(Copy(saved) with { CopyOf = original }).Body, "metadata.annotations"));

    private static RecoveryRequest Started(string saved) => Copy(saved) with { Start = true };
}
