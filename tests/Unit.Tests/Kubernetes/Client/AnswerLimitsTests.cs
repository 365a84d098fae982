using System.Text;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Streams;
using Daytwo.Unit.Tests.Kubernetes.Support;

namespace Daytwo.Unit.Tests.Kubernetes.Client;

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

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Lists_read_their_large_items_in_turn_and_give_up_when_one_is_refused(bool isEndless)
    {
        var start = $$"""{"items":[{{Padded}}""" + "\"";
        var whole = $"{start}{new string('x', 20 << 20)}\"}}]}}";
        var (first, second) = (Large(), Large());
        var resume = new TaskCompletionSource();
        var client = Client(new Paused(first, at: 12 << 20, resume.Task), second);

        Task<int>[] lists = [Count(), Count()];

        Assert.InRange(second.BytesRead, 4 << 20, 9 << 20);
        resume.SetResult();
        if (isEndless)
        {
            await Assert.ThrowsAsync<ApiProtocolException>(() => lists[0]);
            await Assert.ThrowsAsync<ApiProtocolException>(() => lists[1]);
            Assert.InRange(second.BytesRead, 4 << 20, 9 << 20);
        }
        else
        {
            Assert.Equal((1, 1), (await lists[0], await lists[1]));
        }

        EndlessStream Large() => isEndless ? Answer(start, "x", 2 * Limit) : Answer(whole, " ", whole.Length);

        async Task<int> Count() => (await client.List(Pod.Resource, new ListRequest(), default)).Required().Readable.Count;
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

        Assert.Equal((12, 12), (listed.Required().Readable.Count, events.Count));
    }

    private static EndlessStream Answer(string start, string repeated, long length) =>
        new(Encoding.ASCII.GetBytes(start), Encoding.ASCII.GetBytes(repeated), length);

    private static KubernetesClient Client(params Stream[] answers) => new(new Answers(new Queue<Stream>(answers)));

    private sealed class Answers(Queue<Stream> bodies) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) => new(new ApiResponse(200, bodies.Dequeue()));
    }

    private sealed class Paused(EndlessStream body, long at, Task resumed) : ForwardStream(FileAccess.Read)
    {
        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            await (body.BytesRead < at ? Task.CompletedTask : resumed);
            return body.Read(buffer.Span);
        }
    }
}
