using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Recovery;

/// <summary>A plan shows the keys in etcd, and what is created comes from their values.</summary>
public sealed class ForgedObjectTests
{
    private const string Rbac = "rbac.authorization.k8s.io";

    private static readonly LiveState Empty = new(
        new OfflineApi([]).Catalog, new Dictionary<ObjectKey, ObjectMeta>(), new Dictionary<string, JsonObject>());

    [Theory]
    [InlineData("v1", "Service", "shop", "b", "Service b in the namespace shop")]
    [InlineData("v1", "Secret", "shop", "a", "Secret a in the namespace shop")]
    [InlineData("v1", "ConfigMap", "shop", "b", "ConfigMap b in the namespace shop")]
    [InlineData("v1", "ConfigMap", "kube-system", "a", "ConfigMap a in the namespace kube-system")]
    [InlineData(Rbac + "/v1", "ClusterRoleBinding", null, "a", "ClusterRoleBinding a")]
    public void Value_that_is_another_object_than_its_key_says_is_impossible(
        string apiVersion, string kind, string? ns, string name, string shown)
    {
        foreach (var into in new[] { null, "shop-old" })
        {
            var step = Step(new ObjectKey("", "configmaps", "shop", "a"), Value(apiVersion, kind, ns, name), into);

            Assert.Equal((RecoveryAction.Impossible, null), (step.Action, step.Body));
            Assert.StartsWith($"its stored value is another object, {shown}:", step.Notes[0], StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Object_of_the_whole_cluster_cannot_pass_for_one_of_a_namespace() => Assert.Equal(
        RecoveryAction.Impossible,
        Step(new ObjectKey(Rbac, "clusterrolebindings", "shop", "a"), Value(Rbac + "/v1", "ClusterRoleBinding", "shop", "a")).Action);

    [Fact]
    public void Every_kind_of_kubernetes_agrees_with_the_key_that_its_folder_gives()
    {
        var layout = new StorageLayout(Empty.Catalog);
        Assert.All(Empty.Catalog.Resources.Select(resource => resource.Type), type =>
        {
            var ns = type.Namespaced ? "shop" : null;
            var key = layout.Parse("/registry", $"/registry/{layout.Folder(type.Group, type.Plural)}/{(ns is null ? "" : "shop/")}a")!;
            Assert.NotEqual(RecoveryAction.Impossible, Step(key, Value(type.ApiVersion, type.Kind, ns, "a")).Action);
        });
    }

    private static JsonObject Value(string apiVersion, string kind, string? ns, string name) => new()
    {
        ["apiVersion"] = apiVersion,
        ["kind"] = kind,
        ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = ns, ["uid"] = "u1" },
    };

    private static RecoveryStep Step(ObjectKey key, JsonObject value, string? into = null) =>
        RecoveryPlanner.Plan(new RecoveryRequest([new SavedObject(key, 7, value, null) { IsNew = false }]) { Into = into }, Empty).Steps[0];
}
