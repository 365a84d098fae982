using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Transport;
using Daytwo.Waiting;

namespace Daytwo.Agent.Rehearsing;

/// <summary>An apiserver in the sandbox.</summary>
internal sealed class CopiedServer : IDisposable
{
    private readonly Inside _inside;
    private readonly ServerStart _start;
    private readonly (string Name, string Value)[] _variables;
    private readonly HttpApiTransport _transport;
    private readonly Poll _retries;
    private SandboxProgram? _program;

    public CopiedServer(Inside inside, ServerStart start, (string Name, string Value)[] variables)
    {
        (_inside, _start, _variables) = (inside, start, variables);
        File.WriteAllText(ServerFlags.AuditPolicy, FirstWrite.AuditPolicy);
        File.WriteAllText(ServerFlags.AuditLog, "");
        var token = RandomNumberGenerator.GetHexString(32);
        // This group needs no authorization webhook.
        File.WriteAllText(ServerFlags.Tokens, $"{token},daytwo:rehearsal,,system:masters\n");
        var connection = new ClusterConnection
        {
            Servers = [new Uri("https://127.0.0.1:" + ServerFlags.Port)],
            // Nobody else can listen in that network.
            InsecureSkipTlsVerify = true,
            Credentials = new StaticToken(token),
        };
        _transport = new HttpApiTransport(connection, inside.Time);
        _retries = new Poll(inside.Time, TimeSpan.FromSeconds(1)) { MostTries = 10 };
    }

    /// <summary>Restarts it if it runs.</summary>
    public async Task Start(CancellationToken ct)
    {
        await Stop(ct);
        _program = _inside.Start(_start.Program, _start.Arguments, "/", _variables);
    }

    public Task Stop(CancellationToken ct) => _program?.Stop(ct) ?? Task.CompletedTask;

    /// <inheritdoc cref="ProgramEnd.Of"/>
    public Task<string?> End(CancellationToken ct) => ProgramEnd.Of(_program!, ct);

    /// <returns>The names of its checks that fail; null when it does not answer.</returns>
    public async Task<string[]?> FailedChecks(CancellationToken ct)
    {
        try
        {
            await using var answer = await _transport.Send(new ApiRequest(HttpMethod.Get, "/readyz") { Accept = "*/*" }, ct);
            using var body = new StreamReader(answer.Body);
            var lines = (await body.ReadToEndAsync(ct)).Split('\n');
            string[] failed = [.. lines.Where(line => line.StartsWith("[-]", StringComparison.Ordinal)).Select(line => line.Split(' ')[0][3..])];
            return answer.StatusCode == 200 || failed.Length > 0 ? failed : null;
        }
        catch (ApiUnreachableException)
        {
            return null;
        }
    }

    /// <summary>What it serves itself. Aggregated APIs are out of its reach.</summary>
    public async Task<IReadOnlyList<DiscoveredResource>> Discover(CancellationToken ct) =>
        (await new DiscoveryClient(_transport).Discover(ct)).Required().Resources;

    /// <summary>An object or a list that must be there.</summary>
    public async Task<JsonNode> Get(string path, CancellationToken ct)
    {
        var (code, body) = await Send(new ApiRequest(HttpMethod.Get, path), ct);
        return code == 200 && body is not null ? body : throw new HostException($"the copy answers {path} with {code}");
    }

    /// <exception cref="HostException">It stays too busy, which says nothing about the object.</exception>
    public async Task<(int Code, JsonNode? Body)> Send(ApiRequest request, CancellationToken ct)
    {
        var last = await _retries.Until(Try, answer => !IsBusy(answer.Code), ct);
        return IsBusy(last.Code) ? throw new HostException($"the copy keeps answering {request.Path} with {last.Code}") : last;

        static bool IsBusy(int code) => code is 429 or > 500;

        async Task<(int Code, JsonNode? Body)> Try()
        {
            await using var answer = await _transport.Send(request, ct);
            var isJson = answer.ContentType?.StartsWith("application/json", StringComparison.Ordinal) == true;
            // Schemas are deeper than the default allows.
            return (answer.StatusCode, isJson ? await JsonNode.ParseAsync(answer.Body, null, new() { MaxDepth = 1000 }, ct) : null);
        }
    }

    public void Dispose() => _transport.Dispose();
}
