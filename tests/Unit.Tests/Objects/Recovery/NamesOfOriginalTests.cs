using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class NamesOfOriginalTests
{
    private const string Name = "kubernetes.io/metadata.name";

    [Theory]
    [InlineData("Service", "db.shop.svc", "db.copy.svc")]
    [InlineData("Service", "db.shop.example.com", "db.shop.example.com")]
    [InlineData("Service", "shop.blog.svc", "shop.blog.svc")]
    [InlineData("Coupon", "db.shop.svc", "db.shop.svc")]
    public void External_name_follows_the_copy_only_if_it_is_a_service_of_the_original(string kind, string name, string expected)
    {
        var draft = Redirected($"{kind} a | spec: {{externalName: {name}}}");

        Assert.Equal(expected, draft.Spec.Text("externalName"));
        Assert.Equal(name == expected ? "" : "spec.externalName", Fields(draft.Announced));
    }

    [Theory]
    [InlineData("{matchLabels: {" + Name + ": NAME}}", true)]
    [InlineData("{matchExpressions: [{key: " + Name + ", operator: In, values: [NAME, blog]}]}", true)]
    [InlineData("{matchExpressions: [{key: " + Name + ", operator: NotIn, values: [NAME]}]}", false)]
    [InlineData("{matchExpressions: [{key: team, operator: In, values: [NAME]}]}", false)]
    [InlineData("{matchExpressions: [{key: " + Name + ", operator: In}], matchLabels: {team: NAME}}", false)]
    public void Policy_allows_the_copy_where_it_allowed_the_original(string selector, bool follows)
    {
        var draft = Redirected("NetworkPolicy a | spec: " + Spec("shop"));

        AssertJson(Spec(follows ? "copy" : "shop"), draft.Spec);
        Assert.Equal(follows ? "spec.egress spec.ingress" : "", Fields(draft.Announced));

        string Spec(string name)
        {
            var peers = $"[{{namespaceSelector: {selector.Replace("NAME", name, StringComparison.Ordinal)}}}]";
            return $"{{ingress: [{{from: {peers}}}], egress: [{{to: {peers}}}]}}";
        }
    }

    [Theory]
    [InlineData("ConfigMap a | data: {a: 'db.blog.svc,db.shop.svc'}", true)]
    [InlineData("ConfigMap a | data: {a: 'db1.shop:5432'}", true)]
    [InlineData("ConfigMap a | data: {a: db.blog.svc, b: db.workshop.svc}", false)]
    [InlineData("ConfigMap a | data: {a: db.shop.svcs, b: 'db.shop:http', c: ' .shop.svc', d: db.shop}", false)]
    [InlineData("ConfigMap a | metadata: {annotations: {a: db.shop.svc}}", false)]
    [InlineData("Secret a | data: {a: '!', b: ZGIuc2hvcC5zdmM=}", true)]
    [InlineData("Secret a | data: {a: db.shop.svc}", false)]
    public void Plan_warns_of_settings_that_name_a_service_of_the_original(string saved, bool warns) =>
        AssertNote(warns ? "shop" : null, Redirected(saved).Notes);

    private static ObjectDraft Redirected(string saved)
    {
        var draft = Draft(saved);
        NamesOfOriginal.Redirect(draft, "shop", "copy");
        return draft;
    }
}
