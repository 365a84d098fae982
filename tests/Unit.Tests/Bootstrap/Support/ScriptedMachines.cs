using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;
using Daytwo.Unit.Tests.Bootstrap.Rendering;

namespace Daytwo.Unit.Tests.Bootstrap.Support;

/// <summary>Machines of the cluster "prod" that answer at once, with what a test says, and keep the orders that they get.</summary>
internal sealed class ScriptedMachines
{
    public const string Silence = "ssh: connect to host 10.240.0.99 port 22: No route to host";

    private readonly Dictionary<string, Func<string, JsonElement, JsonNode?>> _answers = [];
    private int _connections;

    public ScriptedMachines(TimeProvider time)
    {
        On(Verbs.Facts, (name, _) => Facts(ClusterRenderingTests.Facts(name) with
        {
            Time = time.GetUtcNow(),
            Profile = Profiles.GetValueOrDefault(name, Profile(name)),
        }));
        On(Lock, (_, _) => []);
    }

    /// <summary>The order by which a command takes the lock of a machine.</summary>
    public static Verb<Daytwo.AgentApi.State.HostState, Daytwo.AgentApi.Keys.SigningRequest[]> Lock => Verbs.RequestCertificates;

    public Func<HostFacts, HostFacts> Facts { get; set; } = usual => usual;

    /// <summary>Those that are not the usual <see cref="Profile"/>.</summary>
    public Dictionary<string, HostProfile?> Profiles { get; } = [];

    /// <summary>What ssh says of the machines that it does not get into.</summary>
    public Dictionary<string, string> Unreachable { get; } = [];

    /// <summary>What a connection to a machine waits for.</summary>
    public Dictionary<string, Task> Slow { get; } = [];

    public ConcurrentQueue<(string Machine, string Verb, JsonElement Content, byte[] Attachment)> Heard { get; } = new();

    public int OpenConnections => _connections;

    public static HostProfile Profile(string name) => new("prod", name, name, []);

    /// <summary>A verb without an answer of its own gets an empty one.</summary>
    public void On<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb, Func<string, TOrder, TAnswer> answer) =>
        _answers[verb.Name] = (name, order) => JsonSerializer.SerializeToNode(answer(name, order.Deserialize(verb.Order)!), verb.Answer);

    /// <param name="times">How often; after that the machine answers as before.</param>
    public void Fail(string machine, string verb, bool busy = false, int times = int.MaxValue)
    {
        var before = _answers.GetValueOrDefault(verb, Empty);
        _answers[verb] = (name, order) =>
            name == machine && times-- > 0 ? throw new HostException($"{verb} failed") { Busy = busy } : before(name, order);
    }

    public (string Machine, TOrder Order)[] Orders<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb) =>
    [
        .. Heard.Where(one => one.Verb == verb.Name).Select(one => (one.Machine, one.Content.Deserialize(verb.Order)!))
            .OrderBy(one => one.Machine, StringComparer.Ordinal),
    ];

    /// <summary>Their names, with spaces between.</summary>
    public string Asked<TOrder, TAnswer>(Verb<TOrder, TAnswer> verb) => string.Join(' ', Orders(verb).Select(one => one.Machine));

    public async Task<HostSession> Open(MachineSpec machine, CancellationToken ct)
    {
        await Slow.GetValueOrDefault(machine.Name, Task.CompletedTask);
        if (Unreachable.TryGetValue(machine.Name, out var said))
        {
            throw SshErrors.ConnectionLost(machine.Name, said);
        }

        Interlocked.Increment(ref _connections);
        var agent = new Agent(this, machine.Name);
        return new HostSession(machine.Name, agent.Sent, agent, () => Task.FromResult("it ended"), () =>
        {
            Interlocked.Decrement(ref _connections);
            return ValueTask.CompletedTask;
        });
    }

    private static JsonNode? Empty(string machine, JsonElement order) => new JsonObject();

    private sealed class Agent(ScriptedMachines machines, string name) : TextReader
    {
        public MemoryStream Sent { get; } = new();

        public override ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
        {
            var sent = Sent.ToArray();
            Sent.SetLength(0);
            var end = Array.IndexOf(sent, (byte)'\n');
            var order = JsonElement.Parse(sent.AsSpan(0, end));
            var (verb, content) = (order.GetProperty("verb").GetString()!, order.GetProperty("content"));
            machines.Heard.Enqueue((name, verb, content, sent[(end + 1)..]));
            try
            {
                return new(new JsonObject { ["answer"] = machines._answers.GetValueOrDefault(verb, Empty)(name, content) }.ToJsonString());
            }
            catch (HostException e)
            {
                return new(new JsonObject { ["error"] = e.Message, ["busy"] = e.Busy }.ToJsonString());
            }
        }
    }
}
