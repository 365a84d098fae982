using System.Text;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Tests.Support.Sweeping;

/// <summary>What happens to a request. The refusals have their HTTP status as their value.</summary>
internal enum Fault
{
    /// <summary>The connection breaks before the API has the request.</summary>
    Broken = 0,

    /// <summary>The API applies a write, and the connection breaks before the answer.</summary>
    BrokenAfterWrite = 1,

    /// <summary>403 for five seconds, whatever the query is, as while a right is missing.</summary>
    ForbiddenForAWhile = 2,

    Unauthorized = 401,
    Forbidden = 403,
    TooManyRequests = 429,
    InternalError = 500,
}

/// <summary>One fault for one request.</summary>
/// <param name="Occurrence">Which of the requests with that name, from 1.</param>
internal sealed record Injection(string Request, int Occurrence, Fault Fault)
{
    /// <summary>The text of every injected fault. A run that fails must pass it on.</summary>
    public const string Cause = "injected by the sweep";

    public override string ToString() => $"{Fault} for {Request} (#{Occurrence})";
}

/// <summary>Passes requests on one at a time, notes their names, and injects at most one fault.</summary>
/// <param name="answered">Called after each request, before the next one begins.</param>
internal sealed class FaultyTransport(
    Func<ApiRequest, ApiResponse> api, RequestNames names, Injection? injection, TimeProvider time, Action answered) : IApiTransport
{
    private static readonly TimeSpan AWhile = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly List<string> _requests = [];
    private int _occurrences;
    private long? _injectedAt;

    public IReadOnlyList<string> Requests
    {
        get
        {
            lock (_gate)
            {
                return [.. _requests];
            }
        }
    }

    public bool WasInjected => _injectedAt is not null;

    /// <summary>Whether the request was sent again, and reached the API.</summary>
    public bool WasRepeated { get; private set; }

    public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        lock (_gate)
        {
            var name = names.Of(request);
            _requests.Add(name);
            try
            {
                return ValueTask.FromResult(IsHit(name) ? Inject(request, injection!.Fault) : api(request));
            }
            catch (ApiUnreachableException e)
            {
                return ValueTask.FromException<ApiResponse>(e);
            }
            finally
            {
                answered();
            }
        }
    }

    private bool IsHit(string name)
    {
        if (name == injection?.Request && ++_occurrences == injection.Occurrence)
        {
            _injectedAt = time.GetTimestamp();
            return true;
        }

        // An informer whose watch is refused lists the same path.
        if (_injectedAt is not { } at || name.Split('?')[0] != injection!.Request.Split('?')[0])
        {
            return false;
        }

        var lasts = injection.Fault == Fault.ForbiddenForAWhile && time.GetElapsedTime(at) < AWhile;
        WasRepeated |= !lasts;
        return lasts;
    }

    private ApiResponse Inject(ApiRequest request, Fault fault)
    {
        if (fault == Fault.ForbiddenForAWhile)
        {
            return Inject(request, Fault.Forbidden);
        }

        if (fault == Fault.BrokenAfterWrite)
        {
            api(request).Body.Dispose();
        }

        if (fault is Fault.Broken or Fault.BrokenAfterWrite)
        {
            throw new ApiUnreachableException($"the connection broke, {Injection.Cause}");
        }

        var status = $$"""
            {"kind":"Status","apiVersion":"v1","status":"Failure","code":{{(int)fault}},
             "reason":"{{fault}}","message":"{{Injection.Cause}}"}
            """;
        return new ApiResponse((int)fault, new MemoryStream(Encoding.UTF8.GetBytes(status))) { ContentType = "application/json" };
    }
}
