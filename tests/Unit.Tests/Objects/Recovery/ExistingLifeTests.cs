using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class ExistingLifeTests
{
    [Theory]
    [InlineData("Service", "clusterIP clusterIPs ipFamilies ipFamilyPolicy healthCheckNodePort", true)]
    [InlineData("PersistentVolumeClaim", "volumeName storageClassName accessModes volumeMode", true)]
    [InlineData("Pod", "nodeName ephemeralContainers affinity topologySpreadConstraints priority overhead priorityClassName", true)]
    [InlineData("Job", "completionMode", true)]
    [InlineData("Job", "selector template", false)]
    public void Replacement_keeps_what_the_api_never_changes(string kind, string fields, bool isAnnounced) =>
        Assert.All(fields.Split(' '), field =>
        {
            var draft = Draft($"{kind} a | spec: {{{field}: old, other: old}}");

            ExistingLife.Continue(draft, Live($"{kind} a | spec: {{{field}: now, other: now}}"));

            AssertJson($"{{{field}: now, other: old}}", draft.Spec);
            Assert.Equal(isAnnounced ? "spec." + field : "", Fields(draft.Announced));
        });

    [Theory]
    [InlineData("Service", "{clusterIP: old}", "{clusterIP: old}")]
    [InlineData("Service", "{clusterIP: old}", "{}")]
    [InlineData("Deployment", "{template: old}", "{template: now}")]
    public void Field_that_is_the_same_unset_or_changeable_is_sent_as_it_was_saved(string kind, string saved, string exists)
    {
        var draft = Draft($"{kind} a | spec: {saved}");

        ExistingLife.Continue(draft, Live($"{kind} a | spec: {exists}"));

        AssertJson(saved, draft.Spec);
        Assert.Empty(draft.Notes);
    }

    [Fact]
    public void Service_that_is_overwritten_keeps_its_address()
    {
        var request = Request("Service a | spec: {clusterIP: 10.0.0.1, type: ClusterIP}") with { Overwrite = true };

        var step = Step(request, "Service a | spec: {clusterIP: 10.0.0.2, type: NodePort}");

        AssertJson("{clusterIP: 10.0.0.2, type: ClusterIP}", step.Body!["spec"]);
    }
}
