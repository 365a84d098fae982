using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Agent.Rehearsing;

namespace Daytwo.Unit.Tests.Agent.Rehearsing;

/// <summary>Anyone who may create a ConfigMap can write a record of Helm.</summary>
public sealed class HelmReleaseTests
{
    [Fact]
    public void Record_whose_aliases_explode_takes_little_memory_and_is_not_rehearsed()
    {
        var document = $"---\na: &a [{string.Join(',', Enumerable.Repeat('x', 999))}]\nb: [{string.Join(',', Enumerable.Repeat("*a", 600))}]\n";
        var record = Record(string.Concat(Enumerable.Repeat(document, 100)));
        var before = GC.GetAllocatedBytesForCurrentThread();

        var release = HelmRelease.Of(record);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000_000);
        var view = new ReleaseView("v1.36.3");
        var result = new RehearsalVerdict(new ClusterContent([]) { HelmReleases = [release] }, view, view).Decide();
        Assert.EndsWith(": shop/cart", Assert.Single(result.NotRehearsed!), StringComparison.Ordinal);
    }

    private static JsonObject Record(string manifest)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            gzip.Write(Encoding.UTF8.GetBytes(new JsonObject { ["manifest"] = manifest }.ToJsonString()));
        }

        return new JsonObject
        {
            ["kind"] = "ConfigMap",
            ["metadata"] = new JsonObject { ["namespace"] = "shop", ["labels"] = new JsonObject { ["name"] = "cart" } },
            ["data"] = new JsonObject { ["release"] = Convert.ToBase64String(packed.ToArray()) },
        };
    }
}
