using System.IO.Pipelines;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Blockers;
using Daytwo.Streams;

namespace Daytwo.Agent.Procedures.Protocol;

/// <summary>A connection to a machine's <see cref="HostAgent"/>. One order at a time.</summary>
/// <param name="host">The machine's name, for messages.</param>
/// <param name="explain">Why the connection ended, as far as is known.</param>
/// <param name="end">Ends what carries the connection.</param>
public sealed class HostSession(string host, Stream orders, TextReader replies, Func<Task<string>> explain, Func<ValueTask> end)
    : IAsyncDisposable
{
    private const int MaxReplyBytes = 16 << 20;

    /// <summary>A failed order may close the connection before its owner does.</summary>
    private readonly Lazy<Task> _closing = new(() => end().AsTask());

    public string Host { get; } = host;

    /// <summary>
    /// When the cluster was last restored from a backup, as the machine knew it at the greeting. After another restore it refuses to change
    /// anything for this connection.
    /// </summary>
    public long Epoch { get; private set; }

    /// <summary>The machine that this process runs on, in the same way as any other.</summary>
    public static async Task<HostSession> Here(string name, Machine machine, CancellationToken ct)
    {
        var (orders, replies) = (new Pipe(), new Pipe());
        var agent = new HostAgent(machine);
        var serving = Serve();
        var session = new HostSession(
            name, orders.Writer.AsStream(), Lines(replies.Reader.AsStream()), () => Task.FromResult("the agent exited"), End);
        await session.Greet(ct);
        return session;

        async Task Serve()
        {
            await using var output = replies.Writer.AsStream();
            await agent.Serve(orders.Reader.AsStream(), output, ct);
        }

        async ValueTask End()
        {
            await orders.Writer.CompleteAsync();
            await replies.Reader.CompleteAsync();
            await serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            agent.Dispose();
        }
    }

    /// <summary>Returns once the machine takes orders.</summary>
    /// <exception cref="HostException">It does not.</exception>
    public async Task Greet(CancellationToken ct) => Epoch = (await Next(ct)).Epoch;

    /// <param name="progress">Gets what the machine does meanwhile.</param>
    /// <param name="attachment">Sent after the order. If it fails, or does not have its length, the connection is closed.</param>
    /// <exception cref="HostException">The machine refuses or fails, or the connection ended.</exception>
    public async Task<TAnswer> Ask<TOrder, TAnswer>(
        Verb<TOrder, TAnswer> verb, TOrder order, CancellationToken ct, Action<string>? progress = null, Stream? attachment = null)
    {
        var attached = attachment is null ? null : new Attachment(Host, attachment);
        await Send(verb.Name, JsonSerializer.SerializeToElement(order, verb.Order), attached, ct);
        while (true)
        {
            var reply = await Next(ct);
            if (reply.Error is { } error)
            {
                throw new HostException(Blocker.On(Host, error) with { Reason = reply.Reason }) { Busy = reply.Busy };
            }

            if (reply.Answer is { } answer)
            {
                return answer.Deserialize(verb.Answer)!;
            }

            progress?.Invoke(reply.Progress ?? "");
        }
    }

    /// <summary>Lets the machine do nothing any more that was decided before a restore, except for this connection.</summary>
    /// <exception cref="HostException">The machine refuses, or the connection ended.</exception>
    public async Task EnterEpoch(long epoch, CancellationToken ct) => Epoch = await Ask(Verbs.EnterEpoch, epoch, ct);

    public ValueTask DisposeAsync() => new(_closing.Value);

    /// <summary>Reads what a machine sends, within the limit for one reply.</summary>
    internal static LimitedLines Lines(Stream replies) => new(
        replies, new SizeLimit("a reply", MaxReplyBytes, "Daytwo's agent sends no such reply, so check what runs on that machine"));

    private async Task Send(string verb, JsonElement content, Attachment? attachment, CancellationToken ct)
    {
        if (_closing.IsValueCreated)
        {
            throw new HostException(Host, "the connection is closed");
        }

        try
        {
            var order = new Order(verb, content, attachment?.Length ?? 0, Epoch);
            byte[] line = [.. JsonSerializer.SerializeToUtf8Bytes(order, HostsJson.Default.Order), (byte)'\n'];
            await orders.WriteAsync(line, ct);
            if (attachment is not null)
            {
                await attachment.CopyTo(orders, ct);
            }

            await orders.FlushAsync(ct);
        }
        catch (IOException e)
        {
            throw SshErrors.ConnectionLost(Host, await explain(), e);
        }
        catch when (attachment is not null)
        {
            // The machine still waits for the rest, and would take the next order for it.
            await DisposeAsync();
            throw;
        }
    }

    private async Task<Reply> Next(CancellationToken ct)
    {
        try
        {
            var line = await replies.ReadLineAsync(ct) ?? throw SshErrors.ConnectionLost(Host, await explain());
            return JsonSerializer.Deserialize(line, HostsJson.Default.Reply) ?? throw new JsonException("it is null");
        }
        catch (Exception e) when (e is InputTooLargeException or JsonException)
        {
            // What follows would be taken for the answer to the next order.
            await DisposeAsync();
            throw new HostException(Host, $"{(e is JsonException ? "a reply cannot be read: " : "")}{e.Message}", e);
        }
    }
}
