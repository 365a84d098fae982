using Daytwo.Cloud.Catalog;
using Daytwo.InstanceTypes;

namespace Daytwo.Unit.Tests.Cloud.Catalog;

public sealed class InstanceCatalogTests
{
    private const string Prices =
        """
        // generated at 2026-01-19T13:23:24Z for us-east-1
        "us-east-1": {
            // m7i family
            "m7i.large": 0.100800, "m7i.metal-24xl": 5.322240,
        """;

    private const string Types =
        """
        "m7i": {
            InstanceType: "m7i",
            VCPU:         192,
            MemoryMb:     0,
            GPU:          0,
            Architecture: "amd64",
        },
        "m7i.large": {
            InstanceType: "m7i.large",
            VCPU:         2,
            MemoryMb:     8192,
            GPU:          0,
            Architecture: "amd64",
        },
        "g5g.xlarge": {
            InstanceType: "g5g.xlarge",
            VCPU:         4,
            MemoryMb:     8192,
            GPU:          1,
            Architecture: "arm64",
        },
        """;

    [Fact]
    public void Table_has_what_the_two_sources_say()
    {
        using var text = new StringReader(TableText.Of(Prices, Types));
        var table = InstanceTable.Read(text);

        Assert.Equal(new DateOnly(2026, 1, 19), table.Date);
        Assert.Equal(
            [new InstanceType("g5g.xlarge", 4, 8L << 30, "arm64", 1), new InstanceType("m7i.large", 2, 8L << 30, "amd64", 0)],
            table.Types.Values);
        Assert.Equal([new("m7i.large", 0.1008m)], table.Prices);
    }

    [Fact]
    public void Sources_in_the_wrong_order_are_refused() => Assert.Throws<FormatException>(() => TableText.Of(Types, Prices));

    [Fact]
    public void Catalog_has_common_types_with_their_prices()
    {
        Assert.Equal(new InstanceType("m7i.large", 2, 8L << 30, "amd64", 0), InstanceCatalog.Types["m7i.large"]);
        Assert.Equal(0.1008m, InstanceCatalog.Price("m7i.large", "us-east-1"));
        Assert.InRange(InstanceCatalog.EstimateSpotPrice("m7i.large", "us-east-1")!.Value, 0.01m, 0.1m);
        Assert.Null(InstanceCatalog.Price("m7i.unknown", "us-east-1"));
    }

    [Fact]
    public void Every_type_of_the_catalog_is_a_machine() =>
        Assert.All(InstanceCatalog.Types.Values, type => Assert.True(type is { Cpus: > 0, MemoryBytes: > 0, Gpus: >= 0 }, type.ToString()));
}
