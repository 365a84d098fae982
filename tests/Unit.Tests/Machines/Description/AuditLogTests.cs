using System.Text.Json.Nodes;
using Daytwo.Agent.Procedures.Description;
using Daytwo.AgentApi.Description;

namespace Daytwo.Unit.Tests.Machines.Description;

public sealed class AuditLogTests : IDisposable
{
    private const string Log = "/var/log/kubernetes/audit.log";

    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly TestMachine _machine = new();

    [Fact]
    public async Task Programs_are_found_once_with_the_certificates_that_they_used_lately()
    {
        _machine.Write(Log, string.Concat(
            Event("system:kube-scheduler", "aaaa", Now.AddMinutes(-20)),
            Event("system:kube-scheduler", "bbbb", Now.AddMinutes(-10)),
            Event("system:node:w0", "cccc", Now.AddMinutes(-2)),
            Event("system:kube-scheduler", "bbbb", Now.AddMinutes(-1)),
            "{\"half a li"));

        var clients = (await Read()).Clients;

        Assert.Equal(
            [new FoundClient("system:kube-scheduler", "bbbb000000000000"), new FoundClient("system:node:w0", "cccc000000000000")], clients);
    }

    [Fact]
    public async Task People_and_whoever_has_no_certificate_are_left_out()
    {
        var token = JsonNode.Parse(Event("system:serviceaccount:a:b", "aaaa", Now))!;
        token["user"]!["extra"]!["authentication.kubernetes.io/credential-id"] = new JsonArray("JTI=1");
        _machine.Write(Log, string.Concat(
            Event("alice", "aaaa", Now),
            token.ToJsonString() + "\n",
            Event("bob", "bbbb", Now, "/api?x=\"user\":{\"username\":\"system:kube-scheduler\""),
            "not JSON, but X509SHA256=\n\n"));

        Assert.Empty((await Read()).Clients);
    }

    [Fact]
    public async Task Log_that_does_not_exist_yet_names_nobody() =>
        Assert.Empty((await Read()).Clients);

    [Fact]
    public async Task Whoever_uses_an_api_that_a_later_release_removes_is_named()
    {
        var used = JsonNode.Parse(Event("alice", "aaaa", Now.AddDays(-3)))!;
        used["objectRef"] = new JsonObject { ["resource"] = "ipaddresses", ["apiGroup"] = "networking.k8s.io", ["apiVersion"] = "v1beta1" };
        used["annotations"] = new JsonObject { ["k8s.io/deprecated"] = "true", ["k8s.io/removed-release"] = "1.37" };
        _machine.Write(Log, $"{{broken \"k8s.io/removed-release\":\n{used.ToJsonString()}\n{used.ToJsonString()}\n");

        var (api, callers) = Assert.Single((await Read()).Callers);

        Assert.Equal("networking.k8s.io/v1beta1/ipaddresses", api);
        Assert.Equal(["alice"], callers);
    }

    public void Dispose() => _machine.Dispose();

    private Task<AuditLog> Read() => AuditLog.Read(_machine.Files.Locate(Log), Now, CancellationToken.None);

    private static string Event(string user, string credential, DateTimeOffset at, string uri = "/api/v1/nodes?watch=true") => new JsonObject
    {
        ["kind"] = "Event",
        ["stage"] = "ResponseStarted",
        ["requestURI"] = uri,
        ["user"] = new JsonObject
        {
            ["username"] = user,
            ["groups"] = new JsonArray("system:authenticated"),
            ["extra"] = new JsonObject { ["authentication.kubernetes.io/credential-id"] = new JsonArray("X509SHA256=" + credential.PadRight(64, '0')) },
        },
        ["userAgent"] = "test",
        ["stageTimestamp"] = at.ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'", System.Globalization.CultureInfo.InvariantCulture),
    }.ToJsonString() + "\n";
}
