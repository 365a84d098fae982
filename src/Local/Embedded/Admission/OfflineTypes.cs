using System.Text.Json.Nodes;
using Daytwo.Admission.Mutating;
using Daytwo.Admission.Requests;
using Daytwo.ApiModel.Offline;
using Daytwo.ApiModel.OpenApi;
using Daytwo.Embedded.Writing;

namespace Daytwo.Embedded.Admission;

/// <summary>Merges apply configurations without a running API, by the schemas that are built in or were given.</summary>
public sealed class OfflineTypes(OfflineApi api) : IObjectTypes
{
    /// <summary>Whether the schema of a kind is known. Without it, nobody can say how its lists are merged.</summary>
    public bool Knows(GroupVersionKind kind) => api.Find(kind.ApiVersion, kind.Kind) is { } known
        && (known.Custom is not null || BuiltInDefinitions.Instance.NameOf(known.Group, known.Version, known.Kind) is not null);

    /// <summary>Only for a kind that this <see cref="Knows"/>.</summary>
    public MutationAnswer Merge(GroupVersionKind kind, JsonObject live, JsonObject configuration) =>
        SchemaTypes.Merge(live, configuration, RecordedOwnership.ReadType(api.Find(kind.ApiVersion, kind.Kind)!));

    public MutationAnswer Complete(GroupVersionKind kind, JsonObject patched) => MutationAnswer.Of(patched);
}
