using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Admission.Policies;
using Daytwo.Admission.Requests;
using Daytwo.Admission.Webhooks;
using Daytwo.Cel.Json;
using Daytwo.Cel.Values;

namespace Daytwo.Agent.Rehearsing;

/// <summary>The admission webhooks of the cluster. The sandbox cannot ask them, but it can tell which ones would be asked.</summary>
internal sealed class StoredWebhooks(IEnumerable<JsonNode?> configurations, IEnumerable<JsonNode?> namespaces) : IAdmissionCluster
{
    private readonly CompiledWebhook[] _webhooks =
    [
        .. from json in configurations
           let configuration = json.Deserialize(WebhookJson.Default.WebhookConfiguration)!
           from webhook in configuration.Webhooks
           select new CompiledWebhook(configuration.Metadata.Name, webhook),
    ];

    public static async Task<StoredWebhooks> Read(CopiedServer server, CancellationToken ct)
    {
        const string Group = "/apis/admissionregistration.k8s.io/v1/";
        var all = (await Items(Group + "validatingwebhookconfigurations")).Concat(await Items(Group + "mutatingwebhookconfigurations"));
        return new StoredWebhooks(all, await Items("/api/v1/namespaces"));

        async Task<JsonArray> Items(string path) => (await server.Get(path, ct))["items"]?.AsArray() ?? [];
    }

    /// <summary>Also those whose conditions cannot be judged here.</summary>
    public IEnumerable<CompiledWebhook> AskedAbout(FirstWrite write) =>
        _webhooks.Where(webhook => webhook.Match(write.Request, this) is { Called: true } or { Error: not null });

    public bool TryGetNamespace(string name, out CelValue value)
    {
        var found = namespaces.FirstOrDefault(one => $"{one!["metadata"]!["name"]}" == name);
        value = JsonInput.Read(found?.AsObject());
        return found is not null;
    }

    public bool TryGetScope(ParamKind kind, out bool namespaced) => throw NoParameters();

    public bool TryGetParam(ParamKind kind, string ns, string name, out CelValue value) => throw NoParameters();

    public IEnumerable<CelValue> ListParams(ParamKind kind, string ns) => throw NoParameters();

    private static NotSupportedException NoParameters() => new("webhooks have no parameters");
}
