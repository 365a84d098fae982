using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;

namespace Daytwo.Status.Dashboard.Serving;

/// <summary>
/// A kind that is followed as soon as the cluster has it and the user may read it. While it cannot be watched it is listed: a viewer
/// may only list heartbeats, and old ones would make every machine look silent.
/// </summary>
/// <param name="changed">Called after every change of what <see cref="Now"/> gives.</param>
/// <param name="only">Null for all objects of the kind.</param>
internal sealed class Followed<T>(
    KubernetesClient client, Resource<T> kind, RuntimeServices services, Action changed, InformerOptions? only = null)
    where T : class, IObject
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ListInterval = TimeSpan.FromSeconds(5);

    /// <summary>Rights and kinds are rarely given while somebody looks.</summary>
    private static readonly TimeSpan LongRetryDelay = TimeSpan.FromSeconds(20);

    private readonly Informer<T> _informer = new(client, kind, services, only);
    private readonly ListRequest _all = new() { Namespace = only?.Namespace, FieldSelector = only?.FieldSelector };

    /// <summary>What counts in place of the informer's objects; null while those are current.</summary>
    private volatile Listed<T>? _listed;

    public Listed<T> Now => _listed ?? new(_informer.Store.List()) { IsRead = _informer.Synced };

    /// <summary>Whether <see cref="Now"/> holds what the API has, or says why not.</summary>
    public bool IsKnown => _informer.Synced || _listed is not null;

    /// <summary>Why the API does not answer; null when it does.</summary>
    public string? Failure { get; private set; }

    public async Task Run(CancellationToken ct)
    {
        _informer.Subscribe(_ => changed());
        while (await List(_all with { Limit = 1 }, ct) is var first && first is not { Refusal: null })
        {
            _listed = first ?? _listed;
            changed();
            await Task.Delay(first is null ? RetryDelay : LongRetryDelay, services.Time, ct);
        }

        _listed = null;
        var following = Task.WhenAll(_informer.Run(ct), ListWhileUnwatched(ct));
        await Task.WhenAny(_informer.WaitForSync(ct), following);
        // An empty collection reports no change.
        changed();
        await following;
    }

    private async Task ListWhileUnwatched(CancellationToken ct)
    {
        while (true)
        {
            await Task.Delay(_listed is null ? RetryDelay : ListInterval, services.Time, ct);
            if (_informer.Failure is not { } failure)
            {
                (_listed, Failure) = (null, null);
                continue;
            }

            if (_listed is null)
            {
                // An API that hangs keeps the list from ending, too.
                Failure = failure;
            }

            _listed = await List(_all, ct) ?? _listed;
            changed();
        }
    }

    /// <returns>Null when it stays unknown what the API has.</returns>
    private async Task<Listed<T>?> List(ListRequest request, CancellationToken ct)
    {
        try
        {
            var listed = await StatusReader.List(client, kind, request, ct);
            Failure = null;
            return listed;
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            // Also a login that does not work yet: the page says so, and shows the cluster once it does.
            Failure = e.Message;
            return null;
        }
    }
}
