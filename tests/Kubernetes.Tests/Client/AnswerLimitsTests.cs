using System.Text;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Tests.Support;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Kubernetes.Tests.Client;

/// <summary>Each object of an answer is limited, and not their number.</summary>
public sealed class AnswerLimitsTests
{
    private const int Limit = 32 << 20;
    private const string Padded = """{"metadata":{"name":"a"},"padding":""";

    [Theory]
    [InlineData($$"""{"items":[{{Padded}}[""", "0,")]
    [InlineData($$"""{"items":[{{Padded}}""" + "\"", "x")]
    [InlineData("""{"items":[]}""", "x")]
    public async Task Item_of_a_list_that_never_ends_is_refused(string start, string repeated)
    {
        var answer = Answer(start, repeated, 2 * Limit);

        var refusal = await Assert.ThrowsAsync<ApiProtocolException>(
            async () => await Client(answer).List(Pod.Resource, new ListRequest(), default));

        Assert.StartsWith("an item in the list of pods is larger than the limit of 32 MiB: ", refusal.Message, StringComparison.Ordinal);
        Assert.InRange(answer.BytesRead, Limit, Limit + (4 << 20));
    }

    [Fact]
    public async Task Event_of_a_watch_that_never_ends_is_refused()
    {
        var answer = Answer($$"""{"type":"ADDED","object":{{Padded}}[""", "0,", 2 * Limit);

        var refusal = await Assert.ThrowsAsync<ApiProtocolException>(
            async () => await Client(answer).Watch(Pod.Resource, new WatchRequest(), default).ToListAsync());

        Assert.StartsWith("an event in the watch of pods is larger than the limit of 32 MiB: ", refusal.Message, StringComparison.Ordinal);
        Assert.InRange(answer.BytesRead, Limit, Limit + (4 << 20));
    }

    [Fact]
    public async Task Lists_and_watches_of_the_largest_real_objects_may_be_longer_than_the_limit()
    {
        var pod = $"{Padded}\"{new string('x', 3 << 20)}\"}}";
        var list = $$"""{"items":[{{string.Join(',', Enumerable.Repeat(pod, 12))}}]}""";
        var line = $$"""{"type":"ADDED","object":{{pod}}}""" + "\n";

        var listed = await Client(Answer(list, " ", list.Length)).List(Pod.Resource, new ListRequest(), default);
        var events = await Client(Answer("", line, 12 * line.Length)).Watch(Pod.Resource, new WatchRequest(), default).ToListAsync();

        Assert.Equal((12, 12), (listed.Required().Items.Count, events.Count));
    }

    private static EndlessStream Answer(string start, string repeated, long length) =>
        new(Encoding.ASCII.GetBytes(start), Encoding.ASCII.GetBytes(repeated), length);

    private static KubernetesClient Client(Stream answer) => new(new OneAnswer(answer));

    private sealed class OneAnswer(Stream body) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) => new(new ApiResponse(200, body));
    }
}
