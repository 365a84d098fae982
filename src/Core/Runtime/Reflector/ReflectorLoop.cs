using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Microsoft.Extensions.Logging;

namespace Daytwo.Runtime.Reflector;

/// <summary>Runs a <see cref="ReflectorMachine"/>: makes the requests it wants, puts objects into the target, wakes it in time.</summary>
internal sealed class ReflectorLoop<T> : IDisposable where T : class, IObject
{
    /// <summary>What comparing asks for: one key of etcd, whatever the size of the collection. Whether it exists does not matter.</summary>
    private const string OneObject = "metadata.name=none";

    private readonly Lock _gate = new();
    private readonly KubernetesClient _client;
    private readonly Resource<T> _resource;
    private readonly InformerOptions _options;
    private readonly MonotonicClock _clock;
    private readonly ILogger _logger;
    private readonly IReflectorTarget<T> _target;
    private readonly ReflectorMachine _machine;
    private readonly WakeTimer _timer;
    private readonly SemaphoreSlim _wanted = new(0);
    private readonly Queue<ReflectorOutput> _todo = new();
    private readonly List<ReflectorOutput> _outputs = [];
    private readonly ApiOutage _outage;
    private CancellationTokenSource? _request;

    public ReflectorLoop(
        KubernetesClient client,
        Resource<T> resource,
        InformerOptions options,
        RuntimeServices services,
        ILogger logger,
        IReflectorTarget<T> target)
    {
        (_client, _resource, _options, _clock, _logger, _target, _outage) = (client,
            resource,
            options,
            services.Clock,
            logger,
            target,
            services.Outage);
        _machine = new ReflectorMachine(new ReflectorOptions(), services.Random);
        _timer = new WakeTimer(services.Clock, Elapsed);
    }

    /// <summary>Why the last request failed; null while the collection can be followed.</summary>
    public string? Failure { get; private set; }

    /// <summary>Reflects until cancelled, which is no exception.</summary>
    public async Task Run(CancellationToken ct)
    {
        _outage.Ended += Returned;
        try
        {
            await Reflect(ct).ConfigureAwait(false);
        }
        finally
        {
            _outage.Ended -= Returned;
        }
    }

    public void Dispose()
    {
        _timer.Dispose();
        _wanted.Dispose();
    }

    private async Task Reflect(CancellationToken ct)
    {
        Step(ReflectorInput.Start);
        while (!ct.IsCancellationRequested)
        {
            ApplyReplacements();
            if (TryTake(out var next))
            {
                await Request(next, ct).ConfigureAwait(false);
            }
            else
            {
                await _wanted.WaitAsync(ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private void Returned() => Step(ReflectorInput.Returned);

    private async Task Request(ReflectorOutput request, CancellationToken ct)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(ct);
        SetRequest(cancel);
        try
        {
            var end = request.Kind switch
            {
                ReflectorOutputKind.Compare => await Compare(cancel.Token).ConfigureAwait(false),
                ReflectorOutputKind.List => await List(request, cancel.Token).ConfigureAwait(false),
                _ => await Watch(request, cancel.Token).ConfigureAwait(false),
            };
            Step(end);
        }
        catch (Exception e)
        {
            if (!ct.IsCancellationRequested)
            {
                Report(e);
                Step(ReflectorInput.Unreachable);
            }
        }
        finally
        {
            SetRequest(null);
        }
    }

    /// <summary>A list carries the version of the API's data, read from etcd itself, even when it is empty.</summary>
    private async ValueTask<ReflectorInput> Compare(CancellationToken ct)
    {
        var query = new ListRequest
        {
            Namespace = _resource.Type.Namespaced ? _options.Namespace ?? "default" : null,
            FieldSelector =
                _options.FieldSelector?.Contains("metadata.name=", StringComparison.Ordinal) == true ? _options.FieldSelector : OneObject,
        };
        var result = await _client.List(_resource, query, ct).ConfigureAwait(false);
        if (!result.Succeeded(out var page))
        {
            return Refused(result.Error);
        }

        Failure = null;
        return ReflectorInput.Current(page.ResourceVersion);
    }

    private async ValueTask<ReflectorInput> List(ReflectorOutput request, CancellationToken ct)
    {
        var query = new ListRequest
        {
            Namespace = _options.Namespace,
            LabelSelector = _options.LabelSelector,
            FieldSelector = _options.FieldSelector,
            Limit = _options.PageSize,
            Continue = request.Value,
        };
        var result = await _client.List(_resource, query, ct).ConfigureAwait(false);
        if (!result.Succeeded(out var page))
        {
            return Refused(result.Error);
        }

        Failure = null;
        foreach (var item in page.All)
        {
            _target.Upsert(item);
        }

        return ReflectorInput.Page(page.ResourceVersion, page.Continue);
    }

    private async ValueTask<ReflectorInput> Watch(ReflectorOutput request, CancellationToken ct)
    {
        var query = new WatchRequest
        {
            Namespace = _options.Namespace,
            LabelSelector = _options.LabelSelector,
            FieldSelector = _options.FieldSelector,
            ResourceVersion = request.Value,
            SendInitialEvents = request.Kind == ReflectorOutputKind.WatchList,
            Timeout = request.Timeout,
        };
        await foreach (var happened in _client.Watch(_resource, query, ct).ConfigureAwait(false))
        {
            if (happened.Error is { } error)
            {
                return Refused(error);
            }

            Failure = null;
            Take(happened);
        }

        return ReflectorInput.Ended;
    }

    private void Take(in WatchEvent<T> happened)
    {
        if (happened.Type == WatchEventType.Bookmark)
        {
            Step(ReflectorInput.Bookmark(happened.ResourceVersion, happened.InitialEventsEnd));
            ApplyReplacements();
        }
        else
        {
            if (happened.Type == WatchEventType.Deleted)
            {
                _target.Remove(happened.Object!);
            }
            else
            {
                _target.Upsert(happened.Object!);
            }

            Step(ReflectorInput.Event(happened.ResourceVersion));
        }

        if (_machine.State == ReflectorState.Watching)
        {
            _target.Progress(happened.ResourceVersion);
        }
    }

    private ReflectorInput Refused(ApiError error)
    {
        if (error.Kind == ApiErrorKind.Expired)
        {
            _logger.Expired(_resource.Type.Plural);
        }
        else
        {
            Failure = error.ToString();
            _logger.Refused(_resource.Type.Plural, Failure);
        }

        return ReflectorInput.Refused(error);
    }

    private void Report(Exception e)
    {
        switch (e)
        {
            case OperationCanceledException:
                _logger.Silent(_resource.Type.Plural);
                break;
            case IOException:
                Failure = e.Message;
                _logger.Broken(_resource.Type.Plural, e.Message);
                break;
            default:
                Failure = e.Message;
                _logger.Faulty(e, _resource.Type.Plural);
                break;
        }
    }

    private void ApplyReplacements()
    {
        while (TryTake(out var output, replacements: true))
        {
            if (output.Kind == ReflectorOutputKind.BeginReplace)
            {
                if (output.Older)
                {
                    _logger.Older(_resource.Type.Plural);
                }

                _target.BeginReplace(output.Older);
            }
            else
            {
                _target.EndReplace(output.Value!);
            }
        }
    }

    private bool TryTake(out ReflectorOutput output, bool replacements = false)
    {
        lock (_gate)
        {
            return _todo.TryPeek(out output)
                && (!replacements || output.Kind is ReflectorOutputKind.BeginReplace or ReflectorOutputKind.EndReplace)
                && _todo.TryDequeue(out output);
        }
    }

    private void SetRequest(CancellationTokenSource? request)
    {
        lock (_gate)
        {
            _request = request;
        }
    }

    private void Elapsed()
    {
        lock (_gate)
        {
            _timer.Fired();
            Step(ReflectorInput.Elapsed);
        }
    }

    private void Step(in ReflectorInput input)
    {
        lock (_gate)
        {
            _outputs.Clear();
            _machine.Handle(input, _clock.Now, _outputs);
            _timer.Set(_machine.WakeAt);
            foreach (var output in _outputs)
            {
                if (output.Kind == ReflectorOutputKind.StopWatch)
                {
                    // Not inline: what it wakes may come back in here.
                    _ = _request?.CancelAsync();
                }
                else
                {
                    _todo.Enqueue(output);
                    Wake();
                }
            }
        }
    }

    private void Wake()
    {
        if (_wanted.CurrentCount == 0)
        {
            _wanted.Release();
        }
    }
}
