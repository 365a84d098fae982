using System.Text.Json.Nodes;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Recovery;

/// <summary>The ServiceAccount that a controller creates in every namespace that lacks it.</summary>
internal static class DefaultAccount
{
    public static bool Is(ObjectKey key) => key is { Group: "", Plural: "serviceaccounts", Name: "default" };

    /// <summary>Whether it is as the controller makes it, so that replacing it loses nothing.</summary>
    public static bool IsUntouched(JsonObject account) =>
        account.All(field => field.Key is "apiVersion" or "kind" or "metadata")
        && account.Map("metadata") is { } metadata
        && !metadata.Any(field => field.Key is "labels" or "annotations" or "ownerReferences" or "finalizers");
}
