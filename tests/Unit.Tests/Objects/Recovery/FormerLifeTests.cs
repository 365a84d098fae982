using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class FormerLifeTests
{
    private const string Term = "{matchLabelKeys: [a], mismatchLabelKeys: [b], labelSelector: {matchExpressions: [";
    private const string Merged = Term + "{key: a}, {key: b}, {key: own}]}}", Unmerged = Term + "{key: own}]}}";
    private const string JobLabels = "labels: {controller-uid: a, batch.kubernetes.io/controller-uid: a}";

    [Theory]
    [InlineData("resourceVersion: '5', creationTimestamp: then, generation: 2, selfLink: /a, managedFields: []", "")]
    [InlineData("deletionTimestamp: then, deletionGracePeriodSeconds: 30", "")]
    [InlineData("finalizers: [foregroundDeletion, orphan]", "")]
    [InlineData("finalizers: [orphan, example.com/keep]", ", finalizers: [example.com/keep]")]
    public void Metadata_loses_its_identity_and_its_deletion(string fields, string left) =>
        AssertJson($"{{name: a, namespace: shop{left}}}", Ended($"Secret a | metadata: {{{fields}}}").Metadata);

    [Theory]
    [InlineData("Namespace a | metadata: {annotations: {daytwo.dev/recovering: x, a: b}}", "metadata.annotations", "{a: b}")]
    [InlineData("PersistentVolume a | spec: {claimRef: {name: c, uid: u, resourceVersion: '5'}}", "spec.claimRef", "{name: c}")]
    [InlineData("Pod a | spec: {priority: 1, preemptionPolicy: Never, overhead: {}, hostname: a}", "spec", "{hostname: a}")]
    [InlineData("Secret a | type: Opaque, data: {token: YQ==}", "data", "{token: YQ==}")]
    [InlineData("Secret a | type: kubernetes.io/service-account-token, data: {ca.crt: a, namespace: b, own: c}", "data", "{own: c}")]
    public void Kinds_lose_what_kubernetes_wrote_for_their_former_life(string saved, string path, string expected) =>
        AssertJson(expected, At(Ended(saved).Body, path));

    [Theory]
    [InlineData("[]", false)]
    [InlineData("[{fieldsV1: {'f:spec': {'f:containers': {}}}}]", false)]
    [InlineData("[{fieldsV1: {'f:status': {}}}, {fieldsV1: {'f:spec': {'f:nodeName': {}}}}]", true)]
    public void Pod_stays_on_its_node_only_if_somebody_chose_that(string managers, bool stays)
    {
        const string OfNode = "metadata.labels[topology.kubernetes.io/region] metadata.labels[topology.kubernetes.io/zone] spec.nodeName";

        var draft = Ended($"Pod a | spec: {{nodeName: w1}}, metadata: {{managedFields: {managers}}}");

        Assert.Equal(stays ? ("w1", "") : ("", OfNode), (draft.Spec.Text("nodeName"), Fields(draft.Announced)));
    }

    [Theory]
    [InlineData("Pod a | spec: {nodeName: w1, ephemeralContainers: [{name: debug}]}", "spec")]
    [InlineData("Secret a | type: kubernetes.io/service-account-token, data: {token: a, ca.crt: b, namespace: c}", "data")]
    [InlineData(
        "Secret a | type: kubernetes.io/service-account-token, metadata: {annotations: {kubernetes.io/service-account.uid: u}}",
        "metadata.annotations")]
    public void What_does_not_come_back_is_announced(string saved, string emptied)
    {
        var step = Step(Request(saved));

        AssertJson("{}", At(step.Body, emptied));
        AssertAnnounced(step);
    }

    [Theory]
    [InlineData("{affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [TERM]}}}")]
    [InlineData("{affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: TERM}]}}}")]
    [InlineData("{topologySpreadConstraints: [TERM]}")]
    public void Pod_loses_the_keys_that_the_api_had_merged_into_its_selectors(string spec) => AssertJson(
        spec.Replace("TERM", Unmerged, StringComparison.Ordinal),
        Ended("Pod a | spec: " + spec.Replace("TERM", Merged, StringComparison.Ordinal)).Spec);

    [Theory]
    [InlineData("Job a | metadata: {" + JobLabels + "}", "controller-uid batch.kubernetes.io/controller-uid")]
    [InlineData("Job a | metadata: {labels: {controller-uid: a}}", "controller-uid")]
    [InlineData("Job b | metadata: {" + JobLabels + "}", "")]
    [InlineData("Job a | spec: {manualSelector: true}, metadata: {" + JobLabels + "}", "")]
    [InlineData("Pod a | metadata: {" + JobLabels + "}", "")]
    public void Only_labels_that_the_api_gave_a_job_follow_its_uid(string saved, string labels) =>
        Assert.Equal(labels, string.Join(' ', FormerLife.UidLabels(Saved(saved))));

    private static ObjectDraft Ended(string saved)
    {
        var draft = Draft(saved);
        FormerLife.End(draft);
        return draft;
    }
}
