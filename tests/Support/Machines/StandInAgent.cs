using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Tests.Support.Machines;

/// <summary>The far end of a connection: the real agent of a machine in a folder, with a test that sees each order first.</summary>
internal sealed class StandInAgent : TextReader
{
    private readonly MemoryStream _orders = new();
    private readonly HostSession _real;
    private readonly Func<string, JsonElement, Task<JsonNode?>> _intercept;

    private StandInAgent(HostSession real, Func<string, JsonElement, Task<JsonNode?>> intercept) => (_real, _intercept) = (real, intercept);

    /// <param name="intercept">Gets verb and content. Returns the answer, or null to let the real agent answer.</param>
    public static HostSession Before(HostSession real, Func<string, JsonElement, Task<JsonNode?>> intercept)
    {
        var agent = new StandInAgent(real, intercept);
        return new HostSession(real.Host, agent._orders, agent, () => Task.FromResult("the stand-in ended"), real.DisposeAsync);
    }

    public override async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
    {
        var sent = _orders.ToArray();
        _orders.SetLength(0);
        var end = Array.IndexOf(sent, (byte)'\n');
        using var order = JsonDocument.Parse(sent.AsMemory(0, end));
        using var attachment = new MemoryStream(sent[(end + 1)..]);
        var (verb, content) = (order.RootElement.GetProperty("verb").GetString()!, order.RootElement.GetProperty("content"));
        try
        {
            var answer = await _intercept(verb, content) ?? await Forward(verb, content, attachment, cancellationToken);
            return new JsonObject { ["answer"] = answer }.ToJsonString();
        }
        catch (HostException e)
        {
            var prefix = _real.Host + ": ";
            var message = e.Message.StartsWith(prefix, StringComparison.Ordinal) ? e.Message[prefix.Length..] : e.Message;
            return new JsonObject { ["error"] = message, ["busy"] = e.Busy }.ToJsonString();
        }
    }

    protected override void Dispose(bool disposing)
    {
        _orders.Dispose();
        base.Dispose(disposing);
    }

    private async Task<JsonNode?> Forward(string verb, JsonElement content, MemoryStream attachment, CancellationToken ct)
    {
        var any = new Verb<JsonElement, JsonElement>(verb, StandInJson.Default.JsonElement, StandInJson.Default.JsonElement);
        return JsonNode.Parse((await _real.Ask(any, content, ct, attachment: attachment.Length > 0 ? attachment : null)).GetRawText());
    }
}

[JsonSerializable(typeof(JsonElement))]
internal sealed partial class StandInJson : JsonSerializerContext;
