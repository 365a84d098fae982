using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Fencing;

namespace Daytwo.Unit.Tests.Operator.Fencing;

public sealed class AttachedVolumesTests
{
    [Theory, InlineData("null"), InlineData("\"\"")]
    public async Task Attachments_of_the_node_are_found_on_every_page(string end)
    {
        var pages = new Queue<string>([Page("\"second\"", ("a", "w0"), ("b", "w1")), Page(end, ("c", "w1"), ("d", "w0"))]);
        var api = new CannedApi(_ => (200, pages.Dequeue()));

        Assert.Equal(["a", "d"], await On(api));

        Assert.All(api.Requests, request => Assert.Matches(@"^/apis/storage.k8s.io/v1/volumeattachments\?.*limit=\d+", request.Path));
        Assert.Contains("continue=second", api.Requests.Last().Path, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Api_without_the_kind_has_no_attachments() => Assert.Empty(await On(new(_ => CannedApi.Refusal(404, "NotFound"))));

    [Fact]
    public Task Refused_list_is_not_taken_for_an_empty_one() =>
        Assert.ThrowsAsync<ApiErrorException>(() => On(new(_ => CannedApi.Refusal(403, "Forbidden"))));

    private static Task<IReadOnlyList<string>> On(CannedApi api) =>
        AttachedVolumes.On(new KubernetesClient(api), "w0", TestContext.Current.CancellationToken);

    private static string Page(string next, params (string Name, string Node)[] attachments)
    {
        var items = attachments.Select(one => $$"""{"metadata": {"name": "{{one.Name}}"}, "spec": {"nodeName": "{{one.Node}}"} }""");
        return $$"""{"metadata": {"continue": {{next}} }, "items": [{{string.Join(',', items)}}]}""";
    }
}
