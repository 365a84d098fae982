using System.Buffers;
using System.Globalization;
using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using Daytwo.AgentApi.Description;
using Daytwo.Streams;

namespace Daytwo.Agent.Procedures.Description;

/// <summary>What the audit log of a kube-apiserver says of the programs that use it.</summary>
/// <param name="Clients">The programs that logged in with a certificate within the last minutes.</param>
/// <param name="Callers">
/// Who used APIs that a later release removes, by the API, such as <c>networking.k8s.io/v1beta1/ipaddresses</c>.
/// </param>
internal sealed record AuditLog(IReadOnlyList<FoundClient> Clients, IReadOnlyDictionary<string, IReadOnlyList<string>> Callers)
{
    /// <summary>Of a very busy log only the end is read.</summary>
    private const long LongestTail = 64L << 20;

    private const int ShownDigits = 16;

    /// <summary>Programs begin a new watch every five to ten minutes, and are in the log each time.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(12);

    private static readonly AuditLog Empty = new([], new Dictionary<string, IReadOnlyList<string>>());

    private static ReadOnlySpan<byte> User => "\"user\":{\"username\":\""u8;

    private static ReadOnlySpan<byte> Credential => "\"X509SHA256="u8;

    private static ReadOnlySpan<byte> Moment => "\"stageTimestamp\":\""u8;

    private static ReadOnlySpan<byte> Removed => "\"k8s.io/removed-release\":"u8;

    /// <returns>Nothing when there is no such log.</returns>
    public static async Task<AuditLog> Read(string path, DateTimeOffset now, CancellationToken ct)
    {
        if (!FileLookup.HasFile(path))
        {
            return Empty;
        }

        var clients = new HashSet<FoundClient>();
        var callers = new HashSet<(string Api, string User)>();
        var earliest = Encoding.ASCII.GetBytes((now - Window).UtcDateTime.ToString("s", CultureInfo.InvariantCulture));
        // Kubernetes writes to the file, and may replace it.
        await using var log = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        log.Seek(-Math.Min(log.Length, LongestTail), SeekOrigin.End);
        await foreach (var line in Lines(log, ct))
        {
            if (Client(line.Span, earliest) is { } client)
            {
                clients.Add(client);
            }

            if (line.Span.IndexOf(Removed) >= 0 && Caller(line) is { } caller)
            {
                callers.Add(caller);
            }
        }

        return new AuditLog(
            [.. clients.OrderBy(client => client.User, StringComparer.Ordinal).ThenBy(client => client.Certificate)],
            callers.GroupBy(caller => caller.Api, caller => caller.User)
                .ToDictionary(api => api.Key, IReadOnlyList<string> (api) => [.. api.Order(StringComparer.Ordinal)]));
    }

    /// <summary>Each is valid until the next one is read. What follows the last line break is not finished.</summary>
    private static async IAsyncEnumerable<ReadOnlyMemory<byte>> Lines(
        Stream log, [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken ct)
    {
        var reader = PipeReader.Create(log);
        while (true)
        {
            var read = await reader.ReadAsync(ct);
            var rest = read.Buffer;
            while (rest.PositionOf((byte)'\n') is { } end)
            {
                var line = rest.Slice(0, end);
                yield return line.IsSingleSegment ? line.First : line.ToArray();
                rest = rest.Slice(rest.GetPosition(1, end));
            }

            reader.AdvanceTo(rest.Start, rest.End);
            if (read.IsCompleted)
            {
                yield break;
            }
        }
    }

    /// <summary>Only names with a colon count, which Kubernetes keeps for its own parts: what people do stays in the log.</summary>
    private static FoundClient? Client(ReadOnlySpan<byte> line, ReadOnlySpan<byte> earliest)
    {
        var credential = After(line, Credential);
        var moment = After(credential, Moment);
        if (credential.Length < ShownDigits || moment.Length < earliest.Length
            || moment[..earliest.Length].SequenceCompareTo(earliest) < 0)
        {
            return null;
        }

        var user = After(line, User);
        user = user[..Math.Max(0, user.IndexOf((byte)'"'))];
        return user.Contains((byte)':') && !user.Contains((byte)'\\')
            ? new FoundClient(Encoding.UTF8.GetString(user), Encoding.ASCII.GetString(credential[..ShownDigits]))
            : null;
    }

    private static (string Api, string User)? Caller(ReadOnlyMemory<byte> line)
    {
        try
        {
            using var audited = JsonDocument.Parse(line);
            return audited.RootElement.TryGetProperty("objectRef", out var called)
                && audited.RootElement.TryGetProperty("user", out var user) && Text(user, "username") is { Length: > 0 } name
                ? (DeprecatedApi.NameOf(Text(called, "apiGroup"), Text(called, "apiVersion"), Text(called, "resource")), name)
                : null;
        }
        catch (JsonException)
        {
            // The first line of the part that is read is seldom whole.
            return null;
        }
    }

    private static string Text(JsonElement of, string name) => of.TryGetProperty(name, out var value) ? value.GetString() ?? "" : "";

    private static ReadOnlySpan<byte> After(ReadOnlySpan<byte> text, ReadOnlySpan<byte> mark) =>
        text.IndexOf(mark) is >= 0 and var start ? text[(start + mark.Length)..] : [];
}
