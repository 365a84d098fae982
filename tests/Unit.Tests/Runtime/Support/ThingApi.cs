using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Unit.Tests.Runtime.Support;

/// <summary>
/// The part of an API that an informer of <see cref="Thing"/> needs: watch lists, and its present
/// version. Objects and events are given by the test.
/// </summary>
internal sealed class ThingApi : IApiTransport
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, string> _things = [];
    private readonly List<Pipe> _watches = [];
    private long _version = 100;

    /// <summary>How many watches were opened.</summary>
    public int Opened { get; private set; }

    /// <summary>When set, watches are refused with this status and reason.</summary>
    public (int Code, string Reason)? Refusal { get; set; }

    /// <summary>While set, changes happen but no watch reports them.</summary>
    public bool Mute { get; set; }

    public string Put(string name, string? value = null, string uid = "u1", long generation = 1, bool deleting = false)
    {
        lock (_gate)
        {
            var type = _things.ContainsKey(name) ? "MODIFIED" : "ADDED";
            var version = $"{++_version}";
            var mark = deleting ? ",\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"" : "";
            _things[name] = $$"""
                {"kind":"Thing","apiVersion":"test.dev/v1","metadata":{"name":"{{name}}","namespace":"ns","uid":"{{uid}}","resourceVersion":"{{version}}","generation":{{generation}}{{mark}}},"value":"{{value}}"}
                """;
            Notify(type, _things[name]);
            return version;
        }
    }

    /// <summary>Gives a thing a value of a type that it cannot have.</summary>
    public void Damage(string name)
    {
        lock (_gate)
        {
            var thing = JsonNode.Parse(_things[name])!;
            (thing["value"], thing["metadata"]!["resourceVersion"]) = (7, $"{++_version}");
            Notify("MODIFIED", _things[name] = thing.ToJsonString());
        }
    }

    public void Delete(string name)
    {
        lock (_gate)
        {
            _version++;
            _things.Remove(name, out var last);
            Notify("DELETED", last!);
        }
    }

    /// <summary>Goes back to an older version with other objects, as a restore of etcd does. Whoever watched is cut off.</summary>
    public void Restore(long version, params (string Name, string Value)[] things)
    {
        lock (_gate)
        {
            Break();
            _things.Clear();
            _version = version - things.Length;
            foreach (var (name, value) in things)
            {
                Put(name, value);
            }
        }
    }

    /// <summary>Breaks every open watch, as a lost connection does.</summary>
    public void Break()
    {
        lock (_gate)
        {
            _watches.ForEach(w => w.Writer.Complete(new ApiUnreachableException("broken by the test")));
            _watches.Clear();
        }
    }

    public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        lock (_gate)
        {
            if (!request.Path.Contains("watch=true", StringComparison.Ordinal))
            {
                var list = $$"""{"kind":"ThingList","metadata":{"resourceVersion":"{{_version}}"},"items":[]}""";
                return new(new ApiResponse(200, new MemoryStream(Encoding.UTF8.GetBytes(list))) { ContentType = "application/json" });
            }

            Opened++;
            if (Refusal is { } refusal)
            {
                var (status, json) = CannedApi.Refusal(refusal.Code, refusal.Reason);
                return new(new ApiResponse(status, new MemoryStream(Encoding.UTF8.GetBytes(json))) { ContentType = "application/json" });
            }

            var pipe = new Pipe();
            _watches.Add(pipe);
            if (request.Path.Contains("sendInitialEvents=true", StringComparison.Ordinal))
            {
                foreach (var thing in _things.Values)
                {
                    Write(pipe, "ADDED", thing);
                }

                Write(
                    pipe,
                    "BOOKMARK",
                    $$"""{"kind":"Thing","metadata":{"resourceVersion":"{{_version}}","annotations":{"k8s.io/initial-events-end":"true"} } }""");
            }

            return new(new ApiResponse(200, pipe.Reader.AsStream()) { ContentType = "application/json" });
        }
    }

    private void Notify(string type, string json)
    {
        if (!Mute)
        {
            _watches.ForEach(w => Write(w, type, json));
        }
    }

    private static void Write(Pipe pipe, string type, string json)
    {
        pipe.Writer.Write(Encoding.UTF8.GetBytes($$"""{"type":"{{type}}","object":{{json}}}""" + "\n"));
        _ = pipe.Writer.FlushAsync().AsTask();
    }
}
