using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Writing;

/// <summary>The steps of a recovery against the embedded API. Objects are YAML, and live in the namespace <c>default</c>.</summary>
internal sealed class EmbeddedRecovery : IApiTransport, IDisposable
{
    private static readonly OfflineApi BuiltIn = new([]);

    private readonly EmbeddedApi _api = new(new EmbeddedApiOptions { ServiceAccounts = false });

    /// <summary>The API carries out these requests, and its answer does not arrive.</summary>
    public Func<ApiRequest, bool> LosesAnswer { get; set; } = _ => false;

    public Func<ApiRequest, bool> Forbids { get; set; } = _ => false;

    private KubernetesClient Client => new(this);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async Task<RecoveryPlan> Plan(string[] saved, bool overwrite = false)
    {
        var objects = saved.Select(Parse).Select(one => new SavedObject(one.Key, 7, one.Json, null) { IsNew = false });
        var request = new RecoveryRequest([.. objects]) { Overwrite = overwrite };
        return RecoveryPlanner.Plan(request, await new LiveStateReader(Client).Read(request, Ct));
    }

    public Task<IReadOnlyList<RecoveryResult>> Run(RecoveryPlan plan) => new Recoverer(Client, new HurriedClock()).Run(plan, _ => { }, Ct);

    public Task<IReadOnlyList<CheckedObject>> Check(RecoveryPlan plan, IReadOnlyList<RecoveryResult> results) =>
        new RecoveryCheck(Client, new HurriedClock()).Run(plan, results, Ct);

    public async Task<JsonObject> Apply(string yaml)
    {
        var (resource, key, json) = Parse(yaml);
        var request = new ApplyRequest("somebody");
        var answer = await Client.Apply(resource, key.Namespace, key.Name, json, KubernetesJson.Default.JsonObject, request, Ct);
        return answer.Required().Json;
    }

    /// <summary>The object of this kind and name, as it is now.</summary>
    public async Task<JsonObject> Read(string yaml)
    {
        var (resource, key, _) = Parse(yaml);
        return (await Client.Get(resource, key.Namespace, key.Name, Ct)).Required().Json;
    }

    public async ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        if (Forbids(request))
        {
            var status = """{"kind": "Status", "code": 403, "reason": "Forbidden", "message": "forbidden"}"""u8.ToArray();
            return new ApiResponse(403, new MemoryStream(status)) { ContentType = "application/json" };
        }

        var response = await new EmbeddedApiTransport(_api).Send(request, ct);
        if (!LosesAnswer(request))
        {
            return response;
        }

        await response.DisposeAsync();
        throw new ApiUnreachableException("the connection was reset");
    }

    public void Dispose() => _api.Dispose();

    private static (Resource<DynamicObject> Resource, ObjectKey Key, JsonObject Json) Parse(string yaml)
    {
        var json = (JsonObject)YamlReader.ReadAll(yaml, "test").Single();
        var type = BuiltIn.Resource(json.Text("apiVersion"), json.Text("kind"))!;
        var key = ObjectKey.Of(type, type.Namespaced ? "default" : null, json.Map("metadata").Text("name"));
        return (DynamicObject.Resource(type), key, json);
    }
}
