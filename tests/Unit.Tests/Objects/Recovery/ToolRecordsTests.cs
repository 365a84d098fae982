using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class ToolRecordsTests
{
    private const string OfArgo =
        " | metadata: {labels: {app.kubernetes.io/instance: a}, managedFields: [{manager: kubectl}, {manager: argocd-controller}]}";

    [Theory]
    [InlineData("Secret renamed | type: helm.sh/release.v1", "Helm")]
    [InlineData("helm.cattle.io/v1/HelmChart a", "Helm")]
    [InlineData("argoproj.io/v1/ApplicationSet a", "Argo CD")]
    [InlineData("helm.toolkit.fluxcd.io/v2/HelmRelease a", "Flux")]
    [InlineData("fluxcd.controlplane.io/v1/FluxInstance a", "Flux")]
    [InlineData("fluxcd.controlplane.io/v1/ResourceSet a", "Flux")]
    [InlineData("argoproj.io/v1/Rollout a", null)]
    public void Copy_has_no_record_of_a_tool_that_deletes(string saved, string? tool) =>
        AssertNote(tool, ToolRecords.LeftOut(Key(saved), Saved(saved)) is { } reason ? [reason] : []);

    [Fact]
    public void Record_is_left_out_for_its_tool_and_not_for_a_reason_that_starting_the_copy_would_lift()
    {
        var step = Step(Copy("argoproj.io/v1/Application a | metadata: {finalizers: [resources-finalizer.argocd.argoproj.io]}"));

        AssertNote("Argo CD", step.Notes);
        Assert.Empty(step.Announced);
    }

    [Theory]
    [InlineData("annotations", "meta.helm.sh/release-name meta.helm.sh/release-namespace")]
    [InlineData("annotations", "argocd.argoproj.io/tracking-id argocd.argoproj.io/installation-id")]
    [InlineData("labels", "argocd.argoproj.io/instance")]
    [InlineData("labels", "kustomize.toolkit.fluxcd.io/name kustomize.toolkit.fluxcd.io/namespace")]
    [InlineData("labels", "helm.toolkit.fluxcd.io/name helm.toolkit.fluxcd.io/namespace")]
    [InlineData("labels", "applyset.kubernetes.io/part-of applyset.kubernetes.io/id")]
    [InlineData("annotations", "applyset.kubernetes.io/tooling applyset.kubernetes.io/additional-namespaces")]
    [InlineData("annotations", "applyset.kubernetes.io/contains-group-kinds applyset.kubernetes.io/contains-group-resources")]
    public void Copy_has_no_mark_of_such_a_tool(string part, string names) => Assert.All(names.Split(' '), name =>
    {
        var step = Step(Copy($"Secret a | metadata: {{{part}: {{{name}: a, team: b}}, managedFields: [{{manager: argocd}}]}}"));

        AssertJson("{team: b}", At(step.Body, "metadata." + part));
        AssertAnnounced(step);
    });

    [Theory]
    [InlineData("Secret a" + OfArgo, "")]
    [InlineData("Secret a of Coupon b" + OfArgo, "a")]
    [InlineData("Pod a" + OfArgo, "a")]
    public void Label_of_the_instance_goes_only_where_argo_would_prune_by_it(string saved, string label)
    {
        var draft = Draft(saved);

        ToolRecords.Remove(draft);

        Assert.Equal(label, draft.Body.Label("app.kubernetes.io/instance"));
    }
}
