using Daytwo.Embedded;

namespace Daytwo.Unit.Tests.Embedded;

public sealed class GarbageCollectionTests : IDisposable
{
    private const string ConfigMaps = "/api/v1/namespaces/default/configmaps";
    private readonly EmbeddedApi _api = new();
    private readonly ApiClient _client;
    private readonly string _owner;

    public GarbageCollectionTests()
    {
        _client = new ApiClient(_api);
        _owner = _client.Post(ConfigMaps, """{"metadata":{"name":"owner"}}""")["metadata"]!["uid"]!.ToString();
    }

    public void Dispose() => _api.Dispose();

    [Fact]
    public void Owner_when_deleted_takes_its_dependents()
    {
        Dependent("child", _owner);
        _client.Delete(ConfigMaps + "/owner");
        Assert.Equal(404, Code("child"));
    }

    [Fact]
    public void Owner_when_deleted_as_orphaning_leaves_dependents_without_reference()
    {
        Dependent("child", _owner);
        _client.Delete(ConfigMaps + "/owner", """{"propagationPolicy":"Orphan"}""");
        Assert.Equal(404, Code("owner"));
        Assert.Null(_client.Get(ConfigMaps + "/child")["metadata"]!["ownerReferences"]);
    }

    [Fact]
    public void Owner_when_deleted_in_foreground_waits_for_a_blocking_dependent()
    {
        Dependent("child", _owner, finalizers: """["ex.dev/hold"]""");
        _client.Delete(ConfigMaps + "/owner", """{"propagationPolicy":"Foreground"}""");
        Assert.Equal("foregroundDeletion", _client.Get(ConfigMaps + "/owner")["metadata"]!["finalizers"]![0]!.ToString());
        _client.MergePatch(ConfigMaps + "/child", """{"metadata":{"finalizers":null}}""");
        Assert.Equal(404, Code("child"));
        Assert.Equal(404, Code("owner"));
    }

    [Fact]
    public void Dependent_with_another_living_owner_stays()
    {
        var second = _client.Post(ConfigMaps, """{"metadata":{"name":"second"}}""")["metadata"]!["uid"]!.ToString();
        _client.Post(
            ConfigMaps, $$$"""{"metadata":{"name":"child","ownerReferences":[{{{Reference(_owner)}}},{{{Reference(second)}}}]}}""");
        _client.Delete(ConfigMaps + "/owner");
        Assert.Equal(second, _client.Get(ConfigMaps + "/child")["metadata"]!["ownerReferences"]!.AsArray().Single()!["uid"]!.ToString());
    }

    [Fact]
    public void Dependent_created_after_its_owner_went_goes_too()
    {
        _client.Delete(ConfigMaps + "/owner");
        Dependent("child", _owner);
        Assert.Equal(404, Code("child"));
    }

    [Fact]
    public void Namespace_when_deleted_empties_then_goes_once_finalizers_allow()
    {
        _client.Post("/api/v1/namespaces", """{"metadata":{"name":"n"}}""");
        _client.Post("/api/v1/namespaces/n/configmaps", """{"metadata":{"name":"a"}}""");
        _client.Post("/api/v1/namespaces/n/configmaps", """{"metadata":{"name":"held","finalizers":["ex.dev/hold"]}}""");
        Assert.Equal("Terminating", _client.Delete("/api/v1/namespaces/n")["status"]!["phase"]!.ToString());
        Assert.Equal(
            ["held"], _client.Get("/api/v1/namespaces/n/configmaps")["items"]!.AsArray().Select(i => i!["metadata"]!["name"]!.ToString()));
        Assert.Equal(403, _client.Send("POST", "/api/v1/namespaces/n/configmaps", """{"metadata":{"name":"late"}}""").Code);
        _client.MergePatch("/api/v1/namespaces/n/configmaps/held", """{"metadata":{"finalizers":null}}""");
        Assert.Equal(404, _client.Send("GET", "/api/v1/namespaces/n").Code);
    }

    private void Dependent(string name, string uid, string finalizers = "[]") =>
        _client.Post(
            ConfigMaps, $$$"""{"metadata":{"name":"{{{name}}}","finalizers":{{{finalizers}}},"ownerReferences":[{{{Reference(uid)}}}]}}""");

    private static string Reference(string uid) =>
        $$$"""{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"{{{uid}}}","blockOwnerDeletion":true}""";

    private int Code(string name) => _client.Send("GET", $"{ConfigMaps}/{name}").Code;
}
