using System.Collections.Concurrent;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules;

namespace Daytwo.Operator.AdmissionRules.Effects;

/// <summary>Reads the policies and bindings of a rule from the API.</summary>
/// <param name="watchedVersion">The resource version that a watch last showed of the object with this name; null for none.</param>
internal sealed class PolicyReader(KubernetesClient client, Func<ResourceType, string, string?> watchedVersion)
{
    private readonly ConcurrentDictionary<string, IReadOnlyList<MadeObject>> _kept = new(StringComparer.Ordinal);

    /// <summary>
    /// A new rule takes several steps in a row. The next read, and only that one, reuses what the API has just answered, as far as the
    /// watches show the same.
    /// </summary>
    public void KeepForNextStep(string rule, IReadOnlyList<MadeObject> made) => _kept[rule] = made;

    /// <summary>
    /// For a new rule: asks only for what the watches show. They miss somebody else's object of the same name, but then creating ours
    /// fails, and the next read finds it.
    /// </summary>
    /// <inheritdoc cref="Read"/>
    public ValueTask<IReadOnlyList<MadeObject>> ReadWatched(string rule, CancellationToken ct)
    {
        KeepForNextStep(rule, []);
        return Read(rule, ct);
    }

    /// <exception cref="ApiErrorException">The API refuses to return one.</exception>
    public async ValueTask<IReadOnlyList<MadeObject>> Read(string rule, CancellationToken ct)
    {
        _kept.TryRemove(rule, out var kept);
        var name = PolicyName.Of(rule);
        var made = new List<MadeObject>();
        foreach (var type in PolicyTypes.All)
        {
            var live = kept?.FirstOrDefault(one => one.Type == type)?.Live;
            if (kept is null || live?.Metadata.ResourceVersion != watchedVersion(type, name))
            {
                live = (await client.Get(DynamicObject.Resource(type), null, name, ct)).OrNull();
            }

            if (live is not null)
            {
                made.Add(new MadeObject(type, live));
            }
        }

        return made;
    }
}
