using Daytwo.Cli.Status;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;

namespace Daytwo.Cli.Dashboard.Serving;

/// <summary>A kind that is followed as soon as the cluster has it and the user may read it.</summary>
/// <param name="changed">Called after every change of what <see cref="Now"/> gives.</param>
/// <param name="only">Null for all objects of the kind.</param>
internal sealed class Followed<T>(
    KubernetesClient client, Resource<T> kind, RuntimeServices services, Action changed, InformerOptions? only = null)
    where T : class, IObject
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    /// <summary>Rights and kinds are rarely given while somebody looks.</summary>
    private static readonly TimeSpan LongRetryDelay = TimeSpan.FromSeconds(20);

    private readonly Informer<T> _informer = new(client, kind, services, only);
    private readonly ListRequest _one = new() { Namespace = only?.Namespace, FieldSelector = only?.FieldSelector, Limit = 1 };
    private ApiError? _refusal;
    private string? _failure;

    public Listed<T> Now => new(_informer.Store.List(), _refusal) { IsRead = IsKnown };

    /// <summary>Whether <see cref="Now"/> holds what the API has, or says why not.</summary>
    public bool IsKnown => _informer.Synced || _refusal is not null;

    /// <summary>Why the API does not answer; null when it does.</summary>
    public string? Failure => _informer.Failure ?? _failure;

    public async Task Run(CancellationToken ct)
    {
        _informer.Subscribe(_ => changed());
        while (!await MayRead(ct))
        {
            changed();
            await Task.Delay(_refusal is null ? RetryDelay : LongRetryDelay, services.Time, ct);
        }

        var following = _informer.Run(ct);
        await Task.WhenAny(_informer.WaitForSync(ct), following);
        // An empty collection reports no change.
        changed();
        await following;
    }

    private async Task<bool> MayRead(CancellationToken ct)
    {
        try
        {
            _refusal = (await client.List(kind, _one, ct)).Error;
            _failure = null;
            return _refusal is null;
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            // Also a login that does not work yet: the page says so, and shows the cluster once it does.
            _failure = e.Message;
            return false;
        }
    }
}
