using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Results;

/// <summary>The API's <c>Status</c> object as it is sent.</summary>
public sealed record StatusBody
{
    public string? Kind { get; init; }

    public int? Code { get; init; }

    public string? Reason { get; init; }

    public string? Message { get; init; }

    public StatusDetailsBody? Details { get; init; }
}

public sealed record StatusDetailsBody
{
    public IReadOnlyList<StatusCauseBody>? Causes { get; init; }

    public int? RetryAfterSeconds { get; init; }
}

public sealed record StatusCauseBody
{
    public string? Field { get; init; }

    public string? Reason { get; init; }

    public string? Message { get; init; }
}

public sealed record ListMetaBody
{
    public string? ResourceVersion { get; init; }

    public string? Continue { get; init; }

    public long? RemainingItemCount { get; init; }
}

/// <summary>A bookmark's object: of the watched kind, but with nothing in it except metadata.</summary>
public sealed record BookmarkBody
{
    private const string InitialEventsEndAnnotation = "k8s.io/initial-events-end";

    public ObjectMeta? Metadata { get; init; }

    public bool InitialEventsEnd =>
        Metadata?.Annotations is { } annotations && annotations.TryGetValue(InitialEventsEndAnnotation, out var value) && value == "true";
}

/// <summary>What a delete answers: a <c>Status</c>, or the object when it stays for a while or its kind returns it.</summary>
public sealed record DeletedBody
{
    public string? Kind { get; init; }

    public ObjectMeta? Metadata { get; init; }

    public DeleteOutcome Outcome =>
        Kind != "Status" && Metadata?.DeletionTimestamp is not null ? DeleteOutcome.Terminating : DeleteOutcome.Deleted;
}
