using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Informers;

namespace Daytwo.Webhooks.Serving;

/// <summary>A webhook cannot wait. So a rule or an exception that cannot be read stays in force as it was last read.</summary>
internal sealed class LastReadable<T> where T : class, IObject
{
    private Dictionary<string, T>? _byUid;

    /// <returns>Null while the store has never been read in full: it is unknown what is in force.</returns>
    public IReadOnlyList<T>? Of(Store<T> store)
    {
        var present = store.List();
        if (_byUid is null && present.Any(one => one.Metadata.Unreadable is not null))
        {
            return null;
        }

        T[] known = [.. present.Select(AsLastRead).OfType<T>()];
        _byUid = known.DistinctBy(one => one.Metadata.Uid).ToDictionary(one => one.Metadata.Uid, StringComparer.Ordinal);
        return known;
    }

    private T? AsLastRead(T one) => one.Metadata.Unreadable is null ? one : _byUid!.GetValueOrDefault(one.Metadata.Uid);
}
