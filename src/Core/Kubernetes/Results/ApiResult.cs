using System.Diagnostics.CodeAnalysis;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Kubernetes.Results;

/// <summary>What a request came to: a value, or the API's refusal as a value. Transport failures are exceptions instead.</summary>
public readonly record struct ApiResult<T>(T? Value, ApiError? Error, IReadOnlyList<string> Warnings)
{
#pragma warning disable RS0030 // These two are the safe ways to read Value.
    /// <summary>True with the value when the API did what was asked.</summary>
    [MemberNotNullWhen(false, nameof(Error))]
    public bool Succeeded([MaybeNullWhen(false)] out T value)
    {
        value = Value;
        return Error is null;
    }

    /// <summary>The value; a refusal becomes an <see cref="ApiErrorException"/>, for callers to whom any refusal is a bug.</summary>
    public T Required() => Error is null ? Value! : throw new ApiErrorException(Error);
#pragma warning restore RS0030

    /// <summary>
    /// The value, or null when the API says that there is no such object (404). Every other refusal becomes an
    /// <see cref="ApiErrorException"/>: it does not tell whether the object exists.
    /// </summary>
    public T? OrNull() => Error is { Kind: ApiErrorKind.NotFound } ? default : Required();

    internal ApiResult<TPart> Select<TPart>(Func<T, TPart?> part) => new(Succeeded(out var value) ? part(value) : default, Error, Warnings);
}

/// <summary>One page of a list.</summary>
/// <param name="Readable">Without the unreadable objects. To know which exist, use <see cref="All"/> or <see cref="RequireAll"/>.</param>
/// <param name="ResourceVersion">The state the whole list shows, the same on every page; a watch continues from it.</param>
/// <param name="Continue">The token for the next page; null on the last.</param>
/// <param name="RemainingItemCount">How many follow, when the API says.</param>
public sealed record ListPage<T>(IReadOnlyList<T> Readable, string ResourceVersion, string? Continue, long? RemainingItemCount)
{
    /// <summary>What could be read of the other objects. Each has <see cref="ObjectMeta.Unreadable"/>.</summary>
    public IReadOnlyList<T> Unreadable { get; init; } = [];

    /// <summary>Every object that exists, also the unreadable ones.</summary>
    public IReadOnlyList<T> All => Unreadable.Count == 0 ? Readable : [.. Readable, .. Unreadable];

    /// <summary>Every object, for a decision that needs the content of each.</summary>
    /// <exception cref="ApiProtocolException">One cannot be read; the message names it.</exception>
    public IReadOnlyList<T> RequireAll()
    {
        Unreadable.Cast<IObject>().RequireReadable();
        return Readable;
    }
}

/// <summary>What an accepted delete came to.</summary>
public enum DeleteOutcome
{
    /// <summary>The object is gone.</summary>
    Deleted,

    /// <summary>The object stays, marked with a deletionTimestamp, until its finalizers or grace period end.</summary>
    Terminating,
}
