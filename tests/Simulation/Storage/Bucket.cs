using System.Net;
using System.Net.Http.Headers;
using System.Web;
using System.Xml.Linq;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Storage;

/// <summary>An S3 server with one bucket, without versions, locks and uploads in parts.</summary>
internal sealed class Bucket(World world) : IServer
{
    public const string Host = "s3.example.com", Name = "backups";

    private const string Manifest = "/manifest.json";

    private readonly SortedDictionary<string, (byte[] Bytes, DateTimeOffset Written, int Number)> _files = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Process> _writers = [];
    private readonly Dictionary<string, TimeSpan> _garbledUntil = [];
    private int _written;
    private string? _garbled;

    public Process Process { get; } = new(world, null, "store");

    public bool IsDown { get; set; }

    public bool Refuses { get; set; }

    public bool Works => !IsDown && !Refuses;

    /// <summary>The keys of the manifests, oldest first.</summary>
    public IEnumerable<string> Snapshots => _files.Where(file => IsSnapshot(file.Key)).OrderBy(file => file.Value.Number)
        .Select(file => file.Key);

    /// <summary>When the last snapshot was completed, whether or not it is still there.</summary>
    public DateTimeOffset LastCompleted { get; private set; }

    /// <summary>How many snapshots were ever completed.</summary>
    public int Completed { get; private set; }

    /// <returns>Null if the snapshot of this manifest has no pin.</returns>
    public DateTimeOffset? PinnedAt(string key) => _files
        .Where(other => other.Key.StartsWith(key[..^Manifest.Length] + "/pin", StringComparison.Ordinal))
        .Max(pin => (DateTimeOffset?)pin.Value.Written);

    public bool HasSnapshot(string id) => Snapshots.Any(key => key.EndsWith($"/{id}{Manifest}", StringComparison.Ordinal));

    /// <summary>The schedule's newest snapshot if an accident has taken it, and no newer one was completed; else null.</summary>
    public string? LostSnapshot { get; private set; }

    /// <summary>Loses the newest snapshot, or all files.</summary>
    public void Lose(bool isEverything)
    {
        if (Snapshots.LastOrDefault() is not { } newest)
        {
            return;
        }

        var prefix = isEverything ? "" : newest[..^Manifest.Length];
        // The snapshot of an upgrade's one-off promises nothing: the schedule still has its own.
        if (Snapshots.LastOrDefault(IsOfSchedule) is { } promised && promised.StartsWith(prefix, StringComparison.Ordinal))
        {
            LostSnapshot ??= promised[..^Manifest.Length];
        }

        Array.ForEach([.. _files.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal))], key => _files.Remove(key));
    }

    /// <summary>A snapshot whose key is gone is as good as lost.</summary>
    public void LoseKey() => LostSnapshot ??= Snapshots.LastOrDefault(IsOfSchedule)?[..^Manifest.Length];

    /// <summary>An accident: the manifest of the oldest snapshot reads as zeros.</summary>
    public void Garble(bool isOn)
    {
        if (_garbled is not null)
        {
            _garbledUntil[_garbled] = world.Scheduler.Now;
        }

        _garbled = isOn ? Snapshots.FirstOrDefault(key => _writers[key].Computer is not null) : null;
    }

    public bool WasGarbledWithin(string snapshot, TimeSpan span) => _garbled == snapshot + Manifest
        || (_garbledUntil.TryGetValue(snapshot + Manifest, out var until) && world.Scheduler.Now - until < span);

    public Task<HttpResponseMessage> Answer(Call call)
    {
        var response = Respond(call);
        response.Headers.Date = world.Scheduler.Date;
        return Task.FromResult(response);
    }

    private static bool IsSnapshot(string key) => key.EndsWith(Manifest, StringComparison.Ordinal) && key.Contains("snapshots/");

    private static bool IsOfSchedule(string key) => key.Contains($"snapshots/{People.Installation.Backup}-2", StringComparison.Ordinal);

    private static HttpResponseMessage Xml(int status, XElement root) => Call.Reply(status, root.ToString(), "application/xml");

    private static HttpResponseMessage Error(int status, string code) => Xml(status, new XElement("Error", new XElement("Code", code)));

    private HttpResponseMessage Respond(Call call)
    {
        if (!Works)
        {
            return IsDown ? Error(503, "ServiceUnavailable") : Error(403, "InvalidAccessKeyId");
        }

        var path = Uri.UnescapeDataString(call.Path).Split('/', 3);
        if (path[1] != Name)
        {
            return Error(404, "NoSuchBucket");
        }

        var (key, query) = (path.ElementAtOrDefault(2) ?? "", call.Address.Query);
        switch (call.Request.Method.Method)
        {
            case "GET" when key == "":
                return query.Contains("uploads") ? Xml(200, new XElement("ListMultipartUploadsResult")) : List(
                    HttpUtility.ParseQueryString(query)["prefix"]);
            case "GET" or "HEAD":
                return Read(key, call.Request);
            case "PUT" when call.Request.Headers.IfNoneMatch.Count > 0 && _files.ContainsKey(key):
                return Error(412, "PreconditionFailed");
            case "PUT":
                if (IsSnapshot(key))
                {
                    (Completed, LastCompleted, LostSnapshot) = (Completed + 1, world.Scheduler.Date, null);
                }

                _files[key] = (call.Body, world.Scheduler.Date, ++_written);
                _writers[key] = call.Client;
                return Call.Reply(200);
            case "DELETE":
                world.Journal.Detail(call.Client, $"deletes {key}");
                if (_files.Remove(key, out var deleted) && IsSnapshot(key))
                {
                    var isRequested = IsOfSchedule(key) && deleted.Bytes.AsSpan().IndexOf("\"Manual\""u8) >= 0;
                    world.Safety.DeletingSnapshot(call.Client, _writers[key], key, isRequested ? deleted.Written : null, PinnedAt(key));
                }

                return Call.Reply(204);
            default:
                throw new NotSupportedException($"S3's {call.Request.Method} {call.Address} is not simulated");
        }
    }

    private HttpResponseMessage List(string? prefix) => Xml(200, new XElement(
        "ListBucketResult",
        from file in _files
        where file.Key.StartsWith(prefix ?? "", StringComparison.Ordinal)
        select new XElement(
            "Contents",
            new XElement("Key", file.Key),
            new XElement("Size", file.Value.Bytes.Length),
            new XElement("LastModified", file.Value.Written.UtcDateTime))));

    private HttpResponseMessage Read(string key, HttpRequestMessage request)
    {
        if (!_files.TryGetValue(key, out var file))
        {
            return Error(404, "NoSuchKey");
        }

        var range = request.Headers.Range?.Ranges.Single();
        var (first, last) = ((int)(range?.From ?? 0), (int)Math.Min(range?.To ?? long.MaxValue, file.Bytes.Length - 1));
        if (range is not null && first > last)
        {
            return Error(416, "InvalidRange");
        }

        var bytes = key == _garbled ? new byte[file.Bytes.Length] : file.Bytes;
        var content = new ByteArrayContent(bytes, first, last - first + 1) { Headers = { LastModified = file.Written } };
        content.Headers.ContentLength = last - first + 1;
        var response = new HttpResponseMessage(range is null ? HttpStatusCode.OK : HttpStatusCode.PartialContent) { Content = content };
        response.Headers.ETag = new EntityTagHeaderValue($"\"{file.Number}-1\"");
        return response;
    }
}
