using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Entities;
using k8s;
using k8s.Models;

namespace Daytwo.Cluster.Tests.Crds;

/// <summary>The classes of Daytwo.Entities, through KubernetesClient. No operator runs here, so the objects do nothing.</summary>
public sealed class EntityTests(InstalledKinds kinds)
{
    private const string Name = "entity";

    public static TheoryData<string> Plurals => [.. CrdManifests.All.Select(manifest => manifest.Name.Split('.')[0])];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory, MemberData(nameof(Plurals))]
    public Task Kind_is_created_watched_replaced_and_listed_through_GenericClient(string plural)
    {
        var type = Assert.Single(
            typeof(EntityList<>).Assembly.ExportedTypes, one => one.GetCustomAttribute<KubernetesEntityAttribute>()?.PluralName == plural);
        var use = typeof(EntityTests).GetMethod(nameof(Use), BindingFlags.Instance | BindingFlags.NonPublic)!;

        return (Task)use.MakeGenericMethod([type, .. type.BaseType!.GenericTypeArguments]).Invoke(this, [plural])!;
    }

    /// <summary>The API then answers with the object, and otherwise with a Status.</summary>
    [Fact]
    public async Task Object_with_a_finalizer_is_deleted_in_the_same_way()
    {
        using var hosts = new GenericClient((await kinds.Get()).OfficialClient(), Kinds.Group, Kinds.Version, "hosts");
        await hosts.CreateAsync(new V1alpha1Host { Metadata = new() { Name = "entity-held", Finalizers = [Kinds.Finalizer] } }, Ct);

        await hosts.DeleteAsync<V1Status>("entity-held", Ct);

        var held = await hosts.ReadAsync<V1alpha1Host>("entity-held", Ct);
        held.RemoveFinalizer(Kinds.Finalizer);
        await hosts.ReplaceAsync(held, held.Name(), Ct);
        Assert.NotNull(held.DeletionTimestamp());
    }

    private static JsonNode Case(string plural)
    {
        // The API refuses a RuleException that has expired, or that lasts for more than a year.
        var tomorrow = TimeProvider.System.GetUtcNow().AddDays(1).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var cases = File.ReadAllText(Repository.Path("tests", "Cluster.Tests", "Crds", "entity-cases.json"));
        return JsonNode.Parse(cases.Replace("TOMORROW", tomorrow, StringComparison.Ordinal))![plural]
            ?? throw new KeyNotFoundException($"entity-cases.json lacks {plural}");
    }

    private static JsonNode Json(object record) => JsonSerializer.SerializeToNode(record, record.GetType(), CrdsJson.Default)!;

    /// <summary>Records also write their defaults, which the cases leave out.</summary>
    private static void AssertHolds(JsonNode expected, JsonNode? actual)
    {
        Assert.True(actual is not null, $"{expected.GetPath()} is lost");
        switch (expected)
        {
            case JsonObject fields:
                Assert.All(fields, field => AssertHolds(field.Value!, actual[field.Key]));
                break;
            case JsonArray items:
                Assert.All(items, (item, index) => AssertHolds(item!, actual[index]));
                break;
            default:
                Assert.Equal(expected.ToString(), actual.ToString());
                break;
        }
    }

    private static async Task<T> Next<T>(IAsyncEnumerator<(WatchEventType Type, T Object)> watch, WatchEventType expected)
        where T : IKubernetesObject<V1ObjectMeta>
    {
        // Objects of other tests pass by, too.
        do
        {
            Assert.True(await watch.MoveNextAsync(), "the watch has ended");
        }
        while (watch.Current.Object.Name() != Name);

        Assert.Equal(expected, watch.Current.Type);
        return watch.Current.Object;
    }

    private async Task Use<T, TSpec, TStatus>(string plural)
        where T : Entity<TSpec, TStatus>, new()
        where TSpec : class, new()
        where TStatus : class, new()
    {
        var installation = await kinds.Get();
        var sample = Case(plural);
        var spec = (TSpec)sample["spec"].Deserialize(typeof(TSpec), CrdsJson.Default)!;
        using var client = new GenericClient(installation.OfficialClient(), Kinds.Group, Kinds.Version, plural);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        limit.CancelAfter(Eventually.Limit);

        await client.CreateAsync(new T { Metadata = new() { Name = Name }, Spec = spec }, Ct);
        try
        {
            await using var watch = client.WatchAsync<T>(error => Assert.Fail(error.ToString()), limit.Token).GetAsyncEnumerator();
            var added = await Next(watch, WatchEventType.Added);
            AssertHolds(sample["spec"]!, Json(added.Spec));
            Assert.Equal(Json(spec).ToJsonString(), Json(added.Spec).ToJsonString());
            Assert.Equal(new TStatus(), added.Status);

            var report = await installation.Report(plural, Name, sample["status"]!);
            Assert.True(report.Accepted, report.Message);
            var reported = await Next(watch, WatchEventType.Modified);
            AssertHolds(sample["status"]!, Json(reported.Status));

            reported.SetLabel("replaced", "yes");
            await client.ReplaceAsync(reported, Name, Ct);
            var listed = Assert.Single((await client.ListAsync<EntityList<T>>(labelSelector: "replaced=yes", cancel: Ct)).Items);
            Assert.Equal(added.Generation(), listed.Generation());
            AssertHolds(sample["status"]!, Json(listed.Status));
        }
        finally
        {
            await client.DeleteAsync<V1Status>(Name, Ct);
        }
    }
}
