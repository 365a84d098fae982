using Daytwo.ApiModel.Offline;
using Daytwo.Objects.Layout;

namespace Daytwo.Unit.Tests.Objects.Layout;

public sealed class StorageLayoutTests
{
    private static readonly StorageLayout Layout = new(new OfflineApi([]).Catalog);

    [Theory]
    [InlineData("/registry/pods/shop/web-1", "pods/web-1", "shop")]
    [InlineData("/registry/minions/w1", "nodes/w1", null)]
    [InlineData("/registry/services/specs/shop/web", "services/web", "shop")]
    [InlineData("/registry/services/endpoints/shop/web", "endpoints/web", "shop")]
    [InlineData("/registry/ingress/shop/web", "ingresses.networking.k8s.io/web", "shop")]
    [InlineData("/registry/clusterroles/system:node", "clusterroles.rbac.authorization.k8s.io/system:node", null)]
    [InlineData("/registry/apiregistration.k8s.io/apiservices/v1.apps", "apiservices.apiregistration.k8s.io/v1.apps", null)]
    [InlineData("/registry/gateway.networking.k8s.io/httproutes/shop/web", "httproutes.gateway.networking.k8s.io/web", "shop")]
    [InlineData("/registry/shop.example.com/regions/north", "regions.shop.example.com/north", null)]
    [InlineData("/registry/ranges/serviceips", null, null)]
    [InlineData("/registry/masterleases/10.0.0.1", null, null)]
    [InlineData("/elsewhere/pods/shop/web-1", null, null)]
    [InlineData("compact_rev_key", null, null)]
    public void Key_in_etcd_says_which_object_it_is(string path, string? expected, string? ns)
    {
        var key = Layout.Parse("/registry", path);
        Assert.Equal(expected, key?.ToString());
        Assert.Equal(ns, key?.Namespace);
    }

    [Theory]
    [InlineData("/registry", "/registry/namespaces/default", "/registry/pods/a/b")]
    [InlineData("/prod/k8s", "/prod/k8s/namespaces/default")]
    [InlineData("/registry", "/other/namespaces/default", "/registry/namespaces/default")]
    [InlineData("/registry", "nothing")]
    public void Root_is_where_the_default_namespace_is(string expected, params string[] keys) =>
        Assert.Equal(expected, StorageLayout.Root(keys));
}
