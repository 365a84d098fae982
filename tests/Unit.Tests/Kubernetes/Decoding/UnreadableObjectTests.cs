using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Unit.Tests.Kubernetes.Support;

namespace Daytwo.Unit.Tests.Kubernetes.Decoding;

public sealed class UnreadableObjectTests
{
    [Fact]
    public async Task List_with_an_unreadable_item_gives_the_others()
    {
        var transport = new ScriptedTransport().Answers(200, $$"""{"items": [{{Item("a")}}, {{Item("b", phase: "7")}}, {{Item("c")}}]}""");

        var page = (await new KubernetesClient(transport).List(Pod.Resource, new ListRequest(), default)).Required();

        Assert.Equal(["a", "c"], page.Readable.Select(pod => pod.Metadata.Name));
    }

    [Theory]
    [InlineData("\"w1\"", "7", "w1", null, "status.phase")]
    [InlineData("7", "\"Running\"", null, "Running", "spec.nodeName")]
    [InlineData("7", "7", null, null, "spec.nodeName")]
    public async Task Unreadable_object_is_named_and_keeps_the_parts_that_can_be_read(
        string node, string phase, string? keptNode, string? keptPhase, string field)
    {
        var broken = Item("b", node, phase);
        var transport = new ScriptedTransport { NextSize = () => 7 }
            .Answers(200, $$"""{"items": [{{broken}}]}""")
            .Answers(200, $$"""{"type": "MODIFIED", "object": {{broken}} }{{"\n"}}{"object": {{broken}}, "type": "DELETED"}{{"\n"}}""");
        var client = new KubernetesClient(transport);

        var page = (await client.List(Pod.Resource, new ListRequest(), default)).Required();
        var events = await client.Watch(Pod.Resource, new WatchRequest(), default).ToListAsync();

        var fault = $"the Pod b cannot be read, because of the value of {field}";
        Assert.Equal(fault, Assert.Throws<ApiProtocolException>(page.RequireAll).Message);
        Assert.Equal(["5", "5"], events.Select(happened => happened.ResourceVersion));
        Assert.All(
            [Assert.Single(page.All), .. events.Select(happened => happened.Object!)],
            pod => Assert.Equal((fault, keptNode, keptPhase), (pod.Metadata.Unreadable, pod.Spec?.NodeName, pod.Status?.Phase)));
    }

    [Theory]
    [InlineData("""{"status": {"phase": 7}}""", "cannot be read, because of the value of status.phase. Correct that value")]
    [InlineData("""{"status": {"phase": "Run""", "cannot be read: ")]
    public async Task Single_object_names_the_field_unless_the_text_is_cut_off(string answer, string message)
    {
        var client = new KubernetesClient(new ScriptedTransport().Answers(200, answer));

        var refused = await Assert.ThrowsAsync<ApiProtocolException>(async () => await client.Get(Pod.Resource, "ns", "b", default));

        Assert.Contains($"/pods/b {message}", refused.Message, StringComparison.Ordinal);
    }

    private static string Item(string name, string node = "\"w1\"", string phase = "\"Running\"") =>
        $$"""{"metadata": {"name": "{{name}}", "resourceVersion": "5"}, "spec": {"nodeName": {{node}} }, "status": {"phase": {{phase}} } }""";
}
