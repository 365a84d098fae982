using Daytwo.ApiModel.Behaviours;
using Daytwo.ApiModel.Faults;
using Daytwo.Embedded.Admission;
using Daytwo.Embedded.Admission.Typing;
using Daytwo.Embedded.Admission.Webhooks;
using Daytwo.Embedded.Api;
using Daytwo.Embedded.Auditing;
using Daytwo.Embedded.CustomResources;
using Daytwo.Embedded.Deleting;
using Daytwo.Embedded.Discovery;
using Daytwo.Embedded.OpenApi;
using Daytwo.Embedded.Reading;
using Daytwo.Embedded.Routing;
using Daytwo.Embedded.Store;
using Daytwo.Embedded.Watching;
using Daytwo.Embedded.Writing;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Embedded;

/// <summary>
/// A Kubernetes API in memory. It answers as kube-apiserver v1.36 does, together with the controllers that collect
/// garbage, empty namespaces and check the types of admission policies. Requests are answered one at a time, each with all its
/// consequences; with a virtual clock and a seeded random source a run repeats exactly.
/// </summary>
public sealed class EmbeddedApi : IDisposable
{
    private const int MostAttempts = 1_000;

    private readonly Lock _gate = new();
    private readonly IWebhookCaller _webhooks;
    private readonly ClusterState _state;
    private readonly DiscoveryHandler _discovery;
    private readonly OpenApiHandler _openApi;
    private readonly ResourceHandler _resources;
    private readonly GarbageCollector _garbage;
    private readonly WatchHub _watches;
    private readonly AuditLog? _audit;

    public EmbeddedApi(EmbeddedApiOptions? options = null)
    {
        options ??= new EmbeddedApiOptions();
        _webhooks = options.Webhooks;
        _state = new ClusterState(options);
        var ownership = new RecordedOwnership(_state.Kinds);
        var admission = new AdmissionChain(_state, ownership);
        var writer = new ObjectWriter(_state, new KindBehaviours(), ownership, admission);
        var reader = new ObjectReader(_state);
        var deleter = new ObjectDeleter(_state);
        _watches = new WatchHub(_state, _gate);
        _audit = options.AuditLog is { } log ? new AuditLog(log, _state) : null;
        _garbage = new GarbageCollector(_state, deleter);
        _discovery = new DiscoveryHandler(_state.Kinds);
        _openApi = new OpenApiHandler(_state.Kinds);
        _resources = new ResourceHandler(_state, reader, new ObjectHandler(_state, reader, writer, deleter, ownership, admission),
            new ScaleHandler(reader, writer), new PodActions(_state, reader, deleter), _watches);
        Connect(new DefinitionLifecycle(_state, ownership), new PolicyStatus(_state, ownership), new ClusterSeed(_state, writer));
    }

    /// <summary>The revision of the latest write.</summary>
    public long Revision
    {
        get
        {
            lock (_gate)
            {
                return _state.Store.Revision;
            }
        }
    }

    /// <summary>What etcd would hold. Its user must not run beside a request.</summary>
    internal ObjectStore Store => _state.Store;

    /// <summary>How many watches are open.</summary>
    public int OpenWatches
    {
        get
        {
            lock (_gate)
            {
                return _watches.Count;
            }
        }
    }

    /// <summary>
    /// Answers a request. A watch's body is endless: disposing the response ends it. While webhooks
    /// are asked about it, other requests are answered.
    /// </summary>
    public ApiResponse Handle(ApiRequest request, Caller caller)
    {
        var memory = new AttemptMemory { Received = _state.Clock.GetUtcNow() };
        for (var attempt = 1; attempt < MostAttempts; attempt++)
        {
            var response = Attempt(request, caller, memory);
            if (memory.Pending is not { Count: > 0 } calls)
            {
                return response;
            }

            memory.Know(_webhooks.SendAll(calls));
        }

        return Reply
            .Refuse(WebhookFaults.Internal("the object was changed by others each time webhooks had been asked about it"))
            .ToResponse([]);
    }

    private ApiResponse Attempt(ApiRequest request, Caller caller, AttemptMemory memory)
    {
        lock (_gate)
        {
            var mark = request.Path.IndexOf('?', StringComparison.Ordinal);
            var path = RequestPath.Segments(mark < 0 ? request.Path : request.Path[..mark]);
            var query = new QueryParameters(mark < 0 ? "" : request.Path[(mark + 1)..]);
            var warnings = new List<string>();
            var reply = _discovery.Answer(path, request.Accept, query)
                ?? _openApi.Answer(path)
                ?? Answer(request, path, query, caller, warnings, memory);
            _garbage.Settle();
            return reply.ToResponse(warnings);
        }
    }

    /// <summary>Forgets the history up to a revision, as etcd's compaction does: older watches and lists expire.</summary>
    public void Compact(long revision)
    {
        lock (_gate)
        {
            _state.Store.Compact(revision);
        }
    }

    /// <summary>Ends all open watches without a word, as a lost connection or a restart does.</summary>
    public void DropWatches()
    {
        lock (_gate)
        {
            _watches.EndAll();
        }
    }

    public void Dispose() => DropWatches();

    private void Connect(DefinitionLifecycle definitions, PolicyStatus policies, ClusterSeed seed)
    {
        _state.Store.Changed += _watches.Announce;
        _state.Store.Changed += _garbage.Follow;
        _state.Store.Changed += change =>
        {
            if (change.Collection == DefinitionLifecycle.Collection)
            {
                definitions.Follow(change);
            }
        };
        _state.Store.Changed += policies.Follow;
        _state.Store.Changed += seed.Follow;
        seed.Plant();
    }

    private Reply Answer(
        ApiRequest request, string[] path, QueryParameters query, Caller caller, List<string> warnings, AttemptMemory memory)
    {
        if (RequestPath.Parse(path) is not { } target || !_state.Kinds.HasGroup(target.Group))
        {
            return Reply.Text("404 page not found\n", 404);
        }

        var kind = _state.Kinds.Find(target.Group, target.Version, target.Plural);
        var subresource = target.Subresource is null ? null : kind?.Subresource(target.Subresource);
        if (kind is null || (target.Subresource is not null && subresource is null) || (!kind.Namespaced && target.Namespace is not null)
            || (kind.Namespaced && target is { Namespace: null, Name: not null }))
        {
            return Reply.Refuse(Refusals.UnknownResource);
        }

        var asked = new ResourceRequest(kind, target.Namespace, target.Name, subresource)
        {
            Method = request.Method.Method,
            Query = query,
            Accept = request.Accept,
            ContentType = request.ContentType,
            Body = request.Body,
            Caller = caller,
            Warnings = warnings,
            Memory = memory,
        };
        var reply = _resources.Answer(asked);
        if (_audit is not null && memory.Pending.Count == 0 && ResourceHandler.Verb(asked) is { } verb)
        {
            _audit.Write(asked, verb, request.Path, reply);
        }

        return reply;
    }
}

/// <summary>
/// Sends requests to an <see cref="EmbeddedApi"/> in the same process. Answers are ready when <see cref="Send"/> returns.
/// </summary>
public sealed class EmbeddedApiTransport(EmbeddedApi api, Caller? caller = null) : IApiTransport
{
    private readonly Caller _caller = caller ?? Caller.Administrator("daytwo");

    public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        return ValueTask.FromResult(api.Handle(request, _caller));
    }
}
